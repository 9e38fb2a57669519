"""A pytest plugin: under `coverage run`, tests marked `no_cover` run without the tracer."""

import coverage
import pytest
from anyio._backends import _asyncio as anyio_backend


def pytest_sessionstart(session):
    if measuring := coverage.Coverage.current():
        measuring._warn_preimported_source = False  # or each restart would search all modules
        from tests.libraries import leave_untraced  # slow to load, and of no use otherwise

        session.config.add_cleanup(leave_untraced().undo)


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
        # Only threads that start from now on are traced, and AnyIO would reuse its old ones.
        anyio_backend._reset_threadpool_after_fork()
