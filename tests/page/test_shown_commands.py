"""The commands that the web app shows run."""

from pathlib import Path

import pytest

from experiments.versioning.identity import SEMANTICS
from tests.support.advice import run_with_few_runs
from tests.support.browsers import open_page


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_the_commands_of_the_page_run(context, served, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    page = open_page(context.new_page(), f"{served.address}#model={SEMANTICS}&part=settings&talks=3")
    page.wait_for_selector("#command:has-text('ceasefire run')")
    page.wait_for_selector("#negotiation code")
    texts = page.locator("pre, code").all_text_contents()
    commands = dict.fromkeys(
        line for text in texts for line in text.splitlines() if line.startswith("ceasefire ")
    )
    assert len(commands) >= 5
    for command in commands:
        for file in (word for word in command.split() if word.endswith(".toml")):
            Path(file).write_text('name = "mine"\ntitle = "Mine"\nsummary = "Nobody acts."\n', "utf-8")
        folder = next(Path("results").glob("reliability-*"), "")
        run_with_few_runs(command.replace("results/FOLDER", str(folder)))
