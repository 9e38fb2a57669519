"""Shows a command's progress on stderr: one redrawn line on a terminal, else a few plain lines."""

import os
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from threading import Event, Lock, Thread
from time import monotonic
from typing import TextIO

from hub import progress
from hub.catalogue import terminal_language, text

TICK_SECONDS = 0.25
TERMINAL_DELAY = 1.0  # seconds; shorter work shows nothing
LOG_DELAY = 3.0
LOG_INTERVALS = (5.0, 60.0)  # the shortest and the longest
DEFAULT_COLUMNS = 80
CLEAR_LINE = "\r\x1b[K"


class ProgressDisplay:
    """Draws the current step at each `tick`. A stream that fails never stops the work."""

    def __init__(self, stream: TextIO, clock: Callable[[], float] = monotonic) -> None:
        self._stream = stream
        self._clock = clock
        self._redraws = stream.isatty() and os.environ.get("TERM") != "dumb"
        self._lock = Lock()
        self._step: progress.Step | None = None
        self._began = clock()
        self._due = TERMINAL_DELAY if self._redraws else LOG_DELAY
        self._drawn = False

    def set_step(self, step: progress.Step | None) -> None:
        """Follow a step. Without one, clear the line for the command's own output."""
        with self._lock:
            self._step = step
            if step is None and self._drawn:
                self._write(CLEAR_LINE)
                self._drawn = False

    def tick(self) -> None:
        with self._lock:
            elapsed = self._clock() - self._began
            if self._step is None or elapsed < self._due:
                return
            line = format_step(self._step, int(elapsed))
            if self._redraws:
                self._write(CLEAR_LINE + line[1 - self._columns() :])  # the figures are at the end
                self._drawn = True
            else:
                shortest, longest = LOG_INTERVALS
                self._write(f"{line}\n")
                self._due = elapsed + min(max(elapsed / 4, shortest), longest)

    def _columns(self) -> int:
        with suppress(OSError):
            return os.get_terminal_size(self._stream.fileno()).columns or DEFAULT_COLUMNS
        return DEFAULT_COLUMNS

    def _write(self, content: str) -> None:
        with suppress(OSError):
            self._stream.write(content)
            self._stream.flush()


def format_step(step: progress.Step, seconds: int) -> str:
    line = text(terminal_language(), step.key, **step.values)
    if total := step.total:
        done = min(step.done, total)
        line += f": {done}/{total} ({100 * done // total}%)"
    elif step.done:
        line += f": {step.done}"
    return f"{line} [{seconds // 60}:{seconds % 60:02}]"


@contextmanager
def show_progress(*, terminal_only: bool = False) -> Iterator[None]:
    """Show the steps that this thread runs, unless `NO_PROGRESS` is set."""
    stream = sys.stderr
    if not stream or os.environ.get("NO_PROGRESS") or (terminal_only and not stream.isatty()):
        yield
        return
    display = ProgressDisplay(stream)
    finished = Event()

    def draw() -> None:
        while not finished.wait(TICK_SECONDS):
            display.tick()

    Thread(target=draw, name="progress", daemon=True).start()
    try:
        with progress.listen(display.set_step):
            yield
    finally:
        finished.set()
        display.set_step(None)
