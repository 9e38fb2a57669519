"""The papers that go out before a meeting: a hearing's plan, and the notices of surveys."""

from collections.abc import Iterator
from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.meeting.sitting.outline import Outline
from hub.meeting.state.host_state import Host, MeetingPurpose
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS
from office.council.deadlines.calculator import load_deadlines
from office.kit.database.records import fetch_all, fetch_first
from office.kit.formats import parse_id
from office.oversight.proceedings.papers import open_items
from office.oversight.proceedings.tables import Survey, surveys
from office.papers.outgoing.issuers import issuer_of
from office.papers.outgoing.operations import State
from office.papers.paperwork.drafts import PaperDraft, say
from office.papers.paperwork.store import last_editions
from office.sessions.meetings.operations import SITTING, draft_of, host_of
from office.sessions.meetings.permissions import may_manage
from office.sessions.meetings.rules import GUEST_ROLES, names_body
from office.text.official.texts import dated

PLAN, SURVEY = "hearing-plan", "survey"  # the kinds of their subjects
PURPOSES = (MeetingPurpose.APPRAISAL, MeetingPurpose.HEARING)


class DuePaper(NamedTuple):
    """A paper that is due before a meeting: a hearing's plan, or the notice of a `survey`."""

    subject: str
    due: date
    survey: Survey | None = None


def plan_subject(session: int) -> str:
    return f"{PLAN}:{session}"


def survey_subject(survey: int) -> str:
    return f"{SURVEY}:{survey}"


def is_prepared(host: Host | None) -> bool:
    """Return whether a meeting can have a plan or surveys: a body's appraisal or hearing."""
    return bool(host and host.bodies and host.purpose in PURPOSES)


def due_papers(connection: Connection, session: int, outline: Outline) -> Iterator[DuePaper]:
    deadlines = load_deadlines(connection)
    if outline.host and outline.host.purpose is MeetingPurpose.HEARING:
        held_on = date.fromisoformat(outline.session.starts[:10])
        yield DuePaper(plan_subject(session), deadlines.before("hearing_plan", held_on).day)
    query = select(surveys).filter_by(session=session).order_by(surveys.c.day, surveys.c.id)
    for survey in fetch_all(connection, Survey, query):
        due = deadlines.before("survey_notice", survey.day).day
        yield DuePaper(survey_subject(survey.id), due, survey)


def load_plan(request: PageRequest, key: str) -> PaperDraft | None:
    """Draft the plan of the hearing numbered `key`, or return None if the user may not read it."""
    session = parse_id(key)
    subject = plan_subject(session)
    meeting = _readable_meeting(request, session, subject) if key == str(session) else None
    if meeting is None or host_of(meeting).purpose is not MeetingPurpose.HEARING:
        return None
    host = host_of(meeting)
    matters = [item.title for item in open_items(request.db, session, meeting).values()]
    respondents, others = _guests(meeting)
    starts = datetime.fromisoformat(meeting.sittings[SITTING].starts)
    facts = say(
        "proceedings.plan_facts",
        body=host.name,
        hour=say("record.hour", hour=f"{starts:%H}", minute=f"{starts:%M}"),
        day=dated(starts.date()),
        venue=meeting.session.venue or say("proceedings.plan_no_venue"),
        chair=meeting.people[draft_of(meeting).chair].name,
        matters="\n".join(f"{number}. {title}" for number, title in enumerate(matters, 1)),
    )
    members = [say("proceedings.text_to_members", body=body.name) for body in host.bodies]
    return PaperDraft(
        type="plan",
        title=say("proceedings.plan_title", day=dated(starts.date())),
        issuer=issuer_of(host.bodies[0], "").key,
        facts=facts,
        text=say(
            "proceedings.plan_text",
            respondents=_bullet_list(respondents),
            participants=_bullet_list([*members, *others]),
        ),
        recipients=(*respondents, *others, *members),
        session=session,
        parent=(meeting.session.name, f"/office/meetings/{session}"),
        may_edit=may_manage(request, session),
        lacks="" if matters and respondents else "proceedings.plan_lacks",
    )


def load_notice(request: PageRequest, key: str) -> PaperDraft | None:
    """Draft the notice of the survey with id `key`, or return None if the user may not read it."""
    survey = fetch_first(request.db, Survey, select(surveys).filter_by(id=parse_id(key)))
    if survey is None or key != str(survey.id):
        return None
    meeting = _readable_meeting(request, survey.session, survey_subject(survey.id))
    if meeting is None:
        return None
    host = host_of(meeting)
    hosts = survey.hosts.splitlines()
    hearing = host.purpose is MeetingPurpose.HEARING
    facts = say(
        "proceedings.notice_facts",
        purpose=say(
            "proceedings.notice_for_hearing" if hearing else "proceedings.notice_for_appraisal"
        ),
        body=host.name,
        topic=survey.topic.rstrip("."),
        day=dated(survey.day),
        hosts=_bullet_list(hosts),
        members=_bullet_list(survey.members.splitlines()),
    )
    return PaperDraft(
        type="notice",
        title=say("proceedings.notice_title", day=dated(survey.day)),
        issuer=issuer_of(host.bodies[0], "").key,
        facts=facts,
        text=say("proceedings.notice_text"),
        recipients=(*hosts, say("proceedings.notice_to_members")),
        session=survey.session,
        parent=(meeting.session.name, f"/office/meetings/{survey.session}"),
        may_edit=may_manage(request, survey.session),
    )


def _readable_meeting(request: PageRequest, session: int, subject: str) -> Meeting | None:
    """Return the meeting if the user may read its paper `subject`, or else None.

    Its managers always may. Those who only take part may once the paper is issued.
    """
    outline = request.site.sessions.schedule().outlines.get(session)
    if not (outline and outline.host and outline.host.bodies and request.user.knows_of(session)):
        return None
    if not may_manage(request, session):
        edition = last_editions(request.db, [subject]).get(subject)
        is_issued = edition is not None and edition.state == State.ISSUED
        if not (is_issued and request.user.roles_in(session)):
            return None
    return request.site.sessions.meeting(session, OPEN_SECONDS)


def _guests(meeting: Meeting) -> tuple[list[str], list[str]]:
    """Split a hearing's guests into those who must explain and the others.

    Guests who are invited to every meeting need not explain, unless there is nobody else.
    """
    usual = host_of(meeting).invited
    respondents: list[str] = []
    others: list[str] = []
    for person in meeting.people.values():
        if GUEST_ROLES & set(person.roles) and not person.represents:
            is_usual = any(names_body(person.title, body) for body in usual)
            name = ", ".join(filter(None, (person.name, person.title)))
            (others if is_usual else respondents).append(name)
    return (respondents, others) if respondents else (others, [])


def _bullet_list(lines: list[str]) -> str:
    return "\n".join(f"- {line}" for line in lines)
