"""A pytest plugin: the marks by which `scripts/test` chooses tests, and their time limits."""

import re

import pytest

BUSY = 4  # a time limit ends what hangs, and a busy machine may take so many times as long
LONGEST_IN_CI = 280  # seconds; with the workers' grace, under five minutes
BOTH_DATABASES = re.compile(r"tests/office/kit/(database|jobs|search|live)/")
WHOLE_FILE = re.compile(r"^pytestmark = \[?\s*pytest\.mark\.(slow|long|soak)\b", re.MULTILINE)


def pytest_ignore_collect(collection_path, config):
    """Do not even import a file of which the run wants no test."""
    wanted = config.option.markexpr.split(" and ")
    if " or " in config.option.markexpr or not collection_path.match("test_*.py"):
        return None
    source = collection_path.read_text()
    if (mark := WHOLE_FILE.search(source)) and f"not {mark[1]}" in wanted:
        return True
    return None


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items):
    for item in items:
        marks = {mark.name for mark in item.iter_markers()}
        if item.nodeid.startswith("tests/bench/") or is_plain_repeat(item, marks):
            item.add_marker("exhaustive")
            marks.add("exhaustive")
        item.add_marker(pytest.mark.timeout(time_limit(item, marks)), append=False)


def is_plain_repeat(item, marks):
    """Whether this is the run on PostgreSQL of a test to which the database should not matter."""
    return "repeat" in marks and not (
        "both_databases" in marks or BOTH_DATABASES.match(item.nodeid)
    )


def time_limit(item, marks):
    own, given = item.get_closest_marker("timeout"), item.config.getoption("timeout")
    usual = item.config.getini("timeout") if given is None else given
    seconds = float(own.args[0] if own else usual)
    if "soak" in marks:
        return seconds
    if marks & {"long", "exhaustive"} or given is not None:
        return BUSY * seconds
    return min(BUSY * seconds, LONGEST_IN_CI)
