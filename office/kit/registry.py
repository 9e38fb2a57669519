"""Loads the slices that `office/slices.py` names, and collects what they declare."""

from collections.abc import Collection, Iterable, Iterator
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING

from hub.web.requests import PageRequest
from office.kit.council.profile import current_profile
from office.kit.demo_hooks import demo_hooks
from office.kit.hooks import (
    DEPENDENTS,
    MACRO_VALUES,
    SECTIONS,
    SUBJECTS_ERASED,
    Choice,
    Dependent,
    Hook,
    Reach,
    Section,
    Slot,
)
from office.kit.jobs import JobKind
from office.slices import MODULES, SECRECY_SLICES, SHARED_SLICES, SLICES

if TYPE_CHECKING:
    from office.kit.changes import Change
    from office.kit.slice import Page, Slice

KIT = Path(__file__).parent


@cache
def slices() -> tuple[Slice, ...]:
    """Return the listed slices in order. Do not call this at import time."""
    return tuple(import_slices())


def missing_module(package: str, modules_off: frozenset[str]) -> str:
    """Return the module to switch on for this package, or "" if the package is on."""
    while package and package not in MODULES:
        package = package.rpartition(".")[0]
    modules = MODULES.get(package)
    return modules[0] if modules and modules_off.issuperset(modules) else ""


def active_slices() -> tuple[Slice, ...]:
    """Return the slices to show. Hooks that keep data consistent must run for all `slices()`."""
    modules_off = current_profile().modules_off
    return _active_slices(modules_off) if modules_off else slices()


@cache
def _active_slices(modules_off: frozenset[str]) -> tuple[Slice, ...]:
    listed = zip(SLICES, slices(), strict=True)
    return tuple(slice_ for package, slice_ in listed if not missing_module(package, modules_off))


def import_slices() -> Iterator[Slice]:
    return (_load(package) for package in SLICES)


@cache
def secrecy_slices() -> tuple[Slice, ...]:
    """Return the slices that protect state secrets, even if withdrawn, and then all listed ones."""
    return tuple(_load(package) for package in dict.fromkeys((*SECRECY_SLICES, *SLICES)))


def _load(package: str) -> Slice:
    office_slice: Slice = import_module(f"{package}.slice").SLICE
    return office_slice


def implementations_of[T](hook: Hook[T], among: Iterable[Slice] | None = None) -> list[T]:
    """Return what the slices in a hook's reach, or these slices, add to it, in their order."""
    if among is None:
        among = _slices_in(hook.reach)
    return [
        entry.value for office_slice in among for entry in office_slice.hooks if entry.hook is hook
    ]


def _slices_in(reach: Reach) -> tuple[Slice, ...]:
    if reach is Reach.SECRECY:
        return secrecy_slices()
    return active_slices() if reach is Reach.ACTIVE else slices()


def pages() -> list[Page]:
    return [page for office_slice in slices() for page in office_slice.pages]


@cache
def manual_pages() -> dict[str, str]:
    return {
        page.path: office_slice.manual for office_slice in slices() for page in office_slice.pages
    }


@cache
def macro_context() -> dict[str, object]:
    return {
        name: value for values in implementations_of(MACRO_VALUES) for name, value in values.items()
    }


def job_kinds() -> dict[str, JobKind]:
    """Return the job kinds by name, with those that a withdrawn slice's secrecy hooks may queue."""
    kinds = {kind.name: kind for office_slice in slices() for kind in office_slice.jobs}
    for office_slice in secrecy_slices():
        kinds |= {kind.name: kind for kind in office_slice.jobs if not kind.every}
    return kinds | {kind.name: kind for kind in demo_hooks().jobs}


def load_sections(request: PageRequest, slot: Slot, subject: str) -> list[tuple[Section, object]]:
    """Return the sections that slices add to a place on a page, each with its loaded value.

    The macro `draw_sections` shows them.
    """
    return [
        (section, value)
        for sections in implementations_of(SECTIONS)
        for section in sections
        if section.slot is slot and (value := section.load(request, subject)) is not None
    ]


def load_dependents(request: PageRequest, subjects: Collection[str]) -> tuple[list[Dependent], str]:
    """Return the tasks and public pages that a change to these subjects would affect.

    Also return what the submitted form has chosen to do with them, or "" if it has not.
    """
    # An entered paper has an empty subject, and so has every task that was given by hand.
    subjects = [subject for subject in subjects if subject]
    found = [
        dependent
        for find in implementations_of(DEPENDENTS)
        if subjects
        for dependent in find(request, subjects)
    ]
    choice = request.form.get("dependents", "")
    return found, "" if choice == Choice.ASK else choice


def erase_subjects(tx: Change, subjects: Collection[str]) -> None:
    """Make every slice erase what it has copied from these subjects."""
    for erase in implementations_of(SUBJECTS_ERASED):
        erase(tx, subjects)


def folders(name: str) -> dict[str, Path]:
    """Return the kit's and the slices' folders of this name, by the last name of their package.

    This imports no slice.
    """
    slice_folders = (
        KIT.parents[1].joinpath(*package.split("."), name) for package in (*SLICES, *SECRECY_SLICES)
    )
    by_package: dict[str, Path] = {}
    for folder in (*sorted(KIT.glob(f"*/{name}")), *slice_folders):
        if folder.is_dir() and by_package.setdefault(folder.parent.name, folder) != folder:
            raise ValueError(f"two packages with {name} are called {folder.parent.name}")
    return by_package


def shared_slices() -> list[Slice]:
    """Return the slices that work for both the council and the National Assembly delegation."""
    return [entry for name, entry in zip(SLICES, slices(), strict=False) if name in SHARED_SLICES]


@cache
def shared_routes() -> frozenset[str]:
    return frozenset(page.path for entry in shared_slices() for page in entry.pages)
