"""Runs a simulation or a replay in a process of its own, on a fresh copy of an installation."""

import gc
import logging
import multiprocessing
import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from time import monotonic

from msgspec import Struct

from nghitruong.__main__ import GC_THRESHOLD
from office.kit.processes import FunctionChild
from tests.hub.forked import ForkedFunctionChild, start_server
from tests.simulation.council import Council
from tests.simulation.installation import install
from tests.simulation.steps import Fault, Step, Story
from tests.simulation.year import Year
from tests.startup import error_log
from tests.support.compiled import shared_templates

RUN_SECONDS = 6 * 3600
PROGRESS_STEPS = 25


class Options(Struct):
    steps: int
    keep_going: bool
    thorough: bool


class Outcome(Struct):
    steps: int
    stories: list[Story]  # one for each kind of fault
    accepted: set[str]  # routes


class Runs:
    """Keeps the installations in a folder, so that each is made only once."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        # Without converters, a seed takes the same course on every machine.
        os.environ["PATH"] = str(folder)
        shared_templates()
        start_server()
        FunctionChild._spawn = ForkedFunctionChild._spawn  # also for those in the pool
        # As in a hub: what is loaded stays, and the collector need not search it.
        gc.freeze()
        gc.set_threshold(GC_THRESHOLD)

    def play(self, seed: int, start: str, options: Options) -> Outcome:
        return _in_child(_play, self._installed(start), seed, options)

    def repeats(self, story: Story) -> bool:
        """Return whether a story's steps lead to its fault."""
        return _in_child(_replay, self._installed(story.start), story)

    def play_script(self, start: str, script: Callable[[Council], None]) -> list[Fault]:
        """Return the faults that a script's own steps lead to."""
        return self.call(start, partial(_play_script, script))

    def call[T](self, start: str, function: Callable[[Council], T]) -> T:
        """Return what a function makes of a council of its own."""
        return _in_child(_call, self._installed(start), function)

    def _installed(self, start: str) -> Path:
        data = self._folder / start
        if not data.exists():
            print(f"Making the {start} installation …")
            unfinished = data.with_suffix(".new")
            shutil.rmtree(unfinished, ignore_errors=True)
            _in_child(install, start, unfinished)
            unfinished.rename(data)
        return data


def _in_child(function: Callable, *arguments):
    """Call a function in a forked process: a run sets the clock and fills the product's caches."""
    context = multiprocessing.get_context("fork")
    ours, theirs = context.Pipe(duplex=False)
    child = context.Process(target=lambda: theirs.send(function(*arguments)))
    child.start()
    theirs.close()
    try:
        if not ours.poll(RUN_SECONDS):
            raise TimeoutError("the simulation does not end")
        return ours.recv()
    except EOFError:
        raise SystemExit("The simulation itself has failed.") from None
    finally:
        ours.close()
        child.kill()
        child.join()


@contextmanager
def _council(installed: Path) -> Iterator[Council]:
    with TemporaryDirectory(dir=installed.parent) as folder:
        data, errors = Path(folder, "data"), Path(folder, "errors.jsonl")
        shutil.copytree(installed, data)
        os.environ[error_log.VARIABLE] = str(errors)
        error_log.install()
        logging.getLogger().addHandler(logging.NullHandler())
        council = Council(data, errors)
        with closing(council.server):
            yield council


def _play(installed: Path, seed: int, options: Options) -> Outcome:
    steps: list[Step] = []
    stories: dict[Fault, Story] = {}
    began = monotonic()
    with _council(installed) as council:
        for step in Year(council, seed).play(options.steps, audits_each_step=options.thorough):
            steps.append(step)
            for fault in (it for it in council.faults.values() if it not in stories):
                print(f"  step {step.number}: {fault.title}\n    {_last_line(fault)}")
                stories[fault] = Story(seed=seed, start=installed.name, steps=[*steps], fault=fault)
            if stories and not options.keep_going:
                break
            if step.number % PROGRESS_STEPS == 0:
                seconds = monotonic() - began
                print(f"  step {step.number}, {council.clock.today}, {seconds:.0f} s")
        reported = list(stories.values())[: None if options.keep_going else 1]
        return Outcome(len(steps), reported, set(+council.accepted))


def _call[T](installed: Path, function: Callable[[Council], T]) -> T:
    with _council(installed) as council:
        return function(council)


def _play_script(script: Callable[[Council], None], council: Council) -> list[Fault]:
    script(council)
    return list(council.faults.values())


def _last_line(fault: Fault) -> str:
    return fault.detail.strip().rpartition("\n")[2]


def _replay(installed: Path, story: Story) -> bool:
    with _council(installed) as council:
        return Year(council, story.seed).replay(story.steps, story.fault)
