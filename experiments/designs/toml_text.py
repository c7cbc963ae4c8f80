"""Write a study as TOML."""

from __future__ import annotations

import tomli_w

from experiments.designs.study import Study, asked_question


def study_toml(study: Study) -> str:
    """Serialise a study as TOML with all defaults explicit, so that it reads back as an equal study."""
    plain = study.model_dump(exclude_none=True, mode="json")
    plain["question"] = asked_question(study)
    for key in ("points", "named", "together", "files"):
        if not plain[key]:
            del plain[key]
    return tomli_w.dumps(plain)
