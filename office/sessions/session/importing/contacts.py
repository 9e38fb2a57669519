"""What an imported list changes in the delegates' contact details."""

import logging
from typing import NamedTuple

from sqlalchemy.exc import SQLAlchemyError

from hub.web.requests import PageRequest
from office.council.roster.contacts import Contact, load_contacts, protected_people, save_contacts
from office.kit.changes import Change
from office.sessions.session.importing.state import ImportState
from office.sessions.session.matching.rules import MatchResult

log = logging.getLogger(__name__)


class ContactChange(NamedTuple):
    """A delegate's contact details before and after. It is saved only if `allowed`."""

    person: str
    name: str
    before: Contact
    after: Contact
    allowed: bool


def contact_changes(
    request: PageRequest, work: ImportState, match: MatchResult
) -> list[ContactChange]:
    """Return the changes to the stored contact details. An empty cell keeps the stored value.

    A change that this user may not make is returned with `allowed` false. Return none if the
    office's database fails.
    """
    # A plan lists its delegates first, in the file's order.
    pairs = zip(match.plan.people, work.placed.reading.plan.delegates, strict=False)
    rows = {person.id: row for person, row in pairs if row.email or row.phone}
    if not rows:
        return []
    try:
        stored = load_contacts(request.db)
    except SQLAlchemyError:  # a session can be made even then
        log.warning("contact details could not be read")
        return []
    protected = protected_people(request, rows)
    changes = []
    for person, row in rows.items():
        before = stored.get(person, Contact())
        after = Contact(row.email or before.email, row.phone or before.phone)
        if person in protected:
            changes.append(ContactChange(person, row.name, Contact(), after, allowed=False))
        elif after != before:
            changes.append(ContactChange(person, row.name, before, after, allowed=True))
    return changes


def save_contact_changes(tx: Change, request: PageRequest, changes: list[ContactChange]) -> None:
    contacts = {change.person: change.after for change in changes if change.allowed}
    save_contacts(tx, contacts, request.site.auth.settings.language)
