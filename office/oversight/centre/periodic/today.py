"""Reminds the office of a report that will be mailed without a comment unless it is prepared."""

from collections.abc import Iterator

from sqlalchemy import Connection, func, select

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.kit.rights.groups import OFFICE
from office.kit.today import Todo
from office.oversight.centre.links import desk_link
from office.oversight.centre.periodic.mail import coming, plan_of
from office.oversight.centre.periodic.tables import reports
from office.oversight.centre.periods import Period


def today(request: PageRequest) -> Iterator[Todo]:
    plan = plan_of(request.db) if request.user.may(OFFICE) else None
    ahead = coming(request.db, plan, request.today) if plan else ()
    ended = [(day, entry) for day, entry in ahead if entry.days[1] < request.today]
    waiting = [(day, entry) for day, entry in ended if not _is_prepared(request.db, entry)]
    for day, period in waiting:
        language = request.user.language
        yield Todo(
            title=text(language, "centre.make_report", period=period.named(language)),
            detail=text(language, "periodic.goes_bare"),
            path=desk_link(period),
            act=text(language, "periodic.to_desk"),
            due=day,
        )


def _is_prepared(connection: Connection, period: Period) -> bool:
    """Return whether the period's report for the whole province was made after it ended."""
    latest = connection.scalar(
        select(func.max(reports.c.at)).filter_by(period=str(period), scope="")
    )
    return latest is not None and localtime(latest).date() > period.days[1]
