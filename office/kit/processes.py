"""Child processes: how the office starts them, limits their time and stops them.

A thread would share the GIL with the hall's sockets and could not be stopped. A job would store
its arguments, which may be PINs, and printing must work even when the job queue does not.

- `start_child` runs any command for the length of a `with` block.
- `start_background` runs a command that outlives the request.
- `call_once` calls a function in a new process, which then exits.
- `make_file` and `apart` call a function in a pool of long-lived processes.

Children import this module too, so it must not import the database or the web framework.
"""

import atexit
import os
import signal
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, suppress
from queue import Empty, LifoQueue
from subprocess import DEVNULL, PIPE, Popen
from threading import Event, Thread, Timer
from typing import IO, TYPE_CHECKING, cast

from msgspec import Raw, msgpack

from hub.errors import UserError
from office.kit.child_main import IDLE_SECONDS
from office.kit.council.profile import call_with_profile, current_profile

if TYPE_CHECKING:
    from multiprocessing.connection import Connection


POOL_SIZE = 2
POOL_WAIT_SECONDS = 30.0
POOL_CALL_SECONDS = 180.0


class ChildTimeout(Exception):
    """A child exceeded its time limit and was killed."""


class ChildCrashed(Exception):
    """A child could not be started, or exited without an answer."""


def python_command(module: str, *args: object) -> list[str]:
    """Return the command that runs a module, without the working directory on its import path."""
    return [sys.executable, "-P", "-m", module, *map(str, args)]


def python_environment(*prefixes: str) -> dict[str, str]:
    """Return an environment with this process's import path, but no settings or secrets.

    Variables that start with one of `prefixes` are passed on too.
    """
    inherited = {
        name: value
        for name, value in os.environ.items()
        if name in ("PATH", "LD_LIBRARY_PATH") or name.startswith(("PYTHON", *prefixes))
    }
    return inherited | {"PYTHONPATH": os.pathsep.join(sys.path)}


class Child:
    """A running process that leads its own process group."""

    def __init__(self, process: Popen[bytes]) -> None:
        self.process = process

    @property
    def stdin(self) -> IO[bytes]:
        return cast("IO[bytes]", self.process.stdin)

    @property
    def stdout(self) -> IO[bytes]:
        return cast("IO[bytes]", self.process.stdout)

    def close_input(self) -> None:
        if self.process.stdin:
            with suppress(BrokenPipeError):  # unsent input must not hide why the child exited
                self.process.stdin.close()

    def kill(self) -> None:
        """Kill the process and its descendants. LibreOffice, for one, ignores SIGTERM."""
        if self.process.returncode is None:
            with suppress(ProcessLookupError):
                os.killpg(self.process.pid, signal.SIGKILL)


@contextmanager
def time_limit(child: Child | Popen[bytes], seconds: float) -> Iterator[None]:
    """Kill the child if the block fails or takes too long; the latter raises `ChildTimeout`."""
    expired = Event()

    def expire() -> None:
        expired.set()
        child.kill()

    timer = Timer(seconds, expire)
    timer.daemon = True
    timer.start()
    try:
        yield
    except BaseException:
        child.kill()
        raise
    finally:
        timer.cancel()
    if expired.is_set():
        raise ChildTimeout


@contextmanager
def start_child(
    command: Sequence[str],
    env: Mapping[str, str],
    *,
    stdin: IO[bytes] | int = PIPE,
    stdout: IO[bytes] | int = PIPE,
    stderr: IO[bytes] | None = None,
    pass_fds: Sequence[int] = (),
) -> Iterator[Child]:
    """Start a command and kill it when the block ends. Wait for it only within `time_limit`."""
    with Popen(
        command,
        env=env,
        stdin=stdin,
        stdout=stdout,
        stderr=stderr,
        pass_fds=pass_fds,
        start_new_session=True,
    ) as process:
        child = Child(process)
        try:
            yield child
        finally:
            child.kill()
            child.close_input()


def start_background(
    command: Sequence[str], env: Mapping[str, str], *, stdout: IO[bytes], stderr: IO[bytes]
) -> Popen[bytes]:
    """Start a command that is reaped when it exits, and terminated when this process exits."""
    process = Popen(command, env=env, stdin=DEVNULL, stdout=stdout, stderr=stderr)
    Thread(target=process.wait, name="reaper", daemon=True).start()
    atexit.register(process.terminate)
    return process


class FunctionChild:
    """A low-priority process that runs module-level functions. Their arguments are pickled.

    It starts at the first call and exits when idle, by default for a minute, because importing a
    library usually takes longer than the call.
    """

    def __init__(self, idle_seconds: float = IDLE_SECONDS) -> None:
        self._idle_seconds = idle_seconds
        self._running: tuple[Popen[bytes], Connection] | None = None

    def call[*Arguments](
        self, seconds: float, function: Callable[[*Arguments], bytes], *args: *Arguments
    ) -> bytes:
        """Return `function(*args)`, or raise `ChildTimeout` or `ChildCrashed`."""
        if self._running:
            with suppress(ChildCrashed):  # it may have exited while idle
                return self._exchange((function, args), seconds)
        return self._exchange((function, args), seconds)

    def close(self) -> None:
        """Stop the process if it is running. The next call starts a new one."""
        if self._running:
            process, pipe = self._running
            self._running = None
            self._stop(process, pipe)

    def _exchange(self, call: object, seconds: float) -> bytes:
        try:
            process, pipe = self._running or self._start()
            with time_limit(process, seconds), suppress(OSError, EOFError):
                pipe.send(call)
                return pipe.recv_bytes()
            raise ChildCrashed
        except BaseException:
            self.close()
            raise

    def _start(self) -> tuple[Popen[bytes], Connection]:
        from multiprocessing import Pipe

        try:
            parent_end, child_end = Pipe()
            with child_end:
                self._running = (self._spawn(child_end), parent_end)
        except OSError as error:
            raise ChildCrashed from error
        return self._running

    def _spawn(self, pipe: Connection) -> Popen[bytes]:
        command = python_command(f"{__package__}.child_main", self._idle_seconds)
        env = os.environ | python_environment()
        return Popen(command, env=env, stdin=pipe.fileno(), stdout=DEVNULL)

    def _stop(self, process: Popen[bytes], pipe: Connection) -> None:
        process.terminate()  # it handles no signal and has nothing to save
        process.wait()
        pipe.close()


def call_once[*Arguments](
    seconds: float, function: Callable[[*Arguments], bytes], *args: *Arguments
) -> bytes:
    """Return `function(*args)` from a new process, or raise `ChildTimeout` or `ChildCrashed`."""
    with closing(FunctionChild()) as child:
        return child.call(seconds, call_with_profile, current_profile(), function, *args)


_pool: LifoQueue[FunctionChild] = LifoQueue(POOL_SIZE)  # the last one used has its imports loaded
for _ in range(POOL_SIZE):
    _child = FunctionChild()
    atexit.register(_child.close)
    _pool.put(_child)


def make_file[*Arguments](function: Callable[[*Arguments], bytes], *args: *Arguments) -> bytes:
    """Return the bytes that a module-level function returns in a pooled child process.

    Import heavy libraries inside the function, so that the hub never loads them.
    """
    try:
        child = _pool.get(timeout=POOL_WAIT_SECONDS)
    except Empty:
        raise UserError("files.makers_busy") from None
    try:
        return child.call(POOL_CALL_SECONDS, call_with_profile, current_profile(), function, *args)
    except ChildTimeout, ChildCrashed:
        raise UserError("files.not_made") from None
    finally:
        _pool.put(child)


def apart[*Arguments, Result](
    shape: object, function: Callable[[*Arguments], Result], *args: *Arguments
) -> Result:
    """Call a function in a pooled child process, and return its result as the type `shape`.

    A `UserError` in the child is raised again here.
    """
    answer = make_file(_call_and_encode, function, args)
    reason, values, result = msgpack.decode(answer, type=tuple[str, dict[str, str | int], Raw])
    if reason:
        raise UserError(reason, **values)
    return cast("Result", msgpack.decode(result, type=shape))


def _call_and_encode(function: Callable[..., object], args: tuple[object, ...]) -> bytes:
    try:
        return msgpack.encode(("", {}, function(*args)))
    except UserError as error:
        return msgpack.encode((error.reason, error.values, None))
