"""Write, verify, read and resume results folders."""
