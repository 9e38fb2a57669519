"""Finds what `office/slices.py` lists. Slices are loaded by name: the kit depends on none."""

from __future__ import annotations

from functools import cache
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING

from office.slices import SLICES

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.kit.jobs import JobKind
    from office.kit.slice import Page, Slice

KIT = Path(__file__).parent


@cache
def slices() -> tuple[Slice, ...]:
    """Return every slice, in the order of the list. Not to be called while one is imported."""
    return tuple(each_slice())


def each_slice() -> Iterator[Slice]:
    """Import the slices one by one."""
    return (import_module(f"{package}.slice").SLICE for package in SLICES)


def pages() -> list[Page]:
    """Return the pages of all slices."""
    return [page for one in slices() for page in one.pages]


@cache
def manuals() -> dict[str, str]:
    """Return the page of the manual for each page, by the path under which it is registered."""
    return {page.path: one.manual for one in slices() for page in one.pages}


@cache
def for_macros() -> dict[str, object]:
    """Return what the slices give every template."""
    return {name: value for one in slices() for name, value in one.for_macros.items()}


def job_kinds() -> dict[str, JobKind]:
    """Return the kinds of job of all slices, by name."""
    return {kind.name: kind for one in slices() for kind in one.jobs}


def folders(name: str) -> dict[str, Path]:
    """Return the folders of this name in the kit's packages and the slices, by their owners' names.

    Nothing is imported for it.
    """
    listed = (KIT.parents[1].joinpath(*package.split("."), name) for package in SLICES)
    found: dict[str, Path] = {}
    for folder in (*sorted(KIT.glob(f"*/{name}")), *listed):
        if folder.is_dir() and found.setdefault(folder.parent.name, folder) != folder:
            raise ValueError(f"two packages with {name} are called {folder.parent.name}")
    return found
