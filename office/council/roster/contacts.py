"""People's e-mail addresses and phone numbers, and who may change them."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.auth import accounts
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import JOBS
from hub.web.requests import PageRequest
from office.council.roster.tables import phones
from office.kit.changes import Change
from office.kit.notices.mail import get_mailbox
from office.kit.notices.tables import mailbox
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import BODY_KINDS, post, unit


class Contact(NamedTuple):
    email: str = ""
    phone: str = ""


def load_contacts(connection: Connection) -> dict[str, Contact]:
    """Return contact details by person. The address is the one to which all their mail goes."""
    emails = {row.person: row.address for row in connection.execute(select(mailbox))}
    numbers = {row.person: row.phone for row in connection.execute(select(phones))}
    return {key: Contact(emails.get(key, ""), numbers.get(key, "")) for key in emails | numbers}


def protected_people(request: PageRequest, people: Collection[str]) -> set[str]:
    """Return those among `people` whose mail only they or an administrator may redirect.

    They are staff, or work by password for a body whose posts a clerk cannot give. A clerk can
    list anybody as a delegate, so being one makes no difference.
    """
    if Role.ADMINISTRATOR in request.user.roles:
        return set()
    query = select(post.c.person).join(unit).where(unit.c.kind.not_in(BODY_KINDS))
    officials = set(request.db.scalars(query.where(post_in_force(request.today))))
    protected = set()
    for account in accounts.list_accounts(request.site.auth):
        if account.person not in people or account.person == request.session.person:
            continue
        is_staff = account.standing or request.site.roles_of(account.person) & JOBS
        if is_staff or (account.has_password and account.person in officials):
            protected.add(account.person)
    return protected


def save_contacts(tx: Change, contacts: Mapping[str, Contact], language: str) -> None:
    stored = load_contacts(tx.connection)
    for person, contact in contacts.items():
        before = stored.get(person, Contact())
        if contact.email != before.email:
            keep_address(tx, person, contact.email, language)
        if contact.phone != before.phone:
            tx.update_or_insert(phones, {"person": person}, phone=contact.phone)


def keep_address(tx: Change, person: str, address: str, language: str) -> None:
    """Store a person's e-mail address. `language` is used only for a new mailbox."""
    if box := get_mailbox(tx.connection, person):
        tx.update(mailbox, box.id, address=address)
    else:
        tx.insert(mailbox, person=person, address=address, language=language, muted="")
