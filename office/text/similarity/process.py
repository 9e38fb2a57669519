"""The child process that holds the model, so that a hub neither loads it nor waits long for it."""

import atexit
import logging
import os
from collections.abc import Callable
from pathlib import Path
from queue import Empty, SimpleQueue
from threading import BoundedSemaphore, Lock, Thread
from time import monotonic
from typing import Any

from msgspec import msgpack

from office.kit.council.workspace import call_in_workspace, current_workspace
from office.kit.processes import ChildCrashed, ChildTimeout, FunctionChild

log = logging.getLogger(__name__)

PAGE_SECONDS = 6.0  # enough to load the model; then a page makes do with words
CALL_SECONDS = 180.0
IDLE_SECONDS = 900.0
RETRY_SECONDS = 60.0  # a damaged model is not loaded again at every keystroke
MOST_WAITING = 4


class ModelUnavailable(Exception):
    """The model is busy, still loading or damaged."""


class ModelProcess:
    """Runs calls in the model's process, one at a time.

    A call goes on after its caller has timed out, so that the model always finishes loading.
    """

    def __init__(self) -> None:
        self._child = FunctionChild(IDLE_SECONDS)
        self._lock = Lock()
        self._waiting = BoundedSemaphore(MOST_WAITING)
        self._retry_at: dict[Path, float] = {}

    def call[Result, *Arguments](
        self,
        shape: type[Result],
        function: Callable[[Path, *Arguments], Result],
        model: Path,
        *args: *Arguments,
        patient: bool = False,
    ) -> Result:
        """Return `function(model, *args)`, run in the model's process in the current workspace.

        Commands and jobs are `patient` and wait longer than pages. Raise ModelUnavailable if no
        answer comes.
        """
        return self.start(shape, function, model, *args, patient=patient)()

    def start[Result, *Arguments](
        self,
        shape: type[Result],
        function: Callable[[Path, *Arguments], Result],
        model: Path,
        *args: *Arguments,
        patient: bool = False,
    ) -> Callable[[], Result]:
        """Begin a `call`, and return the function that waits for its result or raises."""
        answers: SimpleQueue[bytes] = SimpleQueue()
        if self._waiting.acquire(blocking=False):
            call = (current_workspace(), function, model, *args)
            Thread(target=self._run, args=(model, call, answers), name="model", daemon=True).start()
        else:
            answers.put(b"")

        def wait() -> Result:
            try:
                answer = answers.get(timeout=CALL_SECONDS if patient else PAGE_SECONDS)
            except Empty:
                raise ModelUnavailable from None
            if not answer:
                raise ModelUnavailable
            return msgpack.decode(answer, type=shape)

        return wait

    def close(self) -> None:
        self._child.close()

    def _run(self, model: Path, call: tuple[Any, ...], answers: SimpleQueue[bytes]) -> None:
        answer = b""
        with self._lock:  # held for at most the child's time limit
            try:
                if monotonic() >= self._retry_at.get(model, 0):
                    answer = self._child.call(CALL_SECONDS, _call_and_encode, call)
            except (ChildTimeout, ChildCrashed) as error:
                log.warning("the model %s failed: %s", model.name, type(error).__name__)
                self._retry_at = {model: monotonic() + RETRY_SECONDS}
            finally:
                self._waiting.release()
                answers.put(answer)


def _call_and_encode(call: tuple[Any, ...]) -> bytes:
    os.environ["OPENBLAS_NUM_THREADS"] = "1"  # its idle threads would spin on the hub's core
    return msgpack.encode(call_in_workspace(*call))


MODEL_PROCESS = ModelProcess()
atexit.register(MODEL_PROCESS.close)
