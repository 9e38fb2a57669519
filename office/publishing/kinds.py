"""How a kind of thing joins the overview, with its keys to preview, publish and withdraw."""

from collections.abc import Callable, Iterable
from functools import cache
from importlib import import_module

from msgspec import Struct

from hub.web.asking import Ask
from office.publishing.editions import Draft

# One a line, in the overview's order: a module that has a `KIND`.
MODULES: tuple[str, ...] = (
    ".sessions.pages",
    ".resolutions.offering",
    ".promises.offering",
    ".petitions.offering",
    ".meetings.offers",
)


class Offer(Struct, frozen=True, kw_only=True):
    """Something that the office could publish just now."""

    key: str  # letters, digits and hyphens
    title: str
    path: str  # on the portal
    draft: Draft | None = None  # the overview previews it, publishes it and sees when it changes
    page: str = ""  # in place of a draft: the office's page on which it is published


class Kind(Struct, frozen=True):
    name: str  # as in the store
    label: str  # a key of the words
    offers: Callable[[Ask], Iterable[Offer]]
    preview: str = ""  # a template that shows the content, `it`; without one its texts are listed


@cache
def kinds() -> dict[str, Kind]:
    found = (import_module(module, __package__).KIND for module in MODULES)
    return {kind.name: kind for kind in found}
