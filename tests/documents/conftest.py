"""Fixtures for the tests of reports and briefings."""

import pytest


@pytest.fixture
def no_pdf(monkeypatch: pytest.MonkeyPatch) -> None:
    """Skip typesetting, for a test that reads no PDF. Typst would also reject the empty figures of `unrendered`."""
    for module in ("report.report_files", "briefing.briefing_files"):
        monkeypatch.setattr(f"ceasefire.documents.{module}.has_typst", lambda: False)
