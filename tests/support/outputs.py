"""Read the text of an answer back from each of its outputs, as a reader sees it."""

import io
from html.parser import HTMLParser

from docx import Document
from markdown_it import MarkdownIt


def one_line(text):
    return " ".join(text.replace("\N{MINUS SIGN}", "-").split())


def boxed_text(answer):
    """Return what an answer's box must say, in its order."""
    cells = [cell for table in answer.tables for row in table for cell in row]
    return one_line(" ".join([answer.question, *_words(answer.above()), *cells, *_words(answer.below())]))


def _words(parts):
    return [text for label, lines in parts for text in (label, *lines)]


def web_text(reply):
    """Return the text of the box that the server sends to the web app."""
    above, below = (_words(part.values() for part in reply[key]) for key in ("above", "below"))
    cells = [cell for table in reply["tables"] for row in table for cell in row]
    return one_line(" ".join([reply["question"], *above, *cells, *below]))


class Page(HTMLParser):
    """The `text` of some HTML, its `tags`, and the content of each element ``code``."""

    def __init__(self, markup):
        super().__init__()
        self.texts, self.tags, self.code = [], [], []
        self.feed(markup)
        self.text = one_line(" ".join(self.texts))

    def handle_starttag(self, tag, attrs):
        self.tags.append(tag)

    def handle_data(self, data):
        is_label = self.tags[-1:] == ["strong"] and data.endswith(":")
        self.texts.append(data.removesuffix(":") if is_label else data)
        if self.tags[-1:] == ["code"] and data.strip():
            self.code.append(data.strip())

    def handle_endtag(self, tag):
        self.tags.append(f"/{tag}")


def markdown_page(text):
    return Page(MarkdownIt("gfm-like", {"linkify": False}).render(text))


def read_memo(source):
    return Document(io.BytesIO(source) if isinstance(source, bytes) else str(source))


def box_texts(memo):
    """Return the text of each box in a memo."""
    return [
        one_line(" ".join(cell.text for row in table.rows for cell in dict.fromkeys(row.cells)))
        for table in memo.tables
    ]


def memo_text(memo):
    """Return the text of a memo's boxes, and then that of its paragraphs."""
    return one_line(" ".join([*box_texts(memo), *(paragraph.text for paragraph in memo.paragraphs)]))
