"""Offers resolutions on the office's overview."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.editions import Draft
from office.publishing.kinds import Kind, Offer
from office.publishing.resolutions.drafting import drafts
from office.publishing.resolutions.shapes import RESOLUTIONS

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask
    from office.publishing.resolutions.shapes import Resolution


def draft_of(it: Resolution) -> Draft:
    return Draft(
        title=f"{it.notation}: {it.title}",
        day=it.day,
        content=it,
        items=[(it.session, it.item)] if it.session else [],
        files=[it.pdf] if it.pdf else [],
    )


def offers(ask: Ask) -> Iterator[Offer]:
    with ask.site.office.connect() as connection:
        found = drafts(connection, ask.today)
    for it in found:
        draft = draft_of(it)
        yield Offer(key=it.key, title=draft.title, path=it.path, draft=draft)


KIND = Kind(RESOLUTIONS, "outcomes.resolutions", offers, "outcomes/resolution.html")
