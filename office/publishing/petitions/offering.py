"""Offers petitions on the office's overview."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.publishing.editions import Draft
from office.publishing.kinds import Kind, offering
from office.publishing.outcomes.work import files_of
from office.publishing.petitions.drafting import drafts
from office.publishing.petitions.shapes import PETITIONS

if TYPE_CHECKING:
    from office.publishing.petitions.shapes import Petition


def draft_of(it: Petition) -> Draft:
    files = [*files_of(it.tasks), *(one.file for said in it.answers for one in said.proofs)]
    return Draft(title=f"{it.key}: {it.title}", day=it.received, content=it, files=files)


offers = offering(lambda connection, _: drafts(connection), draft_of)
KIND = Kind(PETITIONS, "outcomes.petitions", offers, "outcomes/petition.html")
