"""Which passages a user may find. Guests and outside bodies find the public ones on the portal."""

from sqlalchemy import ColumnElement, Text, cast, exists, false, func, select

from hub.web.requests import PageRequest
from office.decisions.library.indexing import LISTED
from office.decisions.library.permissions import READ
from office.decisions.library.tables import passages
from office.decisions.record.resolutions.tables import resolutions, texts
from office.sessions.documents.access import MEMBERS
from office.sessions.documents.tables import documents, recipients, versions


def may_search(request: PageRequest) -> bool:
    return request.user.may(READ.allowed | MEMBERS)


def findable_passages(request: PageRequest) -> ColumnElement[bool]:
    """Return the condition on `passages` for those that the user may find."""
    if request.user.may(READ.allowed):
        return LISTED
    if not may_search(request):
        return false()
    return LISTED & ~_addressed_to_others(request.session.person)


def _addressed_to_others(person: str) -> ColumnElement[bool]:
    """Match the passages of resolutions whose document was sent only to other people.

    A signed resolution goes to those who had its draft, so the library must not give it away.
    """
    addressed = exists().where(
        recipients.c.document == documents.c.id, recipients.c.person == person
    )
    return passages.c.act.in_(
        select(cast(resolutions.c.id, Text))
        .join_from(resolutions, texts)
        .outerjoin(versions, versions.c.id == texts.c.version)
        .join(
            documents, documents.c.id == func.coalesce(resolutions.c.document, versions.c.document)
        )
        .where(~documents.c.to_all, ~addressed)
    )
