"""Tells the office of a report that will go out without its comment unless somebody prepares it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import hall_time
from office.centre.links import desk_link
from office.centre.periodic.sending import coming, plan_of
from office.centre.periodic.tables import reports
from office.kit.today import Todo
from office.petitions.rights import OFFICE

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.centre.periods import Period


def today(ask: Ask) -> Iterator[Todo]:
    with ask.site.office.connect() as connection:
        plan = plan_of(connection) if ask.here.may(OFFICE) else None
        ahead = coming(connection, plan, ask.today) if plan else ()
        ended = [(day, it) for day, it in ahead if it.days[1] < ask.today]
        waiting = [(day, it) for day, it in ended if not _is_prepared(connection, it)]
    for day, period in waiting:
        language = ask.here.language
        yield Todo(
            title=text(language, "centre.make_report", period=period.named(language)),
            detail=text(language, "periodic.goes_bare"),
            path=desk_link(period),
            act=text(language, "periodic.to_desk"),
            due=day,
        )


def _is_prepared(connection: Connection, period: Period) -> bool:
    latest = connection.scalar(
        select(func.max(reports.c.at)).filter_by(period=str(period), scope="")
    )
    return latest is not None and hall_time(latest).date() > period.days[1]
