"""Extract the prose of a Typst file, without code, labels, mathematics, comments or citations."""

from __future__ import annotations

import re

KEYWORDS = {"import", "set", "show", "let", "include"}
BRANCHES = {"if", "for", "while"}
CLOSING = {"(": ")", "[": "]", "{": "}"}


class Prose:
    """A parsed Typst text: `said` is its prose, and `mathematics` lists its formulas."""

    def __init__(self, text: str) -> None:
        self._text, self._at = text, 0
        self._said: list[str] = []
        self.mathematics: list[str] = []
        self._markup("")

    @property
    def said(self) -> str:
        return "".join(self._said)

    def _peek(self, pattern: str) -> str:
        found = re.compile(pattern).match(self._text, self._at)
        return found[0] if found else ""

    def _take(self, pattern: str) -> str:
        found = self._peek(pattern)
        self._at += len(found)
        return found

    def _markup(self, end: str) -> None:
        while self._at < len(self._text):
            here = self._text[self._at]
            if here == end:
                self._at += 1
                return
            if self._take(r"//[^\n]*|@[\w-]+|<[\w-]+>|\\.|`[^`]*`"):
                continue
            if here == "$":
                self.mathematics.append(self._take(r"\$[^$]*\$"))
            elif here == "#":
                self._at += 1
                self._expression()
            elif here == "[":
                self._at += 1
                self._markup("]")
            else:
                self._said.append(here)
                self._at += 1
        assert not end, f"{end} is missing"

    def _expression(self) -> None:
        word = self._take(r"[\w-]*")
        if word in KEYWORDS:
            self._code("\n")
            return
        while word in BRANCHES:
            while self._text[self._at] not in "[{":
                self._one()
            self._one()
            word = "if" if self._take(r"\s*else\s+if\b") else ""
            if not word and self._take(r"\s*else\b\s*"):
                self._one()
        while self._take(r"\.(?=[a-zA-Z])[\w-]+") or self._peek(r"[(\[{]"):
            if self._peek(r"[(\[{]"):
                self._one()

    def _code(self, end: str) -> None:
        while self._at < len(self._text):
            if self._text[self._at] == end:
                self._at += 1
                return
            self._one()
        assert end == "\n", f"{end} is missing"

    def _one(self) -> None:
        """Consume one token of code: a string, a comment, a bracketed group or a single character."""
        if self._take(r'"(\\.|[^"\\])*"|//[^\n]*'):
            return
        here = self._text[self._at]
        self._at += 1
        if here == "[":
            self._markup("]")
        elif here in CLOSING:
            self._code(CLOSING[here])


def prose(text: str) -> str:
    return Prose(text).said
