"""Repeats a benchmark, in turn with the same benchmark of an earlier commit."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import median
from typing import Any

from bench.machine import ROOT
from bench.rounds import Invalid, Unable

Figures = dict[str, Any]

CHECKOUTS = ROOT / "artefacts" / "baselines"
INSTALL_SECONDS = 1800
RUN_SECONDS = 4 * 3600
# These use only what earlier commits have too, so they can measure a commit that lacks them.
EXTERNAL = {"memory", "hall", "pauses", "locks"}
# For these an earlier commit fills its own data, but our crawler finds and times the pages.
CRAWLED = {"petitions", "tasks", "centre"}
CRAWLER = "bench/pages.py"
# For these our load client, floors and peers drive the earlier hub, whose own may lack TLS.
# They run in its tree even if they are external, because it cannot open data that we wrote.
DRIVEN = {"fanout", "ballots", "peers", "hall", "pauses"}
DRIVERS = (
    "bench/*.[ch]",
    "bench/ballots*.py",
    "bench/fanout.py",
    "bench/hall*",
    "bench/load.py",
    "bench/product.py",
    "bench/tls.py",
    "bench/peers/**/*.py",
    "bench/peers/servers/*.cjs",
    "tests/support/ports.py",
)
# This one times an earlier commit with our questions, on data that the commit itself imports.
LIBRARY, LIBRARY_FILES = "library_search", ("bench/__main__.py", "bench/library*.py")


def repeat(name: str, options: list[str], runs: int, commit: str | None) -> Figures:
    """Return the medians of several runs, each in a new process."""
    ours = [sys.executable, "-m", "bench", name, *options]
    sides = [(ours, ROOT)]
    if commit:
        tree = check_out(commit)
        if name in CRAWLED:
            _copy_into(tree, CRAWLER)
        if name in DRIVEN:
            _copy_into(tree, *DRIVERS)
        if name == LIBRARY:
            _copy_into(tree, *LIBRARY_FILES)
        python = str(tree / ".venv" / "bin" / "python")
        external = ([*ours, "--python", python], ROOT)
        sides.append(external if name in EXTERNAL - DRIVEN else ([python, *ours[1:]], tree))
    results: list[list[Figures]] = [[] for _ in sides]
    with tempfile.TemporaryDirectory(prefix="bench-data-") as temporary:
        kept = os.path.abspath(os.environ.get("BENCH_KEPT_DATA") or temporary)
        for run, side in _turns(runs, len(sides)):
            print(f"Run {run + 1} of {runs}: {commit if side else 'this tree'}", file=sys.stderr)
            results[side].append(_measure(*sides[side], f"{kept}/{name}-{side}"))
    if commit and "each_ms" in results[0][0]:
        for pair in zip(*results, strict=True):
            add_common_pages(*pair)
    figures = summarize(*results)
    if reasons := [run["invalid"] for side in results for run in side if "invalid" in run]:
        raise Invalid(f"in {len(reasons)} of the runs: {reasons[0]}", figures)
    return figures


def _copy_into(tree: Path, *patterns: str) -> None:
    """Put our files in place of a commit's own, until its next check-out."""
    for pattern in patterns:
        for source in ROOT.glob(pattern):
            copy = tree / source.relative_to(ROOT)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(source, copy)


def _turns(runs: int, sides: int) -> list[tuple[int, int]]:
    return [
        (run, side) for run in range(runs) for side in sorted(range(sides), reverse=run % 2 == 1)
    ]


def add_common_pages(ours: Figures, baseline: Figures) -> None:
    """Add figures for the addresses that both sides reached, since commits differ in pages."""
    common = ours["each_ms"].keys() & baseline["each_ms"].keys()
    for figures in (ours, baseline):
        times = [figures["each_ms"][page] for page in common]
        figures["common_pages"] = len(times)
        figures["common_median_ms"] = median(times)
        figures["common_slowest_ms"] = max(times)


def summarize(ours: list[Figures], baseline: list[Figures] | None = None) -> Figures:
    """Take the ratios run by run, because a machine's speed drifts between runs."""
    columns = _columns(ours)
    figures: Figures = _medians(columns) | _tables(ours)
    figures |= {"runs": len(ours), "bars": ours[0].get("bars", {})}
    if "tls" in ours[0]:
        figures["tls"] = ours[0]["tls"]
    figures["range"] = {name: [min(values), max(values)] for name, values in columns.items()}
    if baseline:
        earlier = _columns(baseline)
        ratios = {
            name: [new / old for new, old in zip(columns[name], values, strict=True)]
            for name, values in earlier.items()
            if name in columns and all(values)
        }
        figures["baseline"] = _medians(earlier) | _tables(baseline)
        figures["x_baseline"] = _medians(ratios)
    return figures


def check_out(commit: str) -> Path:
    """Return a copy of the commit, installed with its own locked dependencies."""
    name = _run(["git", "rev-parse", "--verify", "--end-of-options", f"{commit}^{{commit}}"], ROOT)
    tree = CHECKOUTS / name
    print(f"Preparing {commit} in {tree}. The first time takes minutes.", file=sys.stderr)
    if not tree.exists():
        _run(["git", "clone", "--quiet", "--shared", "--no-checkout", ".", str(tree)], ROOT)
    _run(["git", "checkout", "--quiet", "--force", name], tree)
    _run(["scripts/install", "dev"], tree)
    return tree


def _columns(runs: list[Figures]) -> dict[str, list[float]]:
    columns: dict[str, list[Any]] = {name: [run.get(name) for run in runs] for name in runs[0]}
    return {
        name: values
        for name, values in columns.items()
        if all(type(value) in (int, float) for value in values)
    }


def _medians(columns: dict[str, list[float]]) -> dict[str, float]:
    return {name: round(median(values), 3) for name, values in columns.items()}


def _tables(runs: list[Figures]) -> Figures:
    """Return the medians within the tables that every run has, in the shape of one run."""
    tables = {name: _median_of([run.get(name) for run in runs]) for name in runs[0]}
    return {
        name: table
        for name, table in tables.items()
        if isinstance(table, dict | list) and name not in ("bars", "machine")
    }


def _median_of(values: list[Any]) -> Any:
    """Return the median of numbers, or of tables entry by entry; of anything else, None."""
    if all(type(value) in (int, float) for value in values):
        return round(median(values), 3)
    if all(isinstance(value, dict) for value in values):
        table = {name: _median_of([value.get(name) for value in values]) for name in values[0]}
        return {name: entry for name, entry in table.items() if entry is not None} or None
    if all(isinstance(value, list) and len(value) == len(values[0]) for value in values):
        row = [_median_of(list(column)) for column in zip(*values, strict=True)]
        return None if None in row else row
    return None


def _measure(command: list[str], tree: Path, kept_data: str) -> Figures:
    # Each side imports its own code, and keeps it compiled as an installation does.
    unset = ("PYTHONPATH", "PYTHONDONTWRITEBYTECODE")
    environment = {name: value for name, value in os.environ.items() if name not in unset}
    environment["BENCH_KEPT_DATA"] = kept_data  # see `bench.pages.filled`
    if tree != ROOT:
        environment["BENCH_EARLIER_COMMIT"] = "1"
    done = subprocess.run(
        command, cwd=tree, env=environment, stdout=subprocess.PIPE, timeout=RUN_SECONDS
    )
    try:
        figures: Figures = json.loads(done.stdout.splitlines()[-1])
    except IndexError, ValueError:
        raise Unable(f"The benchmark in {tree} ended with status {done.returncode}.") from None
    return figures


def _run(command: list[str], folder: Path) -> str:
    done = subprocess.run(
        command, cwd=folder, capture_output=True, text=True, timeout=INSTALL_SECONDS
    )
    if done.returncode:
        raise Unable(f"No baseline: `{' '.join(command)}` failed.\n{done.stderr[-2000:]}")
    return done.stdout.strip()
