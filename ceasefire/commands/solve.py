"""``ceasefire solve``: print and write the optimal violator of a framework."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ceasefire.api.solve import solve
from ceasefire.commands.options import figure_names, table_names
from ceasefire.commands.output import Output, print_json
from ceasefire.commands.stopping import stoppable
from ceasefire.solvers.exact.result import COMPARISON, write_comparison, write_framework
from ceasefire.solvers.exact.solution_text import SolvedFramework, as_text
from environment.frameworks.names import PLAN
from experiments.settings.plain_names import stored_framework
from experiments.settings.scenario import listed_frameworks, load_framework
from experiments.storage.export_folder import one_message, retire_export
from experiments.versioning.earlier_versions import selected_version


def solve_command(
    names: Sequence[str],
    everything: bool,
    settings: Mapping[str, str],
    runs: int,
    seed: int,
    tolerance: float | None,
    elsewhere: bool,
    game: bool,
    out: str | None,
    form: str,
    details: bool = False,
) -> None:
    """Solve frameworks and print the result. The parameters are the options of ``ceasefire solve``."""
    version = selected_version(settings, "--set")
    chosen = listed_frameworks(version) if everything else [*map(stored_framework, names)] or [PLAN]
    output = Output(form, out, _file_names(chosen, version) if out else ())
    details = details or game or elsewhere  # only the full report shows these two
    done: list[str] = []

    def describe_kept() -> str:
        left = " ".join(f"--framework {name}" for name in chosen[len(done) :])
        if not done or not (output.folder or (details and form == "text")):
            return "Nothing was kept; the same command starts again"
        return f"Solved: {', '.join(done)}." + (
            f" For the rest, run the same command with {left}" if left else ""
        )

    def keep(solved: SolvedFramework) -> None:
        output.save(lambda folder: write_framework(folder, solved))
        if details and form == "text":
            print(as_text(solved), end="\n\n", flush=True)
        done.append(chosen[len(done)])

    with one_message():
        try:
            with stoppable(describe_kept):
                result = solve(
                    chosen,
                    runs=runs,
                    seed=seed,
                    tolerance=tolerance,
                    elsewhere=elsewhere,
                    game=game,
                    callback=keep,
                    settings=settings,
                )
        except BaseException:
            if done:  # the new solutions outdate an earlier comparison, which will now not be replaced
                output.save(lambda folder: retire_export(folder, COMPARISON))
            raise
        output.save(lambda folder: write_comparison(folder, result.solved))
    if form == "json":
        print_json(result.to_dict(), escaped=False)
        return
    if not details:
        print(f"{result}\n\nAdd --details for the policy, its loopholes and all checks.")
    if out:
        print(f"Policies, reduced scenarios and figures in {out}.")


def _file_names(chosen: Sequence[str], model_version: int | None) -> list[str]:
    """Return the names of the files that are written for some frameworks."""
    files = figure_names("figures/exploitability")
    for name in (load_framework(each, model_version).name for each in chosen):
        files += [name + ending for ending in (".npz", ".json", ".txt", "-moves.csv", "-game.efg")]
        files += [*table_names(f"{name}-states"), *figure_names(f"figures/{name}-policy")]
    return files
