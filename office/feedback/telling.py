"""Tells the people of a case's lead. A notice quotes code, title and deadline, never a reporter."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.feedback.records import WORK, today_of
from office.feedback.rules import in_pairs
from office.kit.notices import notify
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.kit.tables.cells import written
from office.petitions.answering.telling import gist
from office.tasks.telling import people_of_lead

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change


def tell_lead(c: Change, case: RowMapping, key: str, **more: str) -> None:
    """An urgent case is mailed at once, the others with the day's one mail."""
    facts = {
        "code": in_pairs(case["code"]),
        "title": gist(case["title"]),
        "day": written(case["due"]),
    }
    link, due = f"{WORK}/{case['id']}", today_of(c) if case["urgent"] else None
    for person in people_of_lead(c.connection, case, c.now):
        notify(c.connection, person, key, c.now, link=link, due=due, **facts, **more)


def next_up(c: Change, case: RowMapping, answer: RowMapping | None) -> str:
    """Return a head of the lead who did not give the answer. It may have none."""
    heads = heads_of(c.connection, case, today_of(c))
    return next((it for it in heads if not answer or it != answer["owner"]), "")


def heads_of(connection: Connection, case: RowMapping, today: date) -> list[str]:
    heads = select(post.c.person).join_from(post, unit).order_by(post.c.id)
    heads = heads.where(post.c.unit == case["unit"], post.c.rank == "head", post_in_force(today))
    return list(connection.scalars(heads))
