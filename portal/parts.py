"""The parts of the portal. Each is a package with `ROUTES` in its `part.py`."""

from functools import cache
from importlib import import_module
from importlib.util import find_spec
from types import ModuleType

PARTS = [
    "portal.finder",
    "portal.council",
    "portal.home",
    "portal.following",
    "portal.resolutions",
    "portal.promises",
    "portal.conclusions",
    "portal.results",
    "portal.lookup",
    "portal.mapping",
    "portal.live",
    "portal.broadcast",
    "portal.phone",
    "portal.sessions",
    "portal.delegates",
    "portal.communes",
    "portal.weekly",
    "portal.open311",
    "portal.data_api",
    "portal.opendata",
    "portal.feeds",
    "portal.messaging",
    "portal.receipts",
    "portal.contact",
    "portal.my_delegate",
    "portal.ask",
    "portal.drafts",
    "portal.articles",
    "portal.subscribe",
]


@cache
def part_modules(module: str) -> dict[str, ModuleType]:
    """Return a module such as `teaser` of every part that has one, by the part's folder."""
    names = {part.removeprefix("portal."): f"{part}.{module}" for part in PARTS}
    return {folder: import_module(name) for folder, name in names.items() if find_spec(name)}
