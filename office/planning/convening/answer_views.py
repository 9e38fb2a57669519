"""Who will come: the clerk counts, reminds, and records what is said on the telephone."""

from collections.abc import Sequence
from itertools import groupby
from typing import Any

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound, UserError
from hub.meeting.conditions import has_begun
from hub.meeting.sitting.attendance import quorum_needed, total_delegates
from hub.web.requests import PageRequest
from office.council.roster.contacts import load_contacts
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.planning.convening import mail, queries
from office.planning.convening.forms import reply_in
from office.planning.convening.queries import SentNotice
from office.planning.convening.rules import Event, events_of, opening_of
from office.planning.convening.tables import replies
from office.sessions.meetings.excuses import record_excuses
from office.sessions.members.mail import reminder_of
from office.sessions.members.rules import Delegate, roster_of
from office.sessions.session.access import FORM_TIMEOUT, SessionContext, get_session


def index(request: PageRequest) -> Response:
    """Show each delegate's reply, by delegate group, and whether the quorum will be met."""
    context, today = get_session(request), request.today
    roster, total = roster_of(context.meeting), total_delegates(context.meeting)
    issue = queries.issue_of(request.db, context.number)
    if issue is None:
        return request.redirect(f"{context.path}/convening")
    reply_by_person = queries.replies_of(request.db, context.number, events_of(context.meeting))
    recipients, settings = _not_replied(request.db, issue, context), request.site.auth.settings
    reminder = mail.mailing(issue).delivery(request.db, settings, reminder_of(today), recipients)
    answers = {
        person: "yes" if reply.attends else "no" for person, reply in reply_by_person.items()
    }
    earlier = {person for person, reply in reply_by_person.items() if reply.at < issue.sent_at}
    values: dict[str, object] = {
        "earlier": sum(delegate.id in earlier for delegate in roster),
        "replied": {delegate.id: answers.get(delegate.id, "open") for delegate in roster},
        "groups": [
            (name, [*delegates])
            for name, delegates in groupby(roster, lambda delegate: delegate.group)
        ],
        "quorum": {"total": total, "needed": quorum_needed(total)},
        "over": issue.summons.last_day < today,
        "begun": has_begun(context.meeting),
    }
    values |= {"roster": roster, "given": reply_by_person, "issue": issue, "reminder": reminder}
    return render(request, "convening/answers.html", 200, held=context, **values)


def remind(request: PageRequest) -> Response:
    """Mail a reminder to the delegates who have not replied."""
    context, today = get_session(request), request.today
    if has_begun(context.meeting):
        raise UserError("convening.begun")
    with write(request.site.office) as connection:
        issue = get_current_issue(connection, request, context.number)
        recipients, settings = _not_replied(connection, issue, context), request.site.auth.settings
        mail.mailing(issue).send(connection, settings, reminder_of(today), recipients, today)
    return request.redirect(request.user.path)


def reply_form(request: PageRequest, error: UserError | None = None) -> Response:
    context = get_session(request)
    person = _get_delegate(request, context)
    reply = queries.replies_of(request.db, context.number, events_of(context.meeting)).get(
        person.id
    )
    contact = load_contacts(request.db).get(person.id)
    values: dict[str, Any] = {
        "person": person,
        "phone": contact and contact.phone,
        "reply": reply,
        "typed": request.form.get("reason"),
    }
    return render(request, "convening/answer.html", held=context, refusal=error, **values)


def record(request: PageRequest) -> Response:
    context = get_session(request)
    try:
        person = _get_delegate(request, context).id
        save_reply(request, context.number, person, events_of(context.meeting))
    except UserError as error:
        return reply_form(request, error)
    return request.redirect(f"{context.path}/convening/answers")


def save_reply(request: PageRequest, session: int, person: str, events: Sequence[Event]) -> None:
    """Replace a person's reply with the one in the form, and update the session's roll.

    `events` are the sittings that the person was told. A reply is accepted after the deadline too,
    because people fall ill late.
    """
    attends, reason = reply_in(request.form)
    key = {"session": session, "person": person}
    values = {
        "attends": attends,
        "reason": reason,
        "recorded_by": request.session.person,
        "at": request.now,
        "opening": opening_of(events),
    }
    meeting = request.site.sessions.meeting(session, FORM_TIMEOUT)
    with write(request.site.office) as connection:
        get_current_issue(connection, request, session)
        connection.execute(replies.delete().filter_by(**key))
        connection.execute(replies.insert().values(**key, **values))
        people = queries.excused(connection, session, meeting)
    record_excuses(request.site, session, people)


def get_current_issue(connection: Connection, request: PageRequest, session: int) -> SentNotice:
    """Return the notice that was sent for a session, and refuse if the session is over."""
    issue = or_404(queries.issue_of(connection, session))
    if issue.summons.last_day < request.today:
        raise UserError("convening.over")
    return issue


def _not_replied(
    connection: Connection, issue: SentNotice, context: SessionContext
) -> list[Delegate]:
    """Return those without a reply who are still in office."""
    serving = {person.id for person in context.meeting.people.values() if person.mandate}
    return [delegate for delegate in mail.silent(connection, issue) if delegate.id in serving]


def _get_delegate(request: PageRequest, context: SessionContext) -> Delegate:
    for delegate in roster_of(context.meeting):
        if delegate.id == request.path["person"]:
            return delegate
    raise NotFound
