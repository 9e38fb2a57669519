"""Part and rejoin two people. The journal is never touched."""

from datetime import date

from sqlalchemy import select

from hub.auth import accounts
from hub.auth.withdrawal import withdraw_credentials
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.administration.parting import mandates
from office.administration.parting.ballots import doubtful_ballots
from office.council.accounts.management import copy_closed
from office.council.roster.accounts import change_roster, known_names
from office.council.roster.contacts import Contact, load_contacts, save_contacts
from office.council.roster.partings import Parting, list_partings
from office.council.roster.queries import delegates_on
from office.council.roster.rules import next_id
from office.council.roster.tables import partings, phones
from office.kit.changes import Change, revisions
from office.kit.holdings import handover
from office.kit.holdings.departure import departure_of
from office.kit.notices.tables import mailbox, notice
from office.kit.zalo import consent
from office.public.delegate_messages.tables import messages, steps
from office.public.publishing.sessions.public import delegate_key
from office.sessions.documents.access import Reader
from office.sessions.documents.notes.notebook import Notebook


def part(request: PageRequest, person: str, day: date) -> None:
    """Make whoever had a person's id from a day on somebody else, with a new id."""
    auth = request.site.auth
    names = accounts.names(auth)
    has_ballots = any(doubtful_ballots(request.site, person, day, request.now))

    def work(tx: Change) -> int:
        if person not in delegates_on(tx.connection, day):
            raise UserError("parting.not_serving")
        # First, so that a failure below leaves nobody signed in as two people.
        withdraw_credentials(auth, person, request.acting_user, request.now)
        handover.end_access(tx, departure_of(tx.connection, request, person, closing=True))
        later = next_id(known_names(tx.connection, names), person)
        mandates.split(tx, person, later, day)
        values = {"earlier": person, "later": later, "day": day, "at": tx.now, "change": tx.id}
        id = int(tx.insert(partings, **values, needs_review=has_ballots, rejoined=False))
        _notebook(request, person).lock(tx.connection, _placeholder_owner(id))
        _withhold_messages(tx, person, day, _placeholder_owner(id))
        save_contacts(tx, {person: Contact()}, auth.settings.language)
        _withhold_notices(tx, person, day, _placeholder_owner(id))
        consent.stop(tx.connection, [consent.person_recipient(person)])
        return id

    change_roster(request, work)
    handover.sign_out_devices(request, person)


def rejoin(request: PageRequest, parting: Parting) -> None:
    """Take a parting back. Cards and PINs stay ended."""
    auth, earlier, later = request.site.auth, parting.earlier, parting.later

    def work(tx: Change) -> bool:
        in_force = [
            other for other in list_partings(tx.connection, earlier, later) if not other.rejoined
        ]
        if parting.id not in (other.id for other in in_force):
            raise UserError("changed_meanwhile")
        if in_force[-1].id != parting.id:
            raise UserError("parting.later_first")
        mandates.merge(tx, earlier, later)
        for person in (earlier, later):
            withdraw_credentials(auth, person, request.acting_user, request.now)
        handover.end_access(tx, departure_of(tx.connection, request, later, closing=True))
        tx.update(partings, parting.id, rejoined=True)
        notebook = _notebook(request, earlier)
        notebook.unlock(tx.connection, _placeholder_owner(parting.id))
        notebook.take_over(tx.connection, _notebook(request, later))
        held = messages.c.delegate.in_((_placeholder_owner(parting.id), delegate_key(later)))
        for id in tx.connection.scalars(select(messages.c.id).where(held)).all():
            tx.update(messages, id, delegate=delegate_key(earlier))
        withheld = notice.c.person.in_((_placeholder_owner(parting.id), later))
        tx.connection.execute(notice.update().where(withheld).values(person=earlier))
        save_contacts(tx, {earlier: _contact(tx, parting)}, auth.settings.language)
        return True

    change_roster(request, work)
    handover.sign_out_devices(request, later)
    if accounts.find(auth, earlier).closed and not accounts.find(auth, later).closed:
        accounts.set_closed(auth, earlier, False, request.acting_user, request.now)
    accounts.set_closed(auth, later, True, request.acting_user, request.now)
    copy_closed(request)


def _placeholder_owner(parting: int) -> str:
    """Return the owner key for notes, messages and notices that neither person may open.

    No person's key looks like it.
    """
    return f"parted-{parting}-"


def _notebook(request: PageRequest, person: str) -> Notebook:
    return Notebook(request.site.auth.key, Reader(person=person, roles=frozenset()))


def _withhold_messages(tx: Change, person: str, day: date, owner: str) -> None:
    """Move to `owner` the voters' messages to a person that arrived or were handled since a day.

    Neither of the two people can then read them. The Office gets those that are unanswered, as when
    a delegate leaves.
    """
    query = select(messages.c.id, steps.c.at).join(steps, steps.c.message == messages.c.id)
    rows = tx.connection.execute(query.where(messages.c.delegate == delegate_key(person)))
    for id in sorted({id for id, at in rows if localtime(at).date() >= day}):
        tx.update(messages, id, delegate=owner)


def _withhold_notices(tx: Change, person: str, day: date, owner: str) -> None:
    """Move to `owner` a person's notices since a day, so that none goes to the next address."""
    rows = tx.connection.execute(select(notice.c.id, notice.c.at).filter_by(person=person))
    ids = [id for id, at in rows if localtime(at).date() >= day]
    tx.connection.execute(notice.update().where(notice.c.id.in_(ids)).values(person=owner))


def _contact(tx: Change, parting: Parting) -> Contact:
    """Return the details that were entered since a parting, or else those that it removed."""
    removed = {
        revision.table: revision.before or {}
        for revision in revisions(tx.connection, parting.change)
    }
    old = Contact(
        str(removed.get(mailbox.name, {}).get("address", "")),
        str(removed.get(phones.name, {}).get("phone", "")),
    )
    stored = load_contacts(tx.connection)
    found = [stored.get(parting.later, Contact()), stored.get(parting.earlier, Contact()), old]
    return Contact(*(next(filter(None, values), "") for values in zip(*found, strict=True)))
