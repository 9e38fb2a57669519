"""When the lead of a case is reminded of its deadline."""

from datetime import date

from sqlalchemy import case, select

from office.casework.assignments.kinds import Reminders
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.mail import link_note
from office.casework.feedback.notifications import DueCase, facts_of
from office.casework.feedback.rules import Channel, State, Step
from office.casework.feedback.store import PATH, WORK
from office.casework.feedback.tables import cases, reminded, reminder_mails, steps

STEPS = (-2, 0, 1, 7)  # days after the deadline
_ASSIGNING = (Step.ROUTED, Step.PASSED_ON, Step.NAMED)
_LAST_STEP_GAVE_DEADLINE = cases.c.last_step.in_(
    (*_ASSIGNING, Step.EXTENDED, Step.RESUMED, Step.REOPENED)
)
_ASSIGNERS = select(steps.c.actor).where(
    steps.c.feedback == cases.c.id, steps.c.step.in_(_ASSIGNING)
)


def _notice(case: DueCase, today: date) -> str:
    return "feedback.notice_late" if case.due < today else "feedback.notice_soon"


REMINDERS = Reminders(
    # The clock stops only in other states. An imported case may have been open for years.
    items=select(
        *cases.c["id", "code", "title", "body", "unit", "person", "due"],
        case((_LAST_STEP_GAVE_DEADLINE, cases.c.moved_on), else_=cases.c.received_on).label(
            "told_on"
        ),
        cases.c.id.label("subject"),
        _ASSIGNERS.order_by(steps.c.id.desc()).limit(1).scalar_subquery().label("assigner"),
    ).where(cases.c.state == State.HANDLING, cases.c.channel != Channel.IMPORT),
    marks=reminded.c.feedback,
    steps=lambda _: {None: STEPS},
    notice=lambda row, today: _notice(DueCase.from_mapping(row), today),
    facts=lambda rows: facts_of(DueCase.from_mapping(rows[0])),
    path=WORK,
    assigner_path=PATH,
    links=LINKS,
    mails=reminder_mails,
    link_note=link_note,
)
