"""Regenerate the golden logs with ``python -m tests.support.regolden``. Review the diff before you commit it."""

from __future__ import annotations

from tests.environment.test_golden import FOLDER, path_of, shipped, transcript
from tests.support import fingerprints


def main() -> None:
    """Write one transcript per built-in framework, remove obsolete ones, and write the fingerprints."""
    FOLDER.mkdir(exist_ok=True)
    for old in FOLDER.glob("*.txt"):
        if old.stem not in shipped():
            old.unlink()
    for framework in shipped():
        path_of(framework).write_text("\n".join(transcript(framework)) + "\n", encoding="utf-8", newline="\n")
        print(path_of(framework))
    fingerprints.write(fingerprints.found(range(fingerprints.COUNT)))
    print(fingerprints.FILE)


if __name__ == "__main__":
    main()
