"""Fills in the two opinion forms. The clerk then checks and sends each on its own page.

The first asks them to propose topics for a session's questioning of office holders, and the second
to choose among those.
"""

from datetime import date, datetime, time, timedelta

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.decisions.opinions.forms import MOST_OPTIONS
from office.decisions.opinions.tables import forms
from office.kit.changes import Change
from office.oversight.questioning_plan.rules import Step
from office.oversight.questioning_plan.store import get_plan, save_plan, standing_form
from office.oversight.questioning_plan.topics import Topics, say

SHORTEST = timedelta(days=2)  # that delegates get for an answer
USUAL_CHOICE = 2
CLOSING_HOUR = time(17)


def last_day_to_propose(topics: Topics, today: date) -> date:
    """Return the deadline for proposing topics, which is at least two days from today."""
    return max(topics.day_before(Step.COMPILE), today + SHORTEST)


def create_proposal_form(tx: Change, topics: Topics) -> int:
    """Return the id of the form that asks for topics, and draft one if there is none."""
    stored = get_plan(tx.connection, topics.session).proposal_form
    if form := standing_form(tx.connection, stored, localtime(tx.now).date()):
        return form.id
    id: int = tx.insert(
        forms,
        question=say("proposal_question", session=topics.name),
        about=say("proposal_about"),
        options=[],
        most=1,
        proposed=0,
        deadline=_evening_of(last_day_to_propose(topics, localtime(tx.now).date())),
    )
    save_plan(tx, topics.session, proposal_form=id)
    return id


def create_choice_form(tx: Change, topics: Topics) -> int:
    """Return the id of the form that chooses among topics, and draft one if there is none."""
    stored = get_plan(tx.connection, topics.session).choice_form
    if form := standing_form(tx.connection, stored, localtime(tx.now).date()):
        return form.id
    options = list(dict.fromkeys(map(topics.describe, topics.groups)))
    if not 2 <= len(options) <= MOST_OPTIONS:
        raise UserError("opinions.options_count", most=MOST_OPTIONS)
    count = min(USUAL_CHOICE, len(options) - 1)
    today = localtime(tx.now).date()
    id: int = tx.insert(
        forms,
        question=say("choice_question", session=topics.name),
        about=say("choice_about"),
        options=options,
        most=count,
        proposed=count,
        deadline=_evening_of(max(topics.require_due(Step.CHOOSE).day, today + SHORTEST)),
    )
    save_plan(tx, topics.session, choice_form=id)
    return id


def _evening_of(day: date) -> int:
    """Return the closing hour of a day, in microseconds since the epoch."""
    return int(datetime.combine(day, CLOSING_HOUR, HALL_ZONE).timestamp()) * SECOND
