"""Registers the page on which a clerk reissues a code."""

from typing import NamedTuple

from sqlalchemy import select

from hub.auth import accounts
from hub.web.requests import PageRequest
from office.casework.feedback.tables import reporters
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.subjects import Subject
from office.public.delegate_messages.access import CLERKS
from office.public.lost_codes import views
from office.public.lost_codes.other_submissions import others_of
from office.public.submissions import targets
from office.text.privacy.tables import reissues

PATH = "/office/lost-codes"


class Reissue(NamedTuple):
    at: int
    clerk: str
    identity_check: str


def reissues_of(request: PageRequest, subject: str) -> list[Reissue] | None:
    """Return the replacements of lost codes for `subject`, oldest first, or None.

    The subject is a key such as `submission:12`. A `case:` has those of all its reporters.
    """
    parsed = Subject.parse(subject)
    wanted = [subject]
    if parsed.kind == "case":
        ids = request.db.scalars(select(reporters.c.id).filter_by(feedback=parsed.id))
        wanted = [targets.name_of(targets.REPORTER, reporter) for reporter in ids]
    query = select(reissues).where(reissues.c.subject.in_(wanted)).order_by(reissues.c.id)
    rows = request.db.execute(query).all()
    if not rows:
        return None
    names = accounts.names(request.site.auth)
    return [Reissue(row.at, names.get(row.person, row.person), row.identity_check) for row in rows]


SLICE = Slice(
    pages=[Page(PATH, CLERKS, views.page, views.page)],
    entries=[Entry(Area.VOTERS, "lost_codes.title", PATH, parent="/office/inbox", action=True)],
    hooks=[
        SECTIONS.implement(
            [
                Section(Slot.ERASURE, "lost_codes/parts.html", "others", others_of),
                *(
                    Section(slot, "lost_codes/parts.html", "reissued", reissues_of)
                    for slot in (Slot.SUBMISSION, Slot.LETTER, Slot.CASE)
                ),
            ]
        )
    ],
    manual="citizen-inbox",
)
