"""Offers promises on the office's overview."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.editions import Draft
from office.publishing.kinds import Kind, Offer
from office.publishing.outcomes.work import files_of
from office.publishing.promises.drafting import drafts
from office.publishing.promises.shapes import PROMISES

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask
    from office.publishing.promises.shapes import Promise


def draft_of(it: Promise) -> Draft:
    return Draft(title=f"{it.body}: {it.text}", day=it.day, content=it, files=files_of(it.tasks))


def offers(ask: Ask) -> Iterator[Offer]:
    with ask.site.office.connect() as connection:
        found = drafts(connection)
    for it in found:
        draft = draft_of(it)
        yield Offer(key=it.key, title=draft.title, path=it.path, draft=draft)


KIND = Kind(PROMISES, "outcomes.promises", offers, "outcomes/promise.html")
