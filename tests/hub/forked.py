"""Real processes that start quickly, because they are forked from one that has loaded the product.

Loading it takes a new interpreter about two seconds, which is more than most tests need in all.
"""

import asyncio
import multiprocessing
import os
import pickle
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from multiprocessing import forkserver
from multiprocessing.connection import Connection
from tempfile import TemporaryFile

from nghitruong.__main__ import main
from nghitruong.app import worker_process
from office.kit.child_main import serve_calls
from office.kit.processes import FunctionChild
from tests.hub.measuring import measured
from tests.support.pace import PATIENCE

_forking = multiprocessing.get_context("forkserver")
_forking.set_forkserver_preload(["tests.hub.warmed"])
_server = forkserver._forkserver


class ForkedProcess:
    """A function in a process of its own; used as a `subprocess.Popen` is.

    `streams` are the files for its standard input, output and error, as far as they are given.
    """

    def __init__(self, function, arguments, environment, streams=()) -> None:
        start_server()
        # Errors go where ours go, so that pytest shows them with the test that failed.
        descriptors = {2: 2} | {number: stream.fileno() for number, stream in enumerate(streams)}
        # multiprocessing passes a descriptor on only as a Connection.
        passed = {number: Connection(os.dup(one)) for number, one in descriptors.items()}
        told = (function, arguments, dict(environment), passed)
        self._process = _forking.Process(target=_run, args=told, daemon=True)
        self._process.start()
        for one in passed.values():
            one.close()

    @property
    def pid(self) -> int:
        assert self._process.pid is not None
        return self._process.pid

    def poll(self) -> int | None:
        return self._process.exitcode

    def wait(self, timeout: float | None = PATIENCE) -> int:
        self._process.join(timeout)
        if self._process.exitcode is None:
            raise subprocess.TimeoutExpired("nghitruong", timeout or 0)
        return self._process.exitcode

    def send_signal(self, number: int) -> None:
        if self.poll() is None:
            os.kill(self.pid, number)

    def terminate(self) -> None:
        self.send_signal(signal.SIGTERM)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)


class ForkedParent(ForkedProcess):
    """A function whose own children are forked from the same server."""

    def __init__(self, function, arguments, environment) -> None:
        start_server()
        key = _server._forkserver_authkey
        super().__init__(_run_parent, (function, arguments, key), environment)


class ForkedHub(ForkedParent):
    """The command `nghitruong`. Its worker, file makers and table readers are forked too.

    The kit's own tests start those as the product does.
    """

    def __init__(self, arguments: Sequence[str], environment: Mapping[str, str]) -> None:
        super().__init__(_run_hub, (tuple(arguments),), environment)


def run_command(*arguments, **environment) -> subprocess.CompletedProcess[str]:
    """Run `nghitruong` to its end, and return its status and output."""
    words = [str(one) for one in arguments]
    status, out, err = _run_to_end(main, (words,), os.environ | environment)
    return subprocess.CompletedProcess(words, status, out.decode(), err.decode())


class ForkedFunctionChild(FunctionChild):
    """The same child with the same limits, but forked."""

    def _spawn(self, pipe):
        return ForkedProcess(serve_calls, (), os.environ, [pipe])

    def _stop(self, process, pipe) -> None:
        pipe.close()  # it then saves its coverage and exits
        process.wait()


def start_server() -> None:
    """Start the process that forks all others, unless this one has it or has inherited it."""
    # It is not measured: pytest's own process imports the same modules.
    config = os.environ.pop("COVERAGE_PROCESS_CONFIG", None)
    _server.ensure_running()
    _share_server()
    if config:
        os.environ["COVERAGE_PROCESS_CONFIG"] = config


def _share_server() -> None:
    # multiprocessing would start another server in each process that is not this one's parent.
    _server.ensure_running = lambda: None


def _run_to_end(function, arguments, environment):
    with TemporaryFile() as stdin, TemporaryFile() as out, TemporaryFile() as err:
        process = ForkedProcess(function, arguments, environment, (stdin, out, err))
        try:
            status = process.wait()
        finally:
            process.kill()
        out.seek(0)
        err.seek(0)
        return status, out.read(), err.read()


def _run(function, arguments, environment, streams) -> None:
    os.environ.clear()
    os.environ.update(environment)
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
    for number, stream in streams.items():
        with stream:
            os.dup2(stream.fileno(), number)
    with open(0, closefd=False) as sys.stdin, measured():
        # Its children are not measured: each would have to start and save coverage.
        os.environ.pop("COVERAGE_PROCESS_CONFIG", None)
        sys.exit(function(*arguments))


def _run_parent(function, arguments, key):
    _share_server()
    _server._forkserver_authkey = key
    multiprocessing.current_process().daemon = False  # or it may start no process
    return function(*arguments)


def _run_hub(arguments) -> int:
    FunctionChild._spawn = ForkedFunctionChild._spawn
    worker_process.run_watched = _run_watched
    return main(arguments)


async def _run_watched(command, settings) -> int:
    words = [command, "--watched", "--data", str(settings.data_dir)]
    theirs, ours = multiprocessing.Pipe(duplex=False)
    with ours, theirs:
        process = ForkedProcess(main, (words,), os.environ, [theirs])
        os.write(ours.fileno(), pickle.dumps(settings))
        return await asyncio.to_thread(process.wait, None)  # it ends when the pipe is closed
