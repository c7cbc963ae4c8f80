"""Numba's compiler, cut down for the functions that only compiled code calls.

Indices count from the start: ``table[-1]`` would read outside the table, and a test looks for such indices. The
shortcuts apply to the model's functions alone, never to other Numba code in the process. As in `lean`, one that needs
a private name of Numba's is left out where a version lacks it.
"""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from typing import Any

from numba.core import compiler, ir, types
from numba.core.typing.context import BaseContext
from numba.np import arrayobj

UNUSED = {"InlineClosureLikes", "InlineInlinables", "FindLiterallyCalls", "LiteralUnroll", "NopythonRewrites"}
"""Passes for what the model does not use: closures, inlining by Numba, literal arguments, fused array expressions."""
YOUNG_OBJECTS = 50_000
"""New objects between two collections of garbage; at Python's own rate, collecting is a twelfth of compiling."""


class InnerCompiler(compiler.Compiler):
    """The ``pipeline_class`` of inner functions."""

    def define_pipelines(self) -> Any:
        """Numba's passes without the unused ones."""
        usual: Any = super().define_pipelines
        pipelines = usual()
        if not self.state.flags.force_pyobject:
            for pipeline in pipelines:
                pipeline.passes[:] = [each for each in pipeline.passes if each[0].__name__ not in UNUSED]
        return pipelines

    def compile_extra(self, func: Any) -> Any:
        """Compile a function."""
        usual: Any = super().compile_extra
        take_shortcuts()
        with _compiling(func.__qualname__):
            return usual(func)


_UNDER_WAY: list[str] = []
"""Names of the inner functions that are being compiled, the innermost last. Numba compiles under one lock."""


@contextmanager
def _compiling(name: str) -> Iterator[None]:
    before = gc.get_threshold()
    gc.set_threshold(YOUNG_OBJECTS)
    _UNDER_WAY.append(name)
    try:
        yield
    finally:
        _UNDER_WAY.pop()
        gc.set_threshold(*before)


@cache
def take_shortcuts() -> bool:
    """Replace three steps of Numba's; whether this version has them."""
    try:
        fix_index: Any = arrayobj.fix_integer_index
        resolve: Any = BaseContext.resolve_function_type
        list_vars: Any = ir.Inst._rec_list_vars
    except AttributeError:
        return False
    signatures: dict[Any, Any] = {}
    without_variables = {str, int, bool, type(None), type(len), ir.Loc, ir.Const, ir.Global, ir.Arg}

    def from_start(context: Any, builder: Any, kind: Any, index: Any, size: Any) -> Any:
        """An index without the check whether it counts from the end."""
        if (
            _UNDER_WAY and builder.module.name.partition("$")[0] == _UNDER_WAY[-1]
        ):  # not in what it calls of Numba's
            return context.cast(builder, index, kind, types.intp if kind.signed else types.uintp)
        return fix_index(context, builder, kind, index, size)

    def resolve_once(context: Any, func: Any, args: Any, kws: Any) -> Any:
        """The signature of an operator: Numba searches dozens of candidates at each ``+``."""
        if (
            not _UNDER_WAY
            or kws
            or getattr(getattr(func, "typing_key", None), "__module__", "") != "_operator"
        ):
            return resolve(context, func, args, kws)
        key = context, func, tuple(args)
        if signatures.get(key) is None:
            signatures[key] = resolve(context, func, args, kws)
        return signatures[key]

    def variables(instruction: Any, value: Any) -> Any:
        """The variables in a part of an instruction, with the common cases first."""
        return [] if type(value) in without_variables else list_vars(instruction, value)

    replaced: Any = (
        (arrayobj, "fix_integer_index", from_start),
        (BaseContext, "resolve_function_type", resolve_once),
        (ir.Inst, "_rec_list_vars", variables),
    )
    for owner, name, ours in replaced:
        setattr(owner, name, ours)
    return True
