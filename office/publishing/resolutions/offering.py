"""Offers resolutions on the office's overview."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.editions import Draft
from office.publishing.kinds import Kind, offering
from office.publishing.outcomes.work import files_of
from office.publishing.resolutions.drafting import drafts
from office.publishing.resolutions.shapes import RESOLUTIONS

if TYPE_CHECKING:
    from office.publishing.resolutions.shapes import Resolution, Wording


def draft_of(it: Resolution) -> Draft:
    sources: list[Resolution | Wording] = [it, *it.wordings]
    return Draft(
        title=f"{it.notation}: {it.title}",
        day=it.day,
        content=it,
        items=[(one.session, one.item) for one in sources if one.session],
        files=[*filter(None, [it.pdf]), *files_of(it.tasks)],
    )


offers = offering(lambda connection, ask: drafts(connection, ask.today), draft_of)
KIND = Kind(RESOLUTIONS, "outcomes.resolutions", offers, "outcomes/resolution.html")
