"""Who will come: the clerk counts, reminds, and records what is said on the telephone."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING

from db.engine import write
from hub.meeting.base import Refused
from hub.meeting.conditions import begun
from hub.meeting.sitting.attendance import quorum_needed, total_delegates
from office.convening import records, sending
from office.convening.forms import reply_in
from office.convening.tables import replies
from office.kit.rendering import show
from office.members.letters import reminder_of
from office.members.rules import roster_of
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.convening.records import Issue
    from office.members.rules import Delegate


def front(ask: Ask) -> Response:
    found, today = held(ask), ask.today
    roster, total = roster_of(found.meeting), total_delegates(found.meeting)
    with ask.site.office.connect() as connection:
        issue = records.issue_of(connection, found.number)
        if issue is None:
            return ask.go(f"{found.path}/convening")
        given = records.replies_of(connection, found.number)
        to, settings = _silent(connection, issue, found), ask.site.doors.settings
        reminder = sending.mailing(issue).delivery(connection, settings, reminder_of(today), to)
    said = {person: "yes" if reply.attends else "no" for person, reply in given.items()}
    values: dict[str, object] = {
        "replied": {one.id: said.get(one.id, "open") for one in roster},
        "groups": [(name, [*own]) for name, own in groupby(roster, lambda one: one.group)],
        "quorum": {"total": total, "needed": quorum_needed(total)},
        "over": issue.summons.last_day < today,
        "begun": begun(found.meeting),
    }
    values |= {"roster": roster, "given": given, "issue": issue, "reminder": reminder}
    return show(ask, "convening/answers.html", 200, held=found, **values)


def remind(ask: Ask) -> Response:
    found, today = held(ask), ask.today
    if begun(found.meeting):
        raise Refused("convening.begun")
    with write(ask.site.office) as connection:
        issue = open_issue(connection, ask, found.number)
        to, settings = _silent(connection, issue, found), ask.site.doors.settings
        sending.mailing(issue).send(connection, settings, reminder_of(today), to, today)
    return ask.go(ask.here.path)


def one(ask: Ask, refusal: Refused | None = None) -> Response:
    found = held(ask)
    person = _named(ask, found)
    with ask.site.office.connect() as connection:
        reply = records.replies_of(connection, found.number).get(person.id)
    values = {"person": person, "reply": reply, "typed": ask.form.get("reason")}
    status = 400 if refusal else 200
    return show(ask, "convening/answer.html", status, held=found, refusal=refusal, **values)


def record(ask: Ask) -> Response:
    found = held(ask)
    try:
        keep_reply(ask, found.number, _named(ask, found).id)
    except Refused as refusal:
        return one(ask, refusal)
    return ask.go(f"{found.path}/convening/answers")


def keep_reply(ask: Ask, session: int, person: str) -> None:
    """Replace somebody's reply. It is taken after the deadline too: people fall ill late."""
    attends, reason = reply_in(ask.form)
    whose = {"session": session, "person": person}
    said = {"attends": attends, "reason": reason, "recorded_by": ask.session.person, "at": ask.now}
    with write(ask.site.office) as connection:
        open_issue(connection, ask, session)
        connection.execute(replies.delete().filter_by(**whose))
        connection.execute(replies.insert().values(**whose, **said))


def open_issue(connection: Connection, ask: Ask, session: int) -> Issue:
    issue = records.issue_of(connection, session)
    if issue is None:
        raise Refused("doors.no_page")
    if issue.summons.last_day < ask.today:
        raise Refused("convening.over")
    return issue


def _silent(connection: Connection, issue: Issue, found: Held) -> list[Delegate]:
    """Return those without a reply who are still in office."""
    serving = {one.id for one in found.meeting.people.values() if one.mandate}
    return [one for one in sending.silent(connection, issue) if one.id in serving]


def _named(ask: Ask, found: Held) -> Delegate:
    for delegate in roster_of(found.meeting):
        if delegate.id == ask.path["person"]:
            return delegate
    raise Refused("doors.no_page")
