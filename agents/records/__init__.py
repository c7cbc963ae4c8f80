"""Set up the records of the parties: the fields that their compiled decisions read and write."""
