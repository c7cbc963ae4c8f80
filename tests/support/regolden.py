"""Record the model version and regenerate the golden logs: ``python -m tests.support.regolden``.

It refuses to record changed behaviour under a version that has a record. Review the diff before you commit it.
"""

from __future__ import annotations

from tests.environment.test_golden import FOLDER, path_of, shipped, transcript
from tests.support import fingerprints, model_version


def main() -> None:
    """Write the version's record, one transcript per built-in framework, and the fingerprints."""
    if problem := model_version.changed_behaviour():
        raise SystemExit(problem)
    print(model_version.write_record())
    FOLDER.mkdir(exist_ok=True)
    for old in FOLDER.glob("*.txt"):
        if old.stem not in shipped():
            old.unlink()
    for framework in shipped():
        path_of(framework).write_text("\n".join(transcript(framework)) + "\n", encoding="utf-8", newline="\n")
        print(path_of(framework))
    fingerprints.write(fingerprints.found(fingerprints.NUMBERS))
    print(fingerprints.FILE)


if __name__ == "__main__":
    main()
