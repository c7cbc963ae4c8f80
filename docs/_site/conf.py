"""Sphinx settings. The source folder is the repository, so links work both there and on the site."""

import ceasefire

project = "Ceasefire"
release = ceasefire.__version__
extensions = ["myst_parser", "sphinx.ext.autodoc", "numpydoc", "sphinx_copybutton", "docs._site.extension"]
source_suffix = {".md": "markdown", ".myst": "markdown"}  # the API's pages are .myst
root_doc = "docs/index"
include_patterns = ["*.md", "docs/**.md", "docs/**.myst", "benchmarks/README.md", "paper/README.md"]
exclude_patterns = [".*", "build", "results", "tests"]

myst_heading_anchors = 4
smartquotes_action = "qe"  # the default also turns --seed into a dash
highlight_language = "none"

default_role = "py:obj"
autodoc_member_order = "bysource"
autodoc_preserve_defaults = True
maximum_signature_line_length = 100
toc_object_entries_show_parents = "hide"
autosummary_generate = False  # numpydoc loads that extension
numpydoc_show_class_members = False  # its tables would list the methods inherited from Mesa and pydantic

html_title = f"{project} {release}"
html_theme = "pydata_sphinx_theme"
html_theme_options = {"header_links_before_dropdown": 9, "navbar_align": "left"}
html_sidebars: dict[str, list[str]] = {
    "docs/faq": [],
    "docs/findings/index": [],
    "docs/findings/further": [],
    "docs/gallery/index": [],
}
html_show_copyright = False
html_copy_source = False
html_static_path = ["static"]
html_css_files = ["site.css"]
