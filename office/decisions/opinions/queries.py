"""Reads forms and answers."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

from msgspec import convert
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound
from office.council.roster.in_office import Mandates
from office.decisions.opinions.rules import Answer, Inquiry
from office.decisions.opinions.tables import answers, forms
from office.kit.formats import format_weekday

SENT = forms.c.sent_at.is_not(None) & forms.c.withdrawn_at.is_(None)


def inquiries(
    connection: Connection, today: date, *conditions: ColumnElement[bool], limit: int | None = 50
) -> list[Inquiry]:
    query = select(forms).where(*conditions).order_by(forms.c.id.desc()).limit(limit)
    found = [convert(row, Inquiry, from_attributes=True) for row in connection.execute(query)]
    mandates = Mandates(connection)
    return [_without_leavers(inquiry, mandates, today) for inquiry in found]


def _without_leavers(inquiry: Inquiry, mandates: Mandates, today: date) -> Inquiry:
    """Return a form whose roster has only those in office today, or on the day it closed."""
    ends = (inquiry.deadline, inquiry.submitted_at, inquiry.shared_at, inquiry.withdrawn_at)
    day = min(today, localtime(min(filter(None, ends))).date())
    gone = mandates.former([delegate.id for delegate in inquiry.roster], day)
    return replace(
        inquiry, roster=tuple(member for member in inquiry.roster if member.id not in gone)
    )


def inquiry_of(connection: Connection, id: int, today: date) -> Inquiry:
    for inquiry in inquiries(connection, today, forms.c.id == id):
        return inquiry
    raise NotFound


def answers_to(connection: Connection, inquiry: Inquiry) -> dict[str, Answer]:
    rows = connection.execute(select(answers).filter_by(form=inquiry.id))
    return {row.person: Answer(tuple(row.chosen), row.remark) for row in rows}


def count_answers(connection: Connection, listed: Sequence[Inquiry]) -> Counter[int]:
    """Return how many of each form's delegates have answered, by its id."""
    asked = {(inquiry.id, delegate.id) for inquiry in listed for delegate in inquiry.roster}
    ids = [inquiry.id for inquiry in listed]
    query = select(answers.c.form, answers.c.person).where(answers.c.form.in_(ids))
    return Counter(form for form, person in connection.execute(query) if (form, person) in asked)


def answered_by(connection: Connection, person: str) -> set[int]:
    return set(connection.scalars(select(answers.c.form).filter_by(person=person)))


def sent_to(connection: Connection, person: str, today: date) -> list[tuple[Inquiry, bool]]:
    answered = answered_by(connection, person)
    received = (
        inquiry for inquiry in inquiries(connection, today, SENT) if inquiry.delegate(person)
    )
    return [(inquiry, inquiry.id in answered) for inquiry in received]


def format_deadline(language: str, at: int) -> str:
    then = localtime(at)
    day = format_weekday(language, then.date(), 0)
    return text(language, "opinions.hour_of_day", hour=f"{then:%H:%M}", day=day)
