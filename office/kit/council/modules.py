"""Find the pages and texts that belong to a module which is switched off."""

from collections.abc import Mapping
from functools import cache
from re import Pattern
from urllib.parse import urlsplit

from starlette.routing import compile_path

from office.kit.council.profile import current_profile
from office.kit.registry import missing_module, slices
from office.slices import SLICES


def routes_off() -> Mapping[str, str]:
    """Return each route that is switched off, with the module that it needs."""
    modules_off = current_profile().modules_off
    return _routes_off(modules_off) if modules_off else {}


@cache
def _routes_off(modules_off: frozenset[str]) -> dict[str, str]:
    return {
        page.path: module
        for package, slice_ in zip(SLICES, slices(), strict=True)
        if (module := missing_module(package, modules_off))
        for page in slice_.pages
    }


def is_link_off(link: str) -> bool:
    path = urlsplit(link).path
    return any(_pattern_of(route).match(path) for route in routes_off())


@cache
def _pattern_of(route: str) -> Pattern[str]:
    return compile_path(route)[0]


def topics_off() -> tuple[str, ...]:
    """Return the beginnings of the catalogue keys of slices that are off, such as `tasks.`."""
    return _topics_off(current_profile().modules_off)


@cache
def _topics_off(modules_off: frozenset[str]) -> tuple[str, ...]:
    packages = (package for package in SLICES if missing_module(package, modules_off))
    return tuple(f"{package.rpartition('.')[2]}." for package in packages)
