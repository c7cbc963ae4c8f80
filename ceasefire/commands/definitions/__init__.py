"""Define the commands and their options. A command's implementation is imported only when it runs."""
