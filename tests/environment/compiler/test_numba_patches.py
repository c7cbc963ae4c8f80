"""Test the optimisations that depend on Numba's internals: vectorisation, indexing and faster compilation."""

from __future__ import annotations

import platform
import re
import shutil
import weakref

import numba
import numpy as np
import pytest

from agents.reasoning import ladder
from environment import loop
from environment.engine.compiler import inner, kernel
from environment.engine.compiler.code_cache import MARK, VARIABLE
from environment.engine.compiler.inner import patch_inner_compiler
from environment.engine.compiler.kernel import compiled
from environment.engine.compiler.numba_patches import LOOP, patch_numba
from environment.engine.layout import blank_state
from environment.events import days
from environment.rules.draws import poisson
from experiments.compiled import packed
from experiments.running.warmup import warm
from experiments.settings.scenario import resolve
from tests.support.command_line import python

x86 = pytest.mark.skipif(platform.machine() not in ("x86_64", "AMD64"), reason="reads x86 instructions")


def instructions(function, *arguments) -> set[str]:
    again = numba.njit(error_model="numpy")(function.py_func)  # cached code cannot be inspected
    again.compile(tuple(map(numba.typeof, arguments)))
    return set(re.findall(r"^\tv?(\w+)", again.inspect_asm(again.signatures[0]), re.MULTILINE))


@x86
@pytest.mark.long
def test_backward_induction_is_vectorised():
    plan, stage = np.zeros(1, ladder.PLAN)[0], np.zeros(1, ladder.STAGE)[0]
    found = instructions(ladder.step_back, plan, stage, 0, 0, 0, 0, 0)
    assert {"mulpd", "addpd"} <= found
    assert "mulsd" not in found


@x86
@pytest.mark.slow
def test_background_fire_and_weekly_shocks_are_vectorised():
    state = blank_state(packed(resolve()))[0]
    assert {"mulpd", "addpd"} <= instructions(days.sample_fire_counts, state)
    assert "divpd" in instructions(days._own_shocks, state, 0)


@pytest.mark.slow
def test_vectorised_fire_counts_match_the_poisson_rule_or_fall_back_to_it():
    together, state = (
        numba.njit(lambda state: days.sample_fire_counts(state)),
        blank_state(packed(resolve()))[0],
    )
    random, size = np.random.default_rng(1), len(state["fire_mean"])
    for greatest in np.repeat([0.0, 0.1, 3.0, days.GREATEST_MEAN], 250):
        mean, uniform = greatest * random.random(size), random.random(size)
        state["fire_mean"], state["fire_uniform"] = mean, uniform
        assert together(state)
        assert state["fire_count"].tolist() == [*map(poisson, mean, uniform)]
    for mean, uniform in (
        (days.GREATEST_MEAN + 1, 0.5),
        (2.0, np.exp(-2.0)),
        (2.0, 3 * np.exp(-2.0) - 1e-12),
    ):
        state["fire_mean"][3], state["fire_uniform"][3] = mean, uniform
        assert not together(state)


@pytest.mark.slow
def test_negative_index_wraparound_is_disabled_only_in_inner_functions():
    assert patch_inner_compiler(), "see what has become of the names in environment/engine/compiler/inner.py"

    @numba.njit(no_cpython_wrapper=True, no_cfunc_wrapper=True)
    def theirs(table, index):
        return table[index]

    @compiled
    def ours(table, index):
        return table[index], theirs(table, index)

    assert numba.njit(lambda table, index: ours(table, index))(np.arange(5)[1:], -1) == (0, 4)


def test_an_inner_function_compiles_if_numba_renames_the_pass_that_adds_deletions(monkeypatch):
    monkeypatch.setattr(inner, "ADDS_DELETIONS", "NoSuchPass")
    successor = compiled(lambda number: number + 1)
    assert numba.njit(lambda number: successor(number))(1) == 2


@pytest.mark.slow
def test_an_inner_function_releases_the_arrays_that_it_refers_to():
    @compiled
    def total(table, count):
        result = 0.0
        for index in range(count):
            pair = table[index:], index  # a tuple and a view both refer to the table
            for value in pair[0]:
                result += value
        return result

    entrance = numba.njit(lambda table, count: total(table, count))
    assert entrance(np.ones(4), 3) == 9
    table = np.ones(4)
    reference = weakref.ref(table)
    entrance(table, 3)
    del table
    assert reference() is None


@pytest.mark.slow
@pytest.mark.parametrize(("name", "linkage"), [(LOOP, "internal"), ("other", "linkonce_odr")])
def test_only_the_loops_callees_have_internal_linkage(name, linkage):
    @compiled
    def triangle(n):
        return n + triangle(n - 1) * triangle(n - 2) if n > 0 else 1  # recursive, so that it is not inlined

    def entrance(n):
        return triangle(n)

    entrance.__name__ = entrance.__qualname__ = name
    dispatcher = numba.njit(entrance)
    assert dispatcher(3) == 11
    code = dispatcher.inspect_llvm(dispatcher.signatures[0])
    assert set(re.findall(r"^define (\w+) .*triangle", code, re.MULTILINE)) == {linkage}
    assert callable(getattr(loop, LOOP))


SHARED_CALLEE = f"""
import math, numba
from environment.engine.compiler.kernel import compiled
@compiled
def too_long_to_inline(unused, x):
    {"x = math.sin(x) + x / 64 + 3.0; " * 60}
    return x
@numba.njit
def {LOOP}(x):
    return too_long_to_inline(x, too_long_to_inline(x, x))
@numba.njit
def decide(x):
    return too_long_to_inline(0.0, too_long_to_inline(0.0, x))
assert {LOOP}(0.5) == decide(0.5)
"""


@pytest.mark.slow
def test_another_entry_point_keeps_its_own_copy_of_a_function_of_the_loop():
    python("-c", SHARED_CALLEE)


OTHER_SIGNATURE = """
from numba.core.cpu import CPUContext as kind
name, original = "get_executable", kind.get_executable
kind.get_executable = lambda self, other, names: original(self, other, names)
"""
MISSING_METHOD = """
from numba.core.codegen import CPUCodeLibrary as kind
name, original = "_optimize_final_module", kind._optimize_final_module
del kind._optimize_final_module
"""
UNPATCHED = """
from environment.engine.compiler.numba_patches import patch_numba
assert not patch_numba()
setattr(kind, name, original)
from agents.reasoning.choice import belief_mean
assert belief_mean(1.0, 3.0) == 0.25
"""


def test_the_installed_numba_can_be_patched():
    assert patch_numba(), (
        "compiling takes twice as long: check the names in environment/engine/compiler/numba_patches.py"
    )


@pytest.mark.slow
@pytest.mark.parametrize("difference", [OTHER_SIGNATURE, MISSING_METHOD], ids=["signature", "method"])
def test_an_incompatible_numba_compiles_without_the_patches(difference):
    python("-c", difference + UNPATCHED)


ASKS = """
import numba
from environment.engine.compiler.kernel import compiled
def said(x):
    return 2.0 * x
@compiled
def ask(x):
    with numba.objmode(answer="f8"):
        answer = said(x)
    return answer
@numba.njit
def entrance(x):
    return ask(x) + 1.0
assert entrance(3.0) == 7.0
"""


@pytest.mark.slow
def test_a_freshly_compiled_inner_function_can_call_python():
    python("-c", ASKS)


LOADS = """
import sys
from experiments import compiled
from experiments.settings import scenario
compiled.run(scenario.resolve(days=2), 1, 0)
assert not {"numba.np.arraymath", "scipy.linalg"} & sys.modules.keys()
import numba, numpy
assert numba.njit(lambda x: numpy.median(x))(numpy.arange(3.0)) == 1
"""


@pytest.mark.long
def test_loading_the_cached_model_leaves_the_compiler_for_later(tmp_path):
    """The rules are compiled into a new cache, since earlier tests may have compiled what `compile` leaves out."""
    warm(quiet=True)
    loop = kernel.loop_store().folder
    shutil.copytree(loop, tmp_path / "loop" / loop.name, ignore=shutil.ignore_patterns(MARK))
    python("-m", "ceasefire", "compile", **{VARIABLE: str(tmp_path)})
    python("-c", LOADS, **{VARIABLE: str(tmp_path)})
