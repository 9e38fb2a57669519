"""Repeats a benchmark, in turn with the same benchmark of an earlier commit."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
from statistics import median
from typing import TYPE_CHECKING, Any

from bench.machine import ROOT
from bench.rounds import Invalid, Unable

if TYPE_CHECKING:
    from pathlib import Path

Figures = dict[str, Any]

CHECKOUTS = ROOT / "artefacts" / "baselines"
INSTALL_SECONDS = 1800
RUN_SECONDS = 4 * 3600
# These use only the product's commands and pages, so they can measure a commit that lacks them.
EXTERNAL = {"memory", "hall", "pauses"}
# For these an earlier commit fills its own data, but our crawler finds and times the pages.
CRAWLED = {"petitions", "tasks"}
CRAWLER = "bench/pages.py"


def repeat(name: str, options: list[str], runs: int, commit: str | None) -> Figures:
    """Return the medians of several runs, each in a new process."""
    ours = [sys.executable, "-m", "bench", name, *options]
    sides = [(ours, ROOT)]
    if commit:
        tree = check_out(commit)
        if name in CRAWLED:
            shutil.copyfile(ROOT / CRAWLER, tree / CRAWLER)  # the next check-out undoes it
        python = str(tree / ".venv" / "bin" / "python")
        external = ([*ours, "--python", python], ROOT)
        sides.append(external if name in EXTERNAL else ([python, *ours[1:]], tree))
    results: list[list[Figures]] = [[] for _ in sides]
    with tempfile.TemporaryDirectory(prefix="bench-data-") as kept:
        for run, side in _turns(runs, len(sides)):
            print(f"Run {run + 1} of {runs}: {commit if side else 'this tree'}", file=sys.stderr)
            results[side].append(_measure(*sides[side], f"{kept}/{side}"))
    if commit and name in CRAWLED:
        for pair in zip(*results, strict=True):
            add_common_pages(*pair)
    figures = summarize(*results)
    if reasons := [run["invalid"] for side in results for run in side if "invalid" in run]:
        raise Invalid(f"in {len(reasons)} of the runs: {reasons[0]}", figures)
    return figures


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
    figures: Figures = _medians(columns)
    figures |= {"runs": len(ours), "bars": ours[0].get("bars", {})}
    figures["range"] = {name: [min(values), max(values)] for name, values in columns.items()}
    if baseline:
        earlier = _columns(baseline)
        ratios = {
            name: [new / old for new, old in zip(columns[name], values, strict=True)]
            for name, values in earlier.items()
            if name in columns and all(values)
        }
        figures |= {"baseline": _medians(earlier), "x_baseline": _medians(ratios)}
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
    except (IndexError, ValueError):
        raise Unable(f"The benchmark in {tree} ended with status {done.returncode}.") from None
    return figures


def _run(command: list[str], folder: Path) -> str:
    done = subprocess.run(
        command, cwd=folder, capture_output=True, text=True, timeout=INSTALL_SECONDS
    )
    if done.returncode:
        raise Unable(f"No baseline: `{' '.join(command)}` failed.\n{done.stderr[-2000:]}")
    return done.stdout.strip()
