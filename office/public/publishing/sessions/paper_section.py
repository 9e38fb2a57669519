"""Offers to publish a session on the pages of its issued minutes and resolutions."""

from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.decisions.record.resolutions.submission import is_filing
from office.kit.formats import parse_id
from office.kit.subjects import Subject
from office.public.publishing.checklist import checklist
from office.public.publishing.sessions.jobs import page_of
from office.sessions.session.access import get_session


def load(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Return the publishing step for the page of a session's minutes or resolution, or None.

    `subject` is the key of what the paper is about, such as `minutes:12`.
    """
    kind, key = Subject.parse(subject)
    session = key.partition(":")[0]
    if kind not in ("minutes", "resolution") or request.path.get("session") != session:
        return None
    if not may_see(request.site, request.user, page_of(session)):
        return None
    filing = is_filing(request.db, parse_id(session))
    return {"step": next(checklist(request, get_session(request))), "filing": filing}
