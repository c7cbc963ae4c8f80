"""Find the commands, options, names, members and keyword arguments that a page shows and that do not exist.

No example is run. The type of a value follows from the return annotations of the public functions and methods.
"""

from __future__ import annotations

import ast
import inspect
import pkgutil
import re
from functools import cache

import click

import ceasefire
from docs._site.api import public_objects
from tests.support.markdown import text

BLOCK = re.compile(r"^```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
OPTION = re.compile(r"(?<![\w-])--[a-z][\w-]*")
NEEDS_EXTRA = (
    "ceasefire.page.mesa",
    "ceasefire.page.dashboard",
    "ceasefire.game.env",
    "ceasefire.game.SeatEnv",
    "ceasefire.game.spaces",
)
OTHER_OPTIONS = {"--extra", "--no-check-version", "--no-dashboard", "--nthreads", "--nworkers"}
"""The options of uv, Solara and Dask that the pages mention without their programs."""
RESULTS = ("Results", "ChangeResults", "SampledResults", "TalksResults")


def missing_in(page):
    """Return a description of everything in the text of a page that does not exist."""
    blocks = BLOCK.findall(page)
    spans = re.findall(r"`([^`\n]+)`", BLOCK.sub("", page))
    shell = [code.replace("\\\n", " ") for language, code in blocks if language in ("sh", "console")]
    missing = [*_missing_options([*spans, *"\n".join(shell).splitlines()])]
    reader = _CodeReader()
    for name, members in public_objects(page).items():
        for member in members:
            reader.read(f"{name}.{member}")
    for language, code in blocks:
        if language == "python":
            reader.read(code)
    reader.forget_results()
    for code in spans:
        reader.read(code)
    return [*dict.fromkeys([*missing, *reader.missing])]


def _options_of(command):
    """Return the options of a command and of its subcommands."""
    context = click.Context(command)
    options = {name for each in command.get_params(context) for name in (*each.opts, *each.secondary_opts)}
    for name in command.list_commands(context) if isinstance(command, click.Group) else ():
        options |= _options_of(command.get_command(context, name))
    return options


def _missing_options(lines):
    """Yield the unknown commands and options. An option without a command may be that of any."""
    commands = ceasefire.main.commands
    for line in lines:
        for part in re.split(r"&&| [|>#] ", line):
            called = re.match(r"\s*(?:\./run (?:--\S+ (?:\w+ )?)*?)?ceasefire ([a-z]+)\b(.*)", part)
            first, _, rest = part.partition(" ")
            name, arguments = called.groups() if called else (first, rest)
            if name in commands:
                known = _options_of(commands[name])
                yield from (f"{name} {option}" for option in OPTION.findall(arguments) if option not in known)
            elif called:
                yield f"ceasefire {name}"
            elif part.startswith("--"):
                yield from (option for option in OPTION.findall(part) if option not in _all_options())


@cache
def _all_options():
    return _options_of(ceasefire.main) | OTHER_OPTIONS


@cache
def _public():
    """Return the objects of the API reference that need no extra, by their last name."""
    names = [
        name for name in public_objects(text("docs/reference/api.md")) if not name.startswith(NEEDS_EXTRA)
    ]
    return {name.rpartition(".")[2]: pkgutil.resolve_name(name) for name in names}


def _is_ours(thing):
    module = thing.__name__ if inspect.ismodule(thing) else getattr(thing, "__module__", None) or ""
    return module.partition(".")[0] in ("ceasefire", "analysis", "experiments", "agents", "environment")


@cache
def _instance_attributes(kind):
    """Return the attributes that a class declares or assigns to its instances."""
    names = set()
    for base in kind.__mro__:
        names |= {*vars(base).get("__annotations__", ())}
        if _is_ours(base) or base.__module__.startswith("mesa"):
            names |= {*re.findall(r"\bself\.(\w+)", inspect.getsource(base))}
    return names


def _returned_by(function):
    """Return the public classes that a function is declared to return, with their public subclasses."""
    annotation = str(getattr(function, "__annotations__", {}).get("return", ""))
    declared = tuple(
        _public()[name] for name in annotation.split(" | ") if inspect.isclass(_public().get(name))
    )
    return [each for each in _public().values() if inspect.isclass(each) and issubclass(each, declared)]


def _accepts(function, keyword):
    """Return whether a function takes a keyword. One that takes any, as a setting, is checked when examples run."""
    parameters = inspect.signature(function).parameters
    return keyword in parameters or any(each.kind is each.VAR_KEYWORD for each in parameters.values())


class _CodeReader(ast.NodeVisitor):
    """Follows the values in a page's code. Visiting an expression returns the objects or classes that it may be."""

    def __init__(self):
        self.missing = []
        self._variables = {name: [each] for name, each in _public().items() if name[0].isupper()}
        self._variables["ceasefire"] = [ceasefire]
        self.forget_results()

    def forget_results(self):
        """Let ``results`` stand for any of the `RESULTS`, as it does in a sentence."""
        self._variables["results"] = [_public()[name] for name in RESULTS]

    def read(self, code):
        try:
            tree = ast.parse(code)
        except SyntaxError:  # a command, a path or a fragment
            return
        self.visit(tree)

    def visit_ImportFrom(self, node):
        if node.module.partition(".")[0] == "ceasefire":
            for alias in node.names:
                path = ast.parse(f"{node.module}.{alias.name}", mode="eval").body
                self._variables[alias.asname or alias.name] = self.visit(path)

    def visit_Assign(self, node):
        values = self.visit(node.value)
        for target in node.targets:
            if isinstance(target, ast.Name):
                self._variables[target.id] = values

    def visit_Name(self, node):
        return self._variables.get(node.id)

    def visit_Attribute(self, node):
        owners = [
            each for each in self.visit(node.value) or () if inspect.ismodule(each) or inspect.isclass(each)
        ]
        members = [getattr(owner, node.attr) for owner in owners if hasattr(owner, node.attr)]
        is_assigned = any(
            inspect.isclass(each) and node.attr in _instance_attributes(each) for each in owners
        )
        if owners and not (members or is_assigned):
            self.missing.append(ast.unparse(node))
        return members

    def visit_Call(self, node):
        for argument in (*node.args, *(keyword.value for keyword in node.keywords)):
            self.visit(argument)
        functions = self.visit(node.func)
        if isinstance(node.func, ast.Name) and node.func.id not in self._variables:
            functions = self._namesakes(node.func.id)
        functions = [each for each in functions or () if callable(each) and _is_ours(each)]
        for keyword in filter(None, (keyword.arg for keyword in node.keywords)):
            if functions and not any(_accepts(function, keyword) for function in functions):
                self.missing.append(f"{ast.unparse(node.func)}({keyword}=)")
        return [
            kind for each in functions for kind in ([each] if inspect.isclass(each) else _returned_by(each))
        ]

    def _namesakes(self, name):
        """Return the public functions and methods that a sentence may mean by a bare name."""
        owners = [ceasefire, *filter(inspect.isclass, _public().values())]
        return [getattr(owner, name) for owner in owners if hasattr(owner, name)]
