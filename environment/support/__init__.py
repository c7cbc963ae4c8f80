"""Files, operating systems, number formats and spellings. Nothing here knows about cease-fires."""
