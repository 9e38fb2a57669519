"""Everybody whom a user may look up: delegates, post holders, staff and other accounts."""

import logging
from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date

from sqlalchemy import Connection, select
from sqlalchemy.exc import SQLAlchemyError

from hub.auth import accounts
from hub.meeting.sitting.names import sort_key
from hub.web.requests import PageRequest
from office.council.accounts.lookup import accounts_apart
from office.council.roster.contacts import Contact, load_contacts
from office.council.roster.queries import PostInUnit, delegates_on, has_delegates
from office.council.roster.rules import Delegate
from office.kit.database.records import fetch_all
from office.kit.rights.actors import post_is_held, suspended_on
from office.kit.rights.tables import post, unit
from office.kit.roles import ADMINISTRATOR

log = logging.getLogger(__name__)


@dataclass
class DirectoryEntry:
    person: str = ""
    name: str = ""
    title: str = ""
    is_delegate: bool = False
    is_suspended: bool = False
    delegate: Delegate | None = None  # a council without a roster has delegates all the same
    posts: list[PostInUnit] = field(default_factory=list)
    contact: Contact = field(default_factory=Contact)
    account: accounts.Account | None = None

    @property
    def search_text(self) -> str:
        login = self.account.login if self.account else ""
        bodies = (held.name for held in self.posts)
        return " ".join((self.name, self.person, login, *self.contact, *bodies))


def load_directory(request: PageRequest, day: date, *also: str) -> dict[str, DirectoryEntry]:
    """Return the people of a day, sorted by given name. `also` adds people whom the user may see.

    Only administrators see the contact details of non-delegates, and all accounts, among which are
    the guests of private meetings.
    """
    meeting = request.site.council_session()
    known = accounts_apart(meeting, accounts.list_accounts(request.site.auth))
    shown = {request.session.person, *also}
    if request.user.may(ADMINISTRATOR):
        shown.update(account.person for account in known)
    entries = defaultdict(DirectoryEntry, {key: DirectoryEntry() for key in sorted(shown)})
    for person in meeting.people.values():
        entries[person.id] = DirectoryEntry(
            name=person.name, title=person.title, is_delegate=person.mandate
        )
    try:
        _add_office_data(request.db, entries, day)
    except SQLAlchemyError:  # accounts must be manageable even then
        log.warning("the roster could not be read")
    for account in known:
        if entry := entries.get(account.person):
            entry.account = account
            entry.name = account.name
    for key, entry in entries.items():
        entry.person = key
        entry.name = entry.name or key
        if not (entry.is_delegate or key in shown):
            entry.contact = Contact()
    return dict(sorted(entries.items(), key=lambda pair: sort_key(pair[1].name)))


def _add_office_data(
    connection: Connection, entries: defaultdict[str, DirectoryEntry], day: date
) -> None:
    """Add the roster, posts and contact details. The roster overrides the session's delegates."""
    if has_delegates(connection):
        for entry in entries.values():
            entry.title = "" if entry.is_delegate else entry.title
            entry.is_delegate = False
    for person, delegate in delegates_on(connection, day).items():
        entries[person] = DirectoryEntry(
            name=delegate.name, title=delegate.title, is_delegate=True, delegate=delegate
        )
    for person in connection.scalars(suspended_on(day)):
        entries[person].is_suspended = True
    posts = select(post, unit.c.kind, unit.c.name).join(unit).where(post_is_held(day))
    groups_last = posts.order_by(unit.c.kind == "group", post.c.id)
    for held in fetch_all(connection, PostInUnit, groups_last):
        entries[held.person].posts.append(held)
    for person, contact in load_contacts(connection).items():
        if person in entries:
            entries[person].contact = contact
