"""A pytest plugin: under `coverage run`, tests marked `no_cover` are not measured."""

import coverage
import pytest


def pytest_sessionstart(session):
    if measuring := coverage.Coverage.current():
        measuring._warn_preimported_source = False  # or each restart would search all modules


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    """The mark holds for the test's fixtures, and for the processes that it starts."""
    measuring = coverage.Coverage.current()
    if not (measuring and item.get_closest_marker("no_cover")):
        return (yield)
    measuring.stop()
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.delenv("COVERAGE_PROCESS_CONFIG", raising=False)
            return (yield)
    finally:
        measuring.start()
