"""A pytest plugin: `--workers N` collects the tests once, then forks N processes that run them.

With pytest-xdist every worker imports and collects the whole suite again.
This plugin uses two private names of pytest.
"""

import multiprocessing
import os
from collections import deque
from contextlib import suppress
from multiprocessing.connection import wait
from time import monotonic

import coverage

STOP_SECONDS = 30
NO_LIMIT_SECONDS = 24 * 3600
GRACE_SECONDS = 15  # for a test to clean up after its time limit, before its worker is killed
SILENCE_SECONDS = 280  # where no test's own limit applies


def pytest_addoption(parser):
    parser.addoption("--workers", type=int, default=1, help="run test files in N processes")


def pytest_runtestloop(session):
    config = session.config
    if config.option.workers < 2 or config.option.collectonly or session.testsfailed:
        return None  # pytest's own loop runs them, or reports the errors of collection
    config._tmp_path_factory.getbasetemp()  # one folder for all, which this process cleans up
    tests = dict(enumerate(session.items))
    alone = {index: item for index, item in tests.items() if item.get_closest_marker("alone")}
    others = {index: item for index, item in tests.items() if index not in alone}
    run_files(session, group_by_file(others), config.option.workers)
    run_files(session, group_by_file(alone), 1)
    return True


def run_files(session, files, count):
    workers = []
    try:
        workers.extend(Worker(session) for _ in range(min(count, len(files))))
        supervise(session, workers, deque(files))
    finally:
        for worker in workers:
            worker.stop()


def group_by_file(items):
    """Return the tests' indexes, file by file, so that a module's fixtures are made only once.

    Files with long time limits come first: they are the ones with browsers and many processes.
    """
    files = {}
    for index, item in items.items():
        files.setdefault(item.path, []).append(index)

    return sorted(files.values(), key=lambda indexes: -max(time_limit(items[at]) for at in indexes))


def time_limit(item):
    mark = item.get_closest_marker("timeout")
    return (mark.args[0] or NO_LIMIT_SECONDS) if mark else SILENCE_SECONDS


def supervise(session, workers, files):
    """Hand out files and report the results, until every worker has finished."""
    config = session.config
    running = {worker.connection: worker for worker in workers}
    while running:
        first = min(running.values(), key=lambda worker: worker.deadline)
        ready = wait(running, max(0, first.deadline - monotonic()))
        if not ready:  # it hangs where the test's own time limit cannot end it
            first.process.kill()
            session.shouldfail = f"a worker hung in {first.test}"
            del running[first.connection]
            continue
        worker = running[ready[0]]
        match worker.receive():
            case "next", _:
                # One worker in four starts at the heavy end. Such tests slow each other down,
                # and none of them should be left running alone when all else is done.
                take = files.pop if workers.index(worker) % 4 else files.popleft
                worker.connection.send(take() if files and not session.shouldfail else [])
            case "started", (test, seconds):
                worker.test, worker.deadline = test, monotonic() + seconds + GRACE_SECONDS
            case "report", data:
                report = config.hook.pytest_report_from_serializable(config=config, data=data)
                config.hook.pytest_runtest_logreport(report=report)
                if report.failed:
                    announce_failure(config, report)
            case "finished", _:
                del running[worker.connection]
            case _:
                session.shouldfail = f"a worker died in {worker.test}"
                del running[worker.connection]
    if session.shouldfail:
        raise session.Failed(session.shouldfail)


def announce_failure(config, report):
    """Name a failure at once, because a run that is stopped prints no summary."""
    crash = getattr(report.longrepr, "reprcrash", "")
    cause = str(crash).partition("\n")[0]
    config.get_terminal_writer().line(f"\nFailed: {report.nodeid} {cause}")


class Worker:
    """A forked process, as its parent sees it."""

    def __init__(self, session):
        context = multiprocessing.get_context("fork")
        self.test = None
        self.deadline = monotonic() + SILENCE_SECONDS
        self.connection, theirs = context.Pipe()
        with theirs:
            self.process = context.Process(target=Runner(session, theirs).run)
            self.process.start()

    def receive(self):
        try:
            return self.connection.recv()
        except EOFError, ConnectionError:
            return None

    def stop(self):
        self.process.join(STOP_SECONDS)
        self.process.kill()
        self.connection.close()


class Runner:
    """Runs tests in a worker and sends their reports to the parent."""

    def __init__(self, session, connection):
        self.session = session
        self.config = session.config
        self.connection = connection

    def run(self):
        self.detach_output()
        self.config.pluginmanager.register(self)
        try:
            with suppress(KeyboardInterrupt):
                self.run_tests()
        finally:
            self.session._setupstate.teardown_exact(None)  # leave no server behind after Ctrl-C

    def detach_output(self):
        """Leave the terminal to the parent, and capture the tests' output in files of our own."""
        capture = self.config.pluginmanager.getplugin("capturemanager")
        capture.stop_global_capturing()
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
        capture.start_global_capturing()
        capture.suspend_global_capture()

    def run_tests(self):
        items = self.items()
        item = next(items, None)
        while item and not self.session.shouldfail:
            following = next(items, None)  # pytest keeps the fixtures that it shares with this one
            self.connection.send(("started", (item.nodeid, time_limit(item))))
            self.config.hook.pytest_runtest_protocol(item=item, nextitem=following)
            item = following
        if measuring := coverage.Coverage.current():
            measuring.stop()
            measuring.save()
        self.connection.send(("finished", None))

    def items(self):
        while True:
            self.connection.send(("next", None))
            if not self.connection.poll(SILENCE_SECONDS):
                raise TimeoutError("the parent hands out no more tests")
            if not (indexes := self.connection.recv()):
                return
            yield from (self.session.items[index] for index in indexes)

    def pytest_runtest_logreport(self, report):
        data = self.config.hook.pytest_report_to_serializable(config=self.config, report=report)
        self.connection.send(("report", data))
