"""Remember problems, so that administrators hear of each once and see it on Today until it ends.

A problem is a health check's worst kind of result, or finding.
"""

from collections.abc import Iterator, Sequence

from msgspec import convert, to_builtins
from sqlalchemy import select

from db.engine import write
from hub.auth.accounts import list_accounts
from hub.auth.service import MINUTE
from hub.catalogue import catalogue, text
from hub.clock import localtime
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.administration.admin.health.findings import (
    PATH,
    SKIPPED,
    Finding,
    Report,
    Status,
    with_status,
)
from office.administration.admin.health.tables import HealthProblem, health_problem
from office.kit.database.records import fetch_all
from office.kit.notices import notify
from office.kit.today import Todo

ABANDONED = 90 * MINUTE  # a hub that still had the problem would have reported it again


def problem_id(name: str, finding: Finding) -> str:
    """Return the id under which a problem is stored: its check, code and any connection."""
    return f"{name}:{finding.code}:{finding.values.get('connection', '')}".removesuffix(":")


def raise_alerts(site: Site, problems: Sequence[tuple[str, Finding]]) -> None:
    """Store problems, and notify the administrators of the new ones.

    Nothing is stored until an administrator exists.
    """
    settings = site.auth.settings
    now = site.now()
    administrators = [
        account
        for account in list_accounts(site.auth)
        if Role.ADMINISTRATOR in account.standing and not account.closed
    ]
    if not administrators:
        return
    with write(site.office) as connection:
        for name, finding in problems:
            id = problem_id(name, finding)
            values = {"finding": to_builtins(finding), "hub": settings.hub, "seen_at": now}
            if connection.execute(health_problem.update().filter_by(id=id).values(values)).rowcount:
                continue
            connection.execute(health_problem.insert().values(id=id, name=name, **values))
            for account in administrators:
                language = account.language or settings.language
                notify(
                    connection,
                    account.person,
                    "health.notice",
                    now,
                    link=PATH,
                    due=localtime(now).date(),  # so that it is mailed at once
                    message=finding.message(language),
                    cure=finding.cure(language),
                    name=text(language, f"health.check_{name}"),
                )


def clear_alerts(site: Site, report: Report) -> None:
    """Delete the stored problems that have ended.

    In a cluster, another hub's problems stay as long as it keeps reporting them.
    """
    settings = site.auth.settings
    current = [problem_id(*entry) for entry in with_status(report, Status.PROBLEM)]
    unknown = [name for name, findings in report.items() if findings == [SKIPPED]]
    ended = health_problem.c.id.not_in(current) & health_problem.c.name.not_in(unknown)
    if settings.database_url:
        recent = health_problem.c.seen_at.between(site.now() - ABANDONED, site.now() + ABANDONED)
        ended &= (health_problem.c.hub == settings.hub) | ~recent
    with site.office.connect() as connection:
        if not connection.execute(select(health_problem.c.id).where(ended)).first():
            return
    with write(site.office) as connection:
        connection.execute(health_problem.delete().where(ended))


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield an urgent to-do for each stored problem, if the user is an administrator."""
    if Role.ADMINISTRATOR not in request.user.roles:
        return
    language = request.user.language
    problems = fetch_all(
        request.db, HealthProblem, select(health_problem).order_by(health_problem.c.id)
    )
    for problem in problems:
        name = catalogue(language).get(f"health.check_{problem.name}", problem.name)
        yield Todo(
            title=text(language, "health.notice", name=name),
            detail=convert(problem.finding, Finding).message(language),
            path=PATH,
            act=text(language, "health.see_cure"),
            urgent=True,
        )


def on_other_hubs(site: Site) -> list[tuple[str, str, Finding]]:
    """Return the hub, check and finding of each problem that another hub of a cluster reports."""
    if not site.auth.settings.database_url:
        return []
    query = select(health_problem).where(health_problem.c.hub != site.auth.settings.hub)
    with site.office.connect() as connection:
        problems = fetch_all(connection, HealthProblem, query.order_by(health_problem.c.id))
        return [
            (problem.hub, problem.name, convert(problem.finding, Finding)) for problem in problems
        ]
