"""Tells the clerk who decides on an erasure what else its sender has sent."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.citizen_inbox import queries
from office.citizen_inbox.matters import sender_of
from office.citizen_inbox.tables import items
from office.citizen_inbox.trail import follow_case
from office.feedback import store as cases
from office.feedback.identity import Contact
from office.feedback.tables import reporters
from office.lost_codes import search
from office.submissions import subjects

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.requests import PageRequest
    from office.lost_codes.search import Match
    from office.submissions.subjects import Subject


def others_of(request: PageRequest, name: str) -> list[Match] | None:
    """Return the sender's other submissions, or None.

    A denunciation is never listed and gets no list, since either would point at its sender.
    """
    settings = request.site.auth.settings
    with request.site.office.connect() as connection:
        subject = subjects.load(connection, name)
        if subject is None or _may_be_protected(connection, subject):
            return None
        sender = sender_of(connection, settings, subject.kind, subject.id).own
        wanted = Contact(name=sender.name, phone=sender.phone, email=sender.email)
        matches = search.by_sender(connection, settings, wanted) if wanted != Contact() else []
        same = {name, *_submitted_as(connection, subject)}
    return [it for it in matches if it.subject.name not in same and not it.protected_writer] or None


def _may_be_protected(connection: Connection, subject: Subject) -> bool:
    if subject.kind == subjects.SUBMISSION:
        return queries.is_protected(connection, subject.id)
    case = cases.read(connection, subject.id, reporters)["feedback"]
    return bool(follow_case(connection, case).letters)


def _submitted_as(connection: Connection, subject: Subject) -> list[str]:
    """Return the submissions from which a report was made.

    Erasing a report's first reporter also erases the submission that it was made from.
    """
    if subject.kind == subjects.SUBMISSION:
        return []
    row = cases.read(connection, subject.id, reporters)
    made = queries.ITEMS.where(items.c.feedback == row["feedback"])
    found = connection.execute(made).all() if row["decides"] else []
    return [subjects.name_of(subjects.SUBMISSION, item.id) for item in found]
