"""A pytest plugin: a few lines of progress in a quiet run, and at the end where the time went."""

from collections import Counter
from time import monotonic

import pytest

STEPS = 10
ROWS = 8


def pytest_configure(config):
    config.pluginmanager.register(Summary(config))


class Summary:
    def __init__(self, config):
        self.config = config
        self.began = monotonic()
        self.seconds = Counter()
        self.total = self.done = 0

    def pytest_collection_finish(self, session):
        self.total = len(session.items)

    @property
    def is_brief(self):
        return self.config.option.verbose < 0 and self.total > 10 * STEPS

    @pytest.hookimpl(wrapper=True)
    def pytest_report_teststatus(self, report):
        category, letter, word = yield
        return (
            (category, "", "") if self.is_brief and not report.failed else (category, letter, word)
        )

    def pytest_runtest_logreport(self, report):
        self.seconds[report.nodeid] += report.duration
        if report.when != "teardown":
            return
        self.done += 1
        if self.is_brief and self.done * STEPS % self.total < STEPS:
            minutes, seconds = divmod(round(monotonic() - self.began), 60)
            line = f"{minutes:3}:{seconds:02}  {self.done} of {self.total} tests"
            writer = self.config.get_terminal_writer()
            writer.line(line)
            writer.flush()

    def pytest_terminal_summary(self, terminalreporter):
        if not self.seconds:
            return
        folders = Counter()
        for test, seconds in self.seconds.items():
            folders["/".join(test.partition("::")[0].split("/")[:-1][:2]) or "."] += seconds
        for title, rows in (
            ("time by folder, summed over all workers", folders.most_common()),
            ("slowest tests", self.seconds.most_common(ROWS)),
        ):
            terminalreporter.section(title)
            for name, seconds in rows:
                terminalreporter.line(f"{seconds:7.1f} s  {name}")
