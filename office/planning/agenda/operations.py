"""Puts a matter on a meeting's agenda, moves it to another and takes it off again."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from hashlib import sha256
from itertools import count
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.programme import ChangeItem, DropItem
from hub.meeting.base import Command, CommandContext
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import ItemKind, ItemStage
from hub.meeting.state.meeting import Item, Meeting
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.kit.changes import Change, change
from office.kit.fingerprints import fingerprint_of, new_form_id
from office.planning.agenda.links import is_coming, item_column, linked_item, placements, save_link
from office.planning.convening.queries import issue_of, on_paper
from office.sessions.documents.tables import documents
from office.sessions.session.access import FORM_TIMEOUT, command_context
from office.sessions.session.agenda import agenda_items, renumber

WHY_MOVED = text("vi", "agenda.why_moved")


class Matter(NamedTuple):
    """A subject, such as `draft:12`, and the item that it gets on an agenda."""

    subject: str
    title: str
    kind: ItemKind = ItemKind.OTHER
    presenter: str = ""
    minutes: int = 0
    before: Sequence[ItemKind] = ()  # it goes before the first of these that the agenda has
    reason: str = ""  # with one, it may be added to a meeting that has opened
    fits: Callable[[Item], bool] = lambda _: False  # whether an existing item may serve


def find_item(
    connection: Connection, matter: Matter, session: int, meeting: Meeting
) -> Item | None:
    """Return the matter's item, or else an existing one that placing it would link it to."""
    if item := linked_item(connection, matter.subject, session, meeting):
        return item
    items = agenda_items(meeting)
    # The hub may have recorded our item without the office storing its link.
    unlinked = (item for item in items if item.id.startswith(_id_prefix(matter.subject)))
    return next(unlinked, None) or next(filter(matter.fits, items), None)


def waiting_matters(site: Site, matters: Sequence[Matter]) -> list[Matter]:
    """Return the matters that no coming meeting has on its agenda yet."""
    schedule = site.sessions.schedule()
    placed = placements(site, [matter.subject for matter in matters])
    taken = {placement.subject for placement in placed if is_coming(schedule, placement.session)}
    return [matter for matter in matters if matter.subject not in taken]


def move_documents(tx: Change, session: int, dropped: str, item: str) -> None:
    """File the documents of a dropped item under the one that takes its place."""
    strays = select(documents.c.id).filter_by(session=session, item=dropped)
    for document in tx.connection.scalars(strays).all():
        tx.update(documents, document, item=item)


class Agenda:
    """One meeting's agenda, as one person changes it. The caller checks their rights.

    Every change writes to the journal, so make it outside a `change`. It is safe to repeat.
    """

    def __init__(self, site: Site, session: int, sender: CommandContext) -> None:
        self._site, self._session, self._sender = site, session, sender

    @classmethod
    def of(cls, request: PageRequest, session: int) -> Agenda:
        return cls(request.site, session, command_context(request, session))

    def place(self, matter: Matter, before: Item | None = None) -> Item:
        """Return the matter's item, which is added if there is none."""
        item = self._find(matter) or self._insert(matter, before)
        user = ActingUser(self._sender.actor, self._sender.address)
        with change(self._site.office, user, self._sender.now) as tx:
            former = tx.connection.scalar(select(item_column(matter.subject, self._session)))
            wording = fingerprint_of(matter.title)
            save_link(tx.connection, matter.subject, self._session, item.id, wording)
            if former not in (None, item.id):  # it was dropped
                move_documents(tx, self._session, former, item.id)
        return item

    def start_with(self, matters: Sequence[Matter]) -> list[Item]:
        """Place matters at the top of the agenda in this order, and return their items.

        A matter that already has an item stays where it is.
        """
        placed = [self._find(matter) for matter in matters]
        following = next(
            (item for item in agenda_items(self._meeting()) if item not in placed), None
        )
        items = []
        for matter in reversed(matters):
            following = self.place(matter, following)
            items.append(following)
        return items[::-1]

    def move(self, matter: Matter) -> Item:
        """Place the matter here, and remove it from the other meetings that have not opened."""
        item = self.place(matter)
        outlines = self._site.sessions.schedule().outlines
        for other in placements(self._site, [matter.subject]):
            if other.session != self._session and not outlines[other.session].begun:
                Agenda(self._site, other.session, self._sender).remove(matter.subject, WHY_MOVED)
        return item

    def reword(self, matter: Matter) -> None:
        """Give the matter's item, if it has one, the matter's title."""
        item = self._linked(matter.subject)
        if item and item.title != matter.title:
            self._send(ChangeItem(item=item.id, title=matter.title))

    def remove(self, subject: str, reason: str) -> None:
        """Drop the subject's item, if it has one.

        Raise UserError once the meeting has opened: only those who run the sitting may then drop
        it.
        """
        if (item := self._linked(subject)) is None:
            return
        if has_begun(self._meeting()):
            raise UserError("changed_meanwhile")
        try:
            self._send(DropItem(item=item.id, reason=reason))
        except UserError:
            if self._linked(subject):  # otherwise the same request was sent twice
                raise
        with self._site.office.connect() as connection:
            secret = on_paper(connection, self._session)
        if not self._is_announced():
            with suppress(UserError):  # the next removal, or the notice, closes the gap
                renumber(self._site, self._session, self._sender.actor, secret)

    def _insert(self, matter: Matter, following: Item | None) -> Item:
        """Add an item for the matter, before `following` or else where the matter asks to stand.

        Once the notice has been sent, it goes last before the closing.
        """
        meeting = self._meeting()
        if has_begun(meeting) and not matter.reason:
            raise UserError("agenda.begun", title=matter.title)
        items, kinds = agenda_items(meeting), (*matter.before, ItemKind.CLOSING)
        if self._is_announced():  # the others keep their numbers
            following, kinds = None, (ItemKind.CLOSING,)
        following = following or next(
            (item for kind in kinds for item in items if item.kind is kind), None
        )
        # Two requests at the same moment choose the same id, and the hub refuses the second.
        ids = (f"{_id_prefix(matter.subject)}{number}" for number in count(1))
        id = next(
            id
            for id in ids
            if id not in meeting.items or meeting.items[id].stage is not ItemStage.DROPPED
        )
        command = InsertItem(
            item_id=id,
            title=matter.title,
            kind=matter.kind,
            presenter=matter.presenter,
            minutes=matter.minutes,
            sitting=following.sitting if following else next(reversed(list(meeting.sittings)), ""),
            parent=following.parent if following else None,
            before=following.id if following else None,
            reason=matter.reason if has_begun(meeting) else "",
        )
        try:
            self._send(command)
        except UserError:
            if id not in self._meeting().items:
                raise
        return self._meeting().items[id]

    def _find(self, matter: Matter) -> Item | None:
        meeting = self._meeting()
        with self._site.office.connect() as connection:
            return find_item(connection, matter, self._session, meeting)

    def _linked(self, subject: str) -> Item | None:
        meeting = self._meeting()
        with self._site.office.connect() as connection:
            return linked_item(connection, subject, self._session, meeting)

    def _is_announced(self) -> bool:
        """Return whether the session's convening notice has been sent."""
        with self._site.office.connect() as connection:
            return issue_of(connection, self._session) is not None

    def _meeting(self) -> Meeting:
        return self._site.sessions.meeting(self._session, FORM_TIMEOUT)

    def _send(self, command: Command) -> None:
        self._site.sessions.ask(self._session, self._sender, [(new_form_id(), command)])


def _id_prefix(subject: str) -> str:
    return f"m{sha256(subject.encode()).hexdigest()[:10]}-"
