"""Reads forms and answers."""

from msgspec import convert
from sqlalchemy import ColumnElement, Connection, select

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import UserError
from office.kit.formats import format_weekday
from office.opinions.rules import Answer, Inquiry
from office.opinions.tables import answers, forms

SENT = forms.c.sent_at.is_not(None) & forms.c.withdrawn_at.is_(None)
PAGE = 50


def inquiries(connection: Connection, *conditions: ColumnElement[bool]) -> list[Inquiry]:
    """Return a page of forms, the newest first."""
    query = select(forms).where(*conditions).order_by(forms.c.id.desc()).limit(PAGE)
    return [convert(row, Inquiry, from_attributes=True) for row in connection.execute(query)]


def inquiry_of(connection: Connection, id: int) -> Inquiry:
    for inquiry in inquiries(connection, forms.c.id == id):
        return inquiry
    raise UserError("doors.no_page")


def answers_to(connection: Connection, inquiry: Inquiry) -> dict[str, Answer]:
    rows = connection.execute(select(answers).filter_by(form=inquiry.id))
    return {row.person: Answer(tuple(row.chosen), row.remark) for row in rows}


def answered_by(connection: Connection, person: str) -> set[int]:
    return set(connection.scalars(select(answers.c.form).filter_by(person=person)))


def sent_to(connection: Connection, person: str) -> list[tuple[Inquiry, bool]]:
    """Return a delegate's latest forms, each with whether they have answered it."""
    answered = answered_by(connection, person)
    own = (inquiry for inquiry in inquiries(connection, SENT) if inquiry.delegate(person))
    return [(inquiry, inquiry.id in answered) for inquiry in own]


def deadline_told(language: str, at: int) -> str:
    then = localtime(at)
    day = format_weekday(language, then.date(), 0)
    return text(language, "opinions.hour_of_day", hour=f"{then:%H:%M}", day=day)
