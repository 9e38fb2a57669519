"""A pytest plugin: a test fails when something fails behind it.

That is an error in the log of any process that it runs, which includes a failed job and a 500,
or an exception in a page. A test that causes one says so with `@expects_error("PATTERN")`.

PYTEST_DONT_REWRITE: tests import this module before pytest loads it as a plugin.
"""

import os
import re
import shutil
import tempfile
from functools import wraps
from pathlib import Path

import pytest
from playwright._impl.browser_context import BrowserContext

from tests.startup import error_log

SHOWN = 5
ADVICE = "If the test causes this on purpose, declare it with `tests.failures.expects_error`."
CUT_OFF = "timeout graceful shutdown exceeded"  # a server was stopped while a client was connected
INIT_SCRIPT = re.compile(r"at <anonymous>:\d+:7\Z")  # where Playwright's wrapper calls the script
SEEN = pytest.StashKey[list[str]]()
PASSED = pytest.StashKey[bool]()
FOLDER = pytest.StashKey[Path]()


def expects_error(pattern: str, *, always: bool = True) -> pytest.MarkDecorator:
    """Return a mark that allows errors whose first line matches a regular expression.

    The test fails if there is none. Pass `always=False` where that depends on a race.
    """
    re.compile(pattern)  # a mistake stops this file's collection, and not the whole run
    return pytest.mark.expects_error(pattern, always=always)


def pytest_configure(config):
    config.addinivalue_line("markers", "expects_error: see tests/support/failures.py")
    folder = config.stash[FOLDER] = Path(tempfile.mkdtemp(prefix="nt-errors-"))
    config.add_cleanup(lambda: shutil.rmtree(folder))
    error_log.install()
    # Every Python that a test starts runs the `sitecustomize` of that folder.
    paths = (str(Path(error_log.__file__).parent), os.environ.get("PYTHONPATH"))
    os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, paths))
    BrowserContext.__init__ = watching_pages(BrowserContext.__init__)


def watching_pages(init):
    """Wrap the private class behind every browser context, sync or async, to hear its errors."""

    @wraps(init)
    def init_and_listen(context, *args, **kwargs):
        init(context, *args, **kwargs)
        context.on("weberror", record_page_error)

    return init_and_listen


def record_page_error(event):
    address, error = event.page.url if event.page else "a closed page", event.error
    if INIT_SCRIPT.search(error.stack or ""):
        return  # the test's own, which also runs on blank pages without storage or devices
    error_log.append(f"page: {error.name}: {error.message}", f"in {address}\n{error.stack}")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    # One file for each worker: a server that several tests share keeps the name it started with.
    os.environ[error_log.VARIABLE] = str(log_of(item))
    item.stash[SEEN] = []


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if call.when == "setup" and report.passed:
        return report
    errors = [error for error in error_log.take(log_of(item)) if CUT_OFF not in "".join(error)]
    seen = item.stash.setdefault(SEEN, [])
    seen += [error.summary for error in errors]
    marks = list(item.iter_markers("expects_error"))
    problems = [
        f"Failed behind the test: {error.summary}\n{error.details}"
        for error in errors
        if not any(re.search(mark.args[0], error.summary) for mark in marks)
    ]
    if problems:
        fail(report, [*list(dict.fromkeys(problems))[:SHOWN], ADVICE])
    if call.when == "call":
        item.stash[PASSED] = report.passed
    # Only now have the servers stopped, and one logs a 500 after it has answered.
    elif item.stash.get(PASSED, False) and (missing := unmet(marks, seen)):
        fail(report, [f"No error matches {pattern!r}." for pattern in missing])
    return report


def log_of(item):
    return item.config.stash[FOLDER] / f"{os.getpid()}.jsonl"


def unmet(marks, summaries):
    """Return the patterns that had to match an error, and did not."""
    required = [mark.args[0] for mark in marks if mark.kwargs["always"]]
    return [pattern for pattern in required if not any(re.search(pattern, it) for it in summaries)]


def fail(report, problems):
    """Fail a report. If it has failed already, add the problems, which often name the cause."""
    if report.failed:
        report.sections.append(("behind the test", "\n".join(problems)))
    else:
        report.outcome, report.longrepr = "failed", "\n".join(problems)
