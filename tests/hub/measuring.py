"""The coverage of forked hubs: to begin and to end it would cost each more than its pages do.

It replaces three private names of coverage.
"""

import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager

import coverage
import coverage.collector
import coverage.control
import coverage.files


def prepare(templates: Iterable[str]) -> None:
    """Do once, before any hub is forked, what coverage would do anew in each."""
    find = coverage.files.abs_file
    modules = (getattr(one, "__dict__", {}).get("__file__") for one in list(sys.modules.values()))
    found = {file: find(file) for file in (*filter(None, modules), *templates)}
    for module in (coverage.files, coverage.control):
        _replace(module, "abs_file", lambda file: found.get(file) or find(file))
    _replace(coverage.collector, "short_stack", str)  # only for a message about misuse


@contextmanager
def measured() -> Iterator[None]:
    """Measure the block, if the environment asks for it."""
    ours = coverage.process_startup(force=True)
    try:
        yield
    finally:
        if ours is not None:
            ours.stop()
            # It would list every file that has not run: pytest's own process does that for all.
            _replace(ours, "_post_save_work", lambda: None)
            ours.save()


def _replace(owner: object, name: str, value: object) -> None:
    assert hasattr(owner, name), f"this version of coverage has no {name}"
    setattr(owner, name, value)
