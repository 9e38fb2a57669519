"""A pytest plugin that runs a part of the test files: CI's choice, or one shard of several.

Both go by recorded durations, never by the clock, so the same files give the same choice.
"""

import hashlib
import re
from argparse import ArgumentTypeError
from collections import Counter, defaultdict
from fnmatch import fnmatch
from itertools import groupby
from pathlib import Path
from posixpath import basename, dirname
from typing import NamedTuple

import pytest

from tests.support.affected import rank_affected, working_tree
from tests.support.machine import is_quick

DURATIONS = Path(__file__).parents[1] / "durations.txt"
ALWAYS = Path(__file__).parents[1] / "always-in-ci.txt"
HEADER = (
    "# Mean seconds of each file's slow tests. Written by `scripts/test --rest --record-durations`."
)
WORKERS = 3  # on two cores; all seconds here are one worker's
CI_SECONDS = 32 * 60 * WORKERS  # for the quick and the slow tests together
ROTATING_SHARE = 0.25  # of the time that is left, which the affected tests may not take
QUICK_SECONDS = 0.2
UNRECORDED_SECONDS = 8.0  # well above the mean, so that new tests do not overrun the time
REPORT = pytest.StashKey[list[str]]()


class Choice(NamedTuple):
    always: list[str]
    affected: list[str]
    rotating: list[str]
    affected_but_left_out: list[str]
    left_out: list[str]


def pytest_addoption(parser):
    parser.addoption("--choose", action="store_true", help="run the slow tests that CI chooses")
    parser.addoption("--list-only", action="store_true", help="print that choice, and run nothing")
    parser.addoption("--shard", type=parse_shard, metavar="K/N", help="run the Kth of N parts")
    parser.addoption("--record-durations", action="store_true", help=f"update {DURATIONS.name}")


def parse_shard(text):
    match = re.fullmatch(r"(\d+)/(\d+)", text)
    if not match or not 1 <= int(match[1]) <= int(match[2]):
        raise ArgumentTypeError(f"write K/N with K from 1 to N, such as 2/4, not {text!r}")
    return int(match[1]), int(match[2])


def pytest_configure(config):
    if config.option.record_durations:
        config.pluginmanager.register(Recorder())


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config, items):
    collected = list(items)  # before `-m` drops the quick ones
    result = yield
    if config.option.choose:
        seconds = estimate_files(items)
        budget = CI_SECONDS - sum(map(is_quick, collected)) * QUICK_SECONDS
        choice = choose_for_ci(config.rootpath, seconds, budget)
        config.stash[REPORT] = list(describe(choice, seconds))
        keep_files(config, items, {*choice.always, *choice.affected, *choice.rotating})
    elif config.option.shard:
        number, count = config.option.shard
        keep_files(config, items, split(estimate_files(items), count)[number - 1])
    return result


def pytest_report_collectionfinish(config):
    return config.stash.get(REPORT, [])


@pytest.hookimpl(tryfirst=True)
def pytest_runtestloop(session):
    return session.config.option.list_only or None


def file_of(test):
    return test.nodeid.partition("::")[0]


def keep_files(config, items, files):
    config.hook.pytest_deselected(items=[item for item in items if file_of(item) not in files])
    items[:] = [item for item in items if file_of(item) in files]


def read_lines(file):
    return [line for line in file.read_text().splitlines() if line and not line.startswith("#")]


def read_durations():
    return {path: float(seconds) for path, seconds in map(str.split, read_lines(DURATIONS))}


def estimate_files(items):
    """Return the expected seconds of each file, which grow with the number of its tests."""
    recorded, seconds = read_durations(), defaultdict(float)
    for item in items:
        file = file_of(item)
        seconds[file] += QUICK_SECONDS if is_quick(item) else recorded.get(file, UNRECORDED_SECONDS)
    return dict(seconds)


def choose_for_ci(root, seconds, budget):
    tree, patterns = working_tree(root), read_lines(ALWAYS)
    always = [file for file in seconds if any(fnmatch(file, pattern) for pattern in patterns)]
    return choose(seconds, budget, always, rank_affected(root, tree, seconds), seed=tree)


def choose(seconds, budget, always, ranks, seed):
    """Fill a time with the files that always run, the affected ones by rank, and then others."""
    left = budget - sum(seconds[file] for file in always)
    if left < 0:
        raise pytest.UsageError(
            f"The quick tests and those in {ALWAYS.name} take {-left / WORKERS:.0f} s more than "
            "CI has. Mark quick tests as slow, or narrow that list."
        )
    others = sorted(
        seconds.keys() - always, key=lambda file: hashlib.sha256(f"{seed} {file}".encode()).digest()
    )
    by_rank = sorted((file for file in others if file in ranks), key=ranks.get)
    affected = fill(by_rank, seconds, left * (1 - ROTATING_SHARE))
    left -= sum(seconds[file] for file in affected)
    rotating = fill([file for file in others if file not in affected], seconds, left)
    rest = set(others).difference(affected, rotating)
    return Choice(
        always, affected, rotating, sorted(rest & ranks.keys()), sorted(rest - ranks.keys())
    )


def fill(files, seconds, budget):
    """Take files in their order, skipping those that no longer fit."""
    taken = []
    for file in files:
        if seconds[file] <= budget:
            taken.append(file)
            budget -= seconds[file]
    return taken


def split(seconds, count):
    """Deal the files into parts of about equal time, the longest first."""
    parts, totals = [set() for _ in range(count)], [0.0] * count
    for file in sorted(seconds, key=lambda file: (-seconds[file], file)):
        shortest = totals.index(min(totals))
        parts[shortest].add(file)
        totals[shortest] += seconds[file]
    return parts


def describe(choice, seconds):
    """Yield the lines that name every file of a choice, folder by folder."""
    titles = (
        "Always run",
        "Run, because recent commits affect them",
        "Run, as this commit's share of the others",
        "Left out, though recent commits affect them from further away",
        "Left out, and not affected",
    )
    for title, files in zip(titles, choice, strict=True):
        minutes = sum(seconds[file] for file in files) / WORKERS / 60
        yield f"{title}: {len(files)} files, about {minutes:.1f} minutes"
        for folder, inside in groupby(sorted(files, key=lambda it: (dirname(it), it)), dirname):
            yield f"  {folder}/: {' '.join(map(basename, inside))}"


class Recorder:
    """Updates the durations of the files whose slow tests have run."""

    def __init__(self):
        self.seconds, self.tests = Counter(), Counter()

    def pytest_runtest_logreport(self, report):
        if "slow" in report.keywords:
            self.seconds[file_of(report)] += report.duration
            self.tests[file_of(report)] += report.when == "teardown"

    def pytest_sessionfinish(self, session):
        means = {file: self.seconds[file] / count for file, count in self.tests.items() if count}
        lines = [
            f"{file} {seconds:.2f}"
            for file, seconds in sorted((read_durations() | means).items())
            if (session.config.rootpath / file).exists()
        ]
        DURATIONS.write_text("\n".join([HEADER, *lines, ""]))
