"""Offers resolutions on the office's overview."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.editions import Draft
from office.publishing.kinds import Kind, offering
from office.publishing.resolutions.drafting import drafts
from office.publishing.resolutions.shapes import RESOLUTIONS

if TYPE_CHECKING:
    from office.publishing.resolutions.shapes import Resolution


def draft_of(it: Resolution) -> Draft:
    return Draft(
        title=f"{it.notation}: {it.title}",
        day=it.day,
        content=it,
        items=[(it.session, it.item)] if it.session else [],
        files=[it.pdf] if it.pdf else [],
    )


offers = offering(lambda connection, ask: drafts(connection, ask.today), draft_of)
KIND = Kind(RESOLUTIONS, "outcomes.resolutions", offers, "outcomes/resolution.html")
