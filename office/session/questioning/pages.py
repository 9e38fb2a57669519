"""The pages of questioning: preparing it, following it up, and its report on paper."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from db.engine import write
from hub.auth.audit import Act, note
from hub.meeting.base import Refused
from hub.meeting.kinds import ItemKind, ItemStage, VoteStage
from hub.meeting.questioning.question_groups import AdoptGroups
from hub.meeting.questioning.question_report import report
from hub.meeting.questioning.written_answers import SETTLED, ReceiveAnswer
from hub.meeting.rules.day_count import day_of
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.question_state import GroupStage, InWriting, QuestionStage
from office.kit.rendering import show
from office.session.paper.pages import send_pdf
from office.session.paper.sheets import Asked
from office.session.questioning.paper import FIGURES, KEY, form_day, name_of, paper, result, who
from office.session.questioning.rules import wished
from office.session.visiting import Held, do, held
from office.tasks.giving.given import given_for_promises

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.state.meeting import Meeting
    from hub.web.asking import Ask
    from office.session.paper.blocks import Sheet

FIELDS = 60


def front(ask: Ask) -> Response:
    """Show who can be questioned on what, every question, and every promise."""
    return _front(ask, held(ask))


def change(ask: Ask) -> Response:
    """Ask for what one of the page's forms says."""
    found = held(ask)
    act = ask.path["act"]
    try:
        do(ask, found, wished(act, ask.form, ask.ticked))
    except Refused as refusal:
        if refusal.reason == "doors.no_page":
            raise
        return _front(ask, found, refusal, act)
    return ask.go(f"{found.path}/questioning?saved#{act}")


def one(ask: Ask) -> Response:
    """Show the report to be printed."""
    found = held(ask)
    made = _made(ask, found)
    place = f"{found.path}/questioning"
    return show(
        ask, "paper/sheet.html", held=found, page="questioning", sheet=made, query="",
        at_once="print" in ask.query, place=f"{place}/report", overview=place,
    )  # fmt: skip


def pdf(ask: Ask) -> Response:
    """Hand out the report as a PDF."""
    return send_pdf(ask, _made(ask, held(ask)))


def _asked(ask: Ask, found: Held) -> Asked:
    digest = ask.site.sessions.head(found.number)
    now = ask.site.sessions.hour(found.number)
    return Asked(meeting=found.meeting, language=ask.here.language, now=now, digest=digest)


def _made(ask: Ask, found: Held) -> Sheet:
    """Return the report; that it left the house is written down."""
    made = paper(_asked(ask, found))
    with write(ask.site.doors.engine) as connection:
        subject = f"session-{found.number}"
        note(connection, Act.EXPORTED, ask.by, subject, ask.now, sheet=KEY)
    return made


def _front(ask: Ask, found: Held, refusal: Refused | None = None, refused: str = "") -> Response:
    meeting, asked = found.meeting, _asked(ask, found)
    people = sorted(told_apart(meeting).values(), key=lambda person: sort_key(person.name))
    return show(
        ask,
        "questioning/front.html",
        400 if refusal else 200,
        held=found,
        page="questioning",
        refusal=refusal,
        refused=refused,
        saved="saved" in ask.query,
        form=ask.form,
        report=report(meeting, day_of(asked.now)),
        given=given_for_promises(ask, found.number),
        figures=FIGURES,
        people=[(person.id, person.name) for person in people],
        delegates=[(person.id, person.name) for person in people if person.mandate],
        name=lambda person: name_of(asked, person),
        who=lambda person: who(asked, person),
        result=lambda line: result(asked, line),
        today=day_of(asked.now).isoformat(),
        **_choices(meeting),
        **_rights(found),
    )


def _choices(meeting: Meeting) -> dict[str, object]:
    """Return what the fields of the forms offer."""
    items = (meeting.items[key] for key in meeting.agenda)
    kept = [one for one in meeting.questioning.groups.values() if one.stage != GroupStage.DROPPED]
    votes = (one for one in meeting.votes.values() if one.stage is VoteStage.DECLARED)
    return {
        "holders": list(meeting.questioning.office_holders.values()),
        "groups": kept,
        "proposed": [one for one in kept if one.stage is GroupStage.PROPOSED],
        "items": [
            (one.id, one.title)
            for one in items
            if one.kind is ItemKind.QUESTIONING and one.stage is not ItemStage.DROPPED
        ],
        "votes": [(one.id, one.title) for one in votes if one.result and one.result.passed],
        "form_day": partial(form_day, meeting),
        "hour": meeting.hours.of,
        "reasons": tuple(InWriting),
        "settled": SETTLED,
        "submitted": QuestionStage.SUBMITTED,
        "owed": QuestionStage.IN_WRITING,
    }


def _rights(found: Held) -> dict[str, bool]:
    return {
        "may_adopt": bool(AdoptGroups.allowed & found.roles),
        "may_receive": bool(ReceiveAnswer.allowed & found.roles),
    }
