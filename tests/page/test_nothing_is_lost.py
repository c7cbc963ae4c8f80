"""A failed request keeps the link and can be repeated, and a shared file has its view or says that it has not."""

from urllib.parse import parse_qs, quote, urlsplit

import pytest

from ceasefire.game.records import VERSION
from experiments.versioning.identity import SEMANTICS
from tests.support.browsers import hosted, open_page
from tests.support.tiers import long_except

SHORT = quote('{"settings":{"scenario.days":5}}')
SEAT = f"seat=russia&v={VERSION}&game=1-0&choices=comply"
REPLAY = f"run=1-5&model={SEMANTICS}&hour=20&cease-fire={SHORT}"
QUESTION = f"q=own&own={SHORT}"
FAILURES = {  # a link, the request that fails, and what appears once it has succeeded
    "seat": (SEAT, "api/seat", "#seat-step:has-text('You are Russia')"),
    "replay": (REPLAY, "api/run", "#which:has-text('5 days (seed 1, replication 5')"),
    "settings": (REPLAY, "data/settings.json", "#which:has-text('5 days (seed 1, replication 5')"),
    "status": (SEAT, "api/status", "#seat-step:has-text('You are Russia')"),
    "question": (QUESTION, "api/ask", "#more-answer .exhibit"),
    "talks": ("talks=3", "api/talks", "#negotiation h3"),
    "analysts": ("part=settings&at=analysts", "data/settings.json", "#fields label"),
}
VIEWS = {  # a link, what shows its result, and whether a file can have that
    "replay": ("partners=0.6&at=stage", "#which:has-text('60%')", True),
    "stored game": ("seat=usa", "#seat-step:has-text('Decision 1')", True),
    "other game": (SEAT, "#seat-step:has-text('You are Russia')", False),
    "question": (QUESTION, "#more-answer:has(.row) .exhibit", True),
    "talks": ("talks=3", "#negotiation h3", True),
}
PROMISE = "opens at this view"


def fields(address):
    return parse_qs(urlsplit(address).fragment)


def try_again(page):
    page.get_by_role("button", name="Try again").click()


def share(page, folder):
    """Download the view into a folder, and return what the dialog then says."""
    page.click("nav [data-share]")
    with page.expect_download() as download:
        page.click("#send")
    download.value.save_as(folder / "index.html")
    return page.inner_text("#sharing [role=status]")


@pytest.mark.parametrize("case", long_except(FAILURES, "seat", "replay", "settings"))
def test_a_link_outlasts_a_failed_request_and_opens_at_the_second_try(context, served, case):
    link, failing, result = FAILURES[case]
    context.route(f"**/{failing}", lambda route: route.abort("aborted"))
    page = open_page(context.new_page(), f"{served.address}#{link}")
    page.wait_for_selector(".error:visible:has-text('The server does not answer')")
    assert fields(page.url) == fields(f"#{link}") and not page.is_visible("#play")
    context.unroute(f"**/{failing}")
    try_again(page)
    page.wait_for_selector(result)
    assert fields(page.url) == fields(f"#{link}") and not page.locator(".error:visible").count()


def test_a_game_outlasts_failures_of_a_step_and_of_back(context, served):
    page = open_page(context.new_page(), f"{served.address}#seat=russia")
    first = page.url
    for action, before, after in (
        (lambda: page.click("#seat button[value=comply]"), "Decision 1", "Decision 2"),
        (page.go_back, "A table-top game", "Decision 1"),
    ):
        context.route("**/api/seat", lambda route: route.abort("aborted"))
        action()
        page.wait_for_selector("#seat-status .error")
        assert page.url == first and before in page.inner_text("#seat-step")
        context.unroute("**/api/seat")
        try_again(page)
        page.wait_for_selector(f"#seat-step:has-text('{after}')")


@pytest.mark.parametrize("case", long_except(VIEWS, "replay", "other game"))
def test_a_shared_file_has_the_view_if_and_only_if_the_dialog_says_so(context, served, tmp_path, case):
    link, result, is_saved = VIEWS[case]
    page = open_page(context.new_page(), f"{served.address}#{link}")
    text = page.inner_text(result)
    assert (PROMISE in share(page, tmp_path)) == is_saved
    with hosted(tmp_path) as address:
        friend = open_page(context.new_page(), address)
    if is_saved:
        assert friend.inner_text(result) == text
    else:
        assert "cannot simulate" in friend.inner_text(".error:visible")
