"""Words the call for topics, their compilation, the request for reports and the programme.

Each writer fills in `blank`, the draft with what all four papers share.
"""

from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime, timedelta
from functools import partial

from msgspec.structs import replace
from sqlalchemy import Connection, func, select

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.conditions import has_begun
from hub.web.requests import PageRequest
from hub.web.typed_text import one_line
from office.casework.petitions.store import COUNTED
from office.casework.petitions.tables import petitions
from office.kit.council.profile import module_on
from office.kit.formats import parse_id
from office.kit.rights.groups import LEADERS, OFFICE
from office.kit.roles import RECORD_KEEPERS
from office.oversight.questioning_plan.opinion_forms import last_day_to_propose
from office.oversight.questioning_plan.rules import Step
from office.oversight.questioning_plan.store import (
    get_plan,
    list_proposals,
    standing_form,
    units_of_kind,
)
from office.oversight.questioning_plan.topics import Topics, say
from office.papers.outgoing import series
from office.papers.paperwork.drafts import PaperDraft
from office.papers.paperwork.session_names import full_name
from office.sessions.session.access import FORM_TIMEOUT
from office.sessions.session.membership.following import is_councils
from office.text.official.texts import dated

PETITION_PERIOD = timedelta(days=183)
MOST_FIELDS = 5


def paper_subject(step: Step, session: int) -> str:
    return f"topics_{step}:{session}"


def is_council_session(request: PageRequest, session: int) -> bool:
    """Return whether a number is that of a session of the council itself, and not private."""
    schedule = request.site.sessions.schedule()
    known = session in schedule.outlines and session not in schedule.private
    return known and is_councils(schedule, session)


def _load(step: Step, request: PageRequest, key: str) -> PaperDraft | None:
    session = parse_id(key)
    if key != str(session) or not is_council_session(request, session):
        return None
    if not request.user.may(OFFICE | LEADERS, session):
        return None
    meeting = request.site.sessions.meeting(session, FORM_TIMEOUT)
    topics = Topics(request.db, session, meeting)
    blank = PaperDraft(
        type=series.LETTER,
        title=say(f"title_{step}", session=full_name(meeting.session)),
        issuer=series.OFFICE,
        session=session,
        parent=(text(request.user.language, "office.way_questioning"), topics.path),
        may_edit=bool(request.user.roles_in(session) & RECORD_KEEPERS),
    )
    if topics.opening is None:
        return replace(blank, lacks="questioning_plan.no_date")
    return WRITERS[step](request.db, topics, request.today, blank)


def _lines(*lines: str) -> str:
    return "\n".join(filter(None, lines))


def _numbered(lines: Iterable[str]) -> str:
    """Return a numbered list. Bars are replaced, since they would turn lines into a table."""
    tidy = (one_line(line).replace("|", "/").rstrip(".;") for line in lines)
    return "\n".join(f"{number}. {line}." for number, line in enumerate(tidy, 1))


def _opens(topics: Topics) -> str:
    """Return the sentence that says when the session opens, or "" if it has no date."""
    return say("opens", session=topics.name, day=dated(topics.opening)) if topics.opening else ""


def _call(connection: Connection, topics: Topics, today: date, blank: PaperDraft) -> PaperDraft:
    form = standing_form(connection, get_plan(connection, topics.session).proposal_form, today)
    day = localtime(form.deadline).date() if form else last_day_to_propose(topics, today)
    bodies = [
        name
        for kind in ("committee", "group")
        for name in units_of_kind(connection, kind, today).values()
    ]
    return replace(
        blank,
        facts=_lines(say("call_to"), _opens(topics)),
        text=say("call_text", day=dated(day)),
        recipients=(*(bodies or [say("to_bodies")]), say("to_standing")),
    )


def _compilation(
    connection: Connection, topics: Topics, today: date, blank: PaperDraft
) -> PaperDraft:
    form = standing_form(connection, get_plan(connection, topics.session).proposal_form, today)
    proposals = list_proposals(connection, topics.session, form)
    listed = _numbered(f"{proposal.author}: {proposal.text}" for proposal in proposals)
    return replace(
        blank,
        type="report",
        facts=_lines(say("compile_head", session=topics.name), listed or say("no_proposals")),
        text=say("compile_text", petitions=_petitions(connection, topics, today)),
        recipients=(say("to_standing"),),
    )


def _petitions(connection: Connection, topics: Topics, today: date) -> str:
    """Return the sentence that names the fields with most voters' petitions in half a year."""
    last = min(today, topics.require_due(Step.COMPILE).day)
    query = (
        select(petitions.c.field, func.count())
        .where(COUNTED, petitions.c.field != "")
        .where(petitions.c.received.between(last - PETITION_PERIOD, last))
        .group_by(petitions.c.field)
        .order_by(func.count().desc(), petitions.c.field)
    )
    rows = connection.execute(query.limit(MOST_FIELDS)).all() if module_on("petitions") else []
    fields = "; ".join(f"{field} ({count})" for field, count in rows)
    return say("petition_fields", fields=fields) if fields else say("no_petitions")


def _request(connection: Connection, topics: Topics, today: date, blank: PaperDraft) -> PaperDraft:
    offices = tuple(dict.fromkeys(map(topics.office_of, topics.respondents)))
    due = topics.require_due(Step.REPORTS).day
    return replace(
        blank,
        facts=_lines(
            say("request_to", offices=", ".join(offices)),
            _opens(topics),
            say("request_topics"),
            _numbered(map(topics.describe, topics.groups)),
        ),
        text=say("request_text", day=dated(due if has_begun(topics.meeting) else max(due, today))),
        recipients=(*offices, say("to_standing")),
        lacks="" if topics.groups else "questioning_plan.no_topics",
    )


def _programme(
    connection: Connection, topics: Topics, today: date, blank: PaperDraft
) -> PaperDraft:
    offices = dict.fromkeys(map(topics.office_of, topics.respondents))
    venue = topics.meeting.session.venue
    lacks = "" if topics.items else "questioning_plan.no_item"
    return replace(
        blank,
        type="programme",
        issuer="standing",
        facts=_lines(
            say("programme_when"),
            *dict.fromkeys(_sittings(topics)),
            venue and say("programme_venue", venue=venue),
            say("programme_topics"),
            _numbered(map(topics.describe, topics.groups)),
        ),
        text=say("programme_text"),
        recipients=(say("to_delegates"), *offices),
        lacks=lacks if topics.groups else "questioning_plan.no_topics",
    )


def _sittings(topics: Topics) -> Iterator[str]:
    for item in topics.items:
        sitting = topics.meeting.sittings.get(item.sitting)
        if sitting and sitting.starts:
            hours = " - ".join(filter(None, (sitting.starts[11:16], sitting.ends[11:16])))
            day = dated(datetime.fromisoformat(sitting.starts).date())
            yield say("programme_sitting", when=", ".join(filter(None, (hours, day))))


WRITERS: dict[Step, Callable[[Connection, Topics, date, PaperDraft], PaperDraft]] = {
    Step.CALL: _call,
    Step.COMPILE: _compilation,
    Step.REPORTS: _request,
    Step.PROGRAMME: _programme,
}
LOADERS = {f"topics_{step}": partial(_load, step) for step in WRITERS}
