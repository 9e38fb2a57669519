"""Hands an issued conclusion over to be split into tasks."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.written import id_in
from office.supervision import records
from office.supervision.dossier import say
from office.supervision.prose import demands_in
from office.supervision.rights import PATH, holds, kept_by
from office.supervision.rules import Kind, conclusion_subject
from office.tasks.assigning import Origin
from office.tasks.giving.passage import Passage
from office.tasks.rules import Source

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.kit.rights import Actor


def passages(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    id = id_in(key)
    paper = records.papers_of(connection, id).get(Kind.CONCLUSION)
    if not (paper and paper.day) or (actor and not holds(connection, id, kept_by(actor))):
        return []
    origin = Origin(
        source=Source.CONCLUSION,
        subject=conclusion_subject(id),
        source_title=say("supervision.of_conclusion", number=paper.notation),
        source_path=f"{PATH}/{id}",
    )
    return [Passage(origin=origin, text=demands_in(paper.fixed), day=paper.day)]
