"""The option ``--part K/N``, with which a long run can be shared out among machines or days."""

import re
import zlib

import pytest


class Part:
    """Collect only one part of the test files. A file's part follows from its name, so new files move no others."""

    def __init__(self, text):
        found = re.fullmatch(r"(\d+)/(\d+)", text)
        if not found or not 1 <= int(found[1]) <= int(found[2]):
            raise pytest.UsageError(f"--part is {text!r}, but must be like 2/3")
        self.number, self.count = int(found[1]), int(found[2])

    def has(self, name):
        return zlib.crc32(name.encode()) % self.count == self.number - 1

    def pytest_ignore_collect(self, collection_path):
        return True if collection_path.match("test_*.py") and not self.has(collection_path.name) else None
