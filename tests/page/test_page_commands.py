"""The commands that the web app's scripts put together run, as a browser shows them."""

from pathlib import Path
from urllib.parse import quote

import pytest

from tests.support.advice import run_with_few_runs
from tests.support.browsers import downloaded, open_page

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("unrendered")]


@pytest.fixture(autouse=True)
def elsewhere(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_the_commands_for_a_changed_cease_fire_run(context, served):
    page = open_page(context.new_page(), served.address)
    page.click('a[href="#analysts"]')
    field = page.locator("#fields label:has-text('reliability.usa ·') input")
    field.fill("0,7")
    field.press("Tab")
    page.wait_for_selector("#command:has-text('reliability.usa=0.7')")
    run, compare = page.inner_text("#command").splitlines()
    run_with_few_runs(run)
    run_with_few_runs(compare)


def test_the_command_for_a_designed_plan_runs_with_its_download(context, served):
    page = open_page(context.new_page(), served.address + "#design=" + quote('{"steps":2}'))
    command = page.text_content("#design-command")
    Path(command.split()[2]).write_bytes(downloaded(page, "Download your plan"))
    run_with_few_runs(command)


def test_the_command_for_a_negotiation_runs(context, served):
    page = open_page(context.new_page(), f"{served.address}#talks=3&at=talks")
    run_with_few_runs(page.inner_text("#negotiation code:has-text('ceasefire talks')"))
