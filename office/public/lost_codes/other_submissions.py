"""Tells the clerk who decides on an erasure what else its sender has sent."""

from sqlalchemy import Connection

from hub.web.requests import PageRequest
from office.casework.feedback import store as cases
from office.casework.feedback.identity import Contact
from office.kit.database.records import fetch_all
from office.public.citizen_inbox import queries
from office.public.citizen_inbox.matters import sender_of
from office.public.citizen_inbox.tables import ReceivedItem, items
from office.public.citizen_inbox.trail import follow_case
from office.public.lost_codes import search
from office.public.lost_codes.search import Match
from office.public.submissions import targets
from office.public.submissions.targets import RequestTarget


def others_of(request: PageRequest, name: str) -> list[Match] | None:
    """Return the sender's other submissions, or None.

    A denunciation is never listed and gets no list, since either would point at its sender.
    """
    settings = request.site.auth.settings
    target = targets.load(request.db, name)
    if target is None or _may_be_protected(request.db, target):
        return None
    sender = sender_of(request.db, settings, target.kind, target.id).own
    wanted = Contact(name=sender.name, phone=sender.phone, email=sender.email)
    matches = search.by_sender(request.db, settings, wanted) if wanted != Contact() else []
    same = {name, *_submitted_as(request.db, target)}
    others = (match for match in matches if match.target.name not in same)
    return [match for match in others if not match.protected_writer] or None


def _may_be_protected(connection: Connection, target: RequestTarget) -> bool:
    """Return whether a target is protected, or is a report that has become a letter."""
    if target.kind == targets.SUBMISSION:
        return queries.is_protected(connection, target.id)
    case = cases.get_reporter(connection, target.id).feedback
    return bool(follow_case(connection, case).letters)


def _submitted_as(connection: Connection, target: RequestTarget) -> list[str]:
    """Return the submissions from which a report was made.

    Erasing a report's first reporter also erases the submission that it was made from.
    """
    if target.kind == targets.SUBMISSION:
        return []
    reporter = cases.get_reporter(connection, target.id)
    made = queries.ITEMS.where(items.c.feedback == reporter.feedback)
    found = fetch_all(connection, ReceivedItem, made) if reporter.decides else []
    return [targets.name_of(targets.SUBMISSION, item.id) for item in found]
