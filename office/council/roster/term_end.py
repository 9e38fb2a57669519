"""Who stays and who leaves as the newest term begins, and what each of them must hand over.

Nothing is stored, so the answer follows every correction of the list.
"""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.auth import accounts
from hub.auth.service import DAY
from hub.catalogue import text
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import JOBS
from hub.meeting.sitting.names import sort_key
from hub.web.requests import PageRequest
from office.council.roster import queries
from office.council.roster.accounts import known_names, leavers
from office.council.roster.in_office import LEADING, former_delegates
from office.council.roster.operations import ONE_DAY
from office.council.roster.paths import HANDOVER
from office.council.roster.permissions import KEEPERS
from office.council.roster.rules import Delegate, Term
from office.council.roster.tables import mandates
from office.kit.changes import deleted_rows
from office.kit.holdings import Departure, handover
from office.kit.holdings.departure import departure_of
from office.kit.holdings.handover import HoldingRows
from office.kit.rights import actor
from office.kit.rights.tables import post
from office.kit.today import Todo

SETTLING = timedelta(days=90)  # after a term's first day, while its list and posts still change


class TermChange(NamedTuple):
    term: Term
    day: date  # today, or the term's first day if that is later
    old: dict[str, Delegate]  # empty once the term has settled
    new: dict[str, Delegate]

    @property
    def staying(self) -> list[Delegate]:
        return [delegate for delegate in self.new.values() if delegate.person in self.old]

    @property
    def joining(self) -> list[Delegate]:
        return [delegate for delegate in self.new.values() if delegate.person not in self.old]


class DepartingDelegate(NamedTuple):
    """A leaver, or a re-elected delegate whose post has ended, with what they cannot keep."""

    name: str
    status: str  # the end of a catalogue key, `roster.end_status_…`
    last_day: date | None
    departure: Departure
    listings: list[HoldingRows]

    @property
    def person(self) -> str:
        return self.departure.person

    @property
    def may_close(self) -> bool:
        return self.status == "open"


def term_change(connection: Connection, today: date) -> TermChange | None:
    """Return the newest term with its old and new delegates, or None if there is no term."""
    term = next(iter(queries.list_terms(connection)), None)
    if term is None:
        return None
    day = max(today, term.first_day)
    is_settling = today <= term.first_day + SETTLING
    old = queries.delegates_on(connection, term.first_day - ONE_DAY) if is_settling else {}
    return TermChange(term, day, old, queries.delegates_on(connection, day))


def ends_a_term(connection: Connection, today: date, day: date) -> bool:
    """Return whether a list that applies from a day belongs to a change of term."""
    change = term_change(connection, today)
    return bool(change and change.old and day >= change.term.first_day)


def closable_leavers(connection: Connection, request: PageRequest, change: TermChange) -> set[str]:
    """Return the leavers whose accounts can be closed. The outgoing leaders still need theirs."""
    found = leavers(connection, request, _struck_off(connection))
    return {person for person in found if not _still_leads(request, change, person)}


def list_holders(
    connection: Connection, request: PageRequest, change: TermChange
) -> list[DepartingDelegate]:
    """Return the leavers, and then those who stay but cannot keep some work.

    Without the new term's list, nobody knows who leaves.
    """
    if not change.new:
        return []
    everybody = accounts.list_accounts(request.site.auth)
    is_open = {each.person for each in everybody if not each.closed}
    names = known_names(connection, {each.person: each.name for each in everybody})
    closable = closable_leavers(connection, request, change)
    ended = former_delegates(connection, change.day)
    since = change.term.first_day - ONE_DAY
    leaving = closable | {key for key, last in ended.items() if last >= since or key in is_open}
    moved = {each.person for each in change.staying if _lost_post(change.old[each.person], each)}
    holders = []
    for person in sorted(leaving | moved, key=lambda key: (key in moved, sort_key(names[key]))):
        last_day = since if person in moved else ended.get(person)
        departure = _departure(connection, request, person, last_day, leaving)
        departure = replace(departure, names=names)
        # The status says why the account stays open, unless it is "open" (it can be closed) or
        # "closed": the person is re-elected, still serves, still leads, or is needed otherwise.
        if person in moved:
            status = "stays"
        elif person in closable or person not in is_open:
            status = "open" if person in is_open else "closed"
        elif departure.day > request.today:
            status = "serves"
        else:
            status = "leads" if _still_leads(request, change, person) else "needed"
        waits = status in ("stays", "leads")  # the first session may give them a post again
        listings = handover.list_work(connection, departure, propose=not waits)
        if listings or person in leaving:
            holders.append(DepartingDelegate(names[person], status, last_day, departure, listings))
    return holders


def _departure(
    connection: Connection,
    request: PageRequest,
    person: str,
    last_day: date | None,
    leaving: set[str],
) -> Departure:
    """Build the departure of a person as of their last day, also after that day has passed."""
    site, roles = request.site, None
    if person in leaving:
        roles = accounts.standing_roles(site.auth, person) | (site.roles_of(person) & JOBS)
        roles |= site.roles_today(person) - {Role.DELEGATE}
    day = last_day + ONE_DAY if last_day else None
    departure = departure_of(connection, request, person, day=day, roles=roles)
    at = request.now + ((last_day or request.today) - request.today).days * DAY
    posts = tuple(held for held in actor(connection, person, at).posts if held.holder == person)
    before = replace(departure.before, roles=departure.before.roles | {Role.DELEGATE}, posts=posts)
    # The last session still gives leavers its roles. Only another job lets one take over work.
    posted = set(connection.scalars(select(post.c.person).filter_by(last_day=None)))
    colleagues = {
        key: who
        for key, who in departure.colleagues.items()
        if key not in leaving or who.roles & JOBS or key in posted
    }
    return replace(
        departure, before=before, colleagues=colleagues, leaving=departure.leaving | leaving
    )


def _lost_post(before: Delegate, after: Delegate) -> bool:
    return any(held.kind != "group" and held not in after.positions for held in before.positions)


def _still_leads(request: PageRequest, change: TermChange, person: str) -> bool:
    was_chair = person in change.old and change.old[person].role == "chair"
    has_successor = any(delegate.role == "chair" for delegate in change.new.values())
    return (was_chair and not has_successor) or bool(request.site.roles_today(person) & LEADING)


def _struck_off(connection: Connection) -> set[str]:
    """Return those whose mandate was deleted as a mistake. Only the log still names them."""
    return {row["person"] for row in deleted_rows(connection, mandates)}


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield the to-do for the hand-over, from when the new list is in until the accounts close."""
    if not request.user.may(KEEPERS):
        return
    change = term_change(request.db, request.today)
    if not (change and change.old and change.new):
        return
    is_ahead = change.day > request.today
    if not (is_ahead or closable_leavers(request.db, request, change)):
        return
    language = request.user.language
    yield Todo(
        title=text(language, "roster.end_todo"),
        detail=text(language, "roster.term", label=change.term.label),
        path=HANDOVER,
        act=text(language, "roster.end_open"),
        due=change.day if is_ahead else None,
    )
