"""Offers promises on the office's overview."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.editions import Draft
from office.publishing.kinds import Kind, offering
from office.publishing.outcomes.work import files_of
from office.publishing.promises.drafting import drafts
from office.publishing.promises.shapes import PROMISES

if TYPE_CHECKING:
    from office.publishing.promises.shapes import Promise


def draft_of(it: Promise) -> Draft:
    return Draft(title=f"{it.body}: {it.text}", day=it.day, content=it, files=files_of(it.tasks))


offers = offering(lambda connection, _: drafts(connection), draft_of)
KIND = Kind(PROMISES, "outcomes.promises", offers, "outcomes/promise.html")
