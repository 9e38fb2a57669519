"""Defines how a kind of thing, such as resolutions, appears on the office's publishing page."""

from collections.abc import Callable, Iterable, Mapping
from importlib import import_module
from typing import Protocol

from msgspec import Struct
from sqlalchemy import Connection

from hub.web.requests import PageRequest
from office.public.publishing.editions import EditionDraft, kind_on
from office.public.publishing.outcomes.public_texts import (
    apply_edits,
    edit_key,
    free_texts,
    read_edits,
)
from office.text.privacy.detection import flagged_kinds

# One a line, in the overview's order: a module that has a `KIND`.
MODULES: tuple[str, ...] = (
    ".sessions.views",
    ".resolutions.offers",
    ".promises.offers",
    ".conclusions.offers",
    ".petitions.offers",
    ".meetings.offers",
    ".weeks.offers",
)


class Offer(Struct, frozen=True, kw_only=True):
    key: str  # letters, digits and hyphens
    title: str
    path: str  # on the portal
    draft: EditionDraft | None = (
        None  # the overview previews it, publishes it and sees when it changes
    )
    page: str = ""  # in place of a draft: the office's page on which it is published
    behind: bool = False  # without a draft: what is public is known to be out of date
    source: object = None  # the draft's content before the clerk's edits
    edits: Mapping[str, str] = {}
    # `Kind.expand` adds these two.
    fixed_texts: Mapping[str, str] = {}  # to be checked like free texts, but not edited there
    preview: object = None  # the content with what its edition only refers to

    @property
    def editable_texts(self) -> dict[str, str]:
        return free_texts(self.draft.content) if self.draft else {}

    @property
    def texts(self) -> dict[str, str]:
        """All texts that are checked for personal data, each with the key of its label."""
        return {**self.editable_texts, **self.fixed_texts}

    @property
    def flagged(self) -> list[str]:
        """The kinds of personal data that the texts may hold."""
        return flagged_kinds(self.texts)

    @property
    def has_outdated_edits(self) -> bool:
        """Whether a text has changed at its source, and would go out without the clerk's edit."""
        texts = free_texts(self.source) if self.edits else ()
        sources = {edit_key(text, self.edits) for text in texts}
        return bool(sources and self.edits.keys() - sources)


class Kind(Struct, frozen=True):
    """A kind of thing that can be published, such as resolutions, and how it is listed."""

    name: str  # as in the store
    label: str  # a key of the words
    offers: Callable[[PageRequest], Iterable[Offer]]
    preview: str = ""  # a template that shows the content, `it`; without one its texts are listed
    # Adds what is too slow for a list, before offers are previewed or published.
    expand: Callable[[PageRequest, list[Offer]], list[Offer]] = lambda _, offers: offers


class HasPath(Protocol):
    @property
    def key(self) -> str: ...

    @property
    def path(self) -> str: ...


def make_offers[Thing: HasPath](
    read: Callable[[Connection, PageRequest], Iterable[Thing]],
    draft_of: Callable[[Thing], EditionDraft],
) -> Callable[[PageRequest], list[Offer]]:
    """Return a kind's `offers` function, which offers each thing that `read` yields.

    It applies the clerk's edits, and then makes the draft with `draft_of`.
    """

    def offer(thing: Thing, edits: Mapping[str, str]) -> Offer:
        draft = draft_of(apply_edits(thing, edits))
        return Offer(
            key=thing.key,
            title=draft.title,
            path=thing.path,
            draft=draft,
            source=thing,
            edits=edits,
        )

    def offers(request: PageRequest) -> list[Offer]:
        edits = read_edits(request.db)
        return [offer(thing, edits[thing.path]) for thing in read(request.db, request)]

    return offers


def kinds() -> dict[str, Kind]:
    """Return by name the kinds whose module is on, in the overview's order."""
    result = (import_module(module, __package__).KIND for module in MODULES)
    return {kind.name: kind for kind in result if kind_on(kind.name)}
