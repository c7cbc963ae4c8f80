"""Rewrite what is written down of runs: ``python -m tests.support.regolden``. Look at the difference before you commit it."""

from __future__ import annotations

from tests.environment.test_golden import FOLDER, path_of, shipped, transcript
from tests.support import fingerprints


def main() -> None:
    """Write one transcript per shipped framework, remove those that have none, and write the fingerprints."""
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
