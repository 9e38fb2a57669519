"""Says what a package that has been read is: a new document, a double, a status or a recall."""

from __future__ import annotations

from hashlib import sha256
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from office.exchange import decisions
from office.exchange.commune_totals import take_totals
from office.exchange.edxml.messages import DocumentReference, Purpose
from office.exchange.edxml.statuses import StatusCode
from office.exchange.erasure import erase_package
from office.exchange.level_messages import Petition, Reply
from office.exchange.organs.directory import Directory
from office.exchange.outbox import mark, send_status
from office.exchange.passing import commune, province
from office.exchange.receipts import hear, paper_cited
from office.exchange.tables import State, enclosures, inbox
from office.kit.confirm import MAX_REASON_LENGTH
from office.kit.tables.cells import tidy

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Row

    from office.exchange.edxml.messages import Document, Organ, Status
    from office.exchange.level_messages import Data
    from office.kit.changes import Change

DOCUMENTS = (State.WAITING, State.ACCEPTED, State.REFUSED, State.RECALLED, State.REPLACED)
LONGEST_NAME, LONGEST_TEXT = 200, 2000  # the package keeps the rest


class Arrival:
    """One package, in the change that files it."""

    def __init__(self, tx: Change, id: int, sender: Organ, own_id: str) -> None:
        self._c, self._id = tx, id
        directory = Directory(tx.connection, localtime(tx.now).date())
        self._theirs, self._ours = directory.codes_of(sender.id), directory.codes_of(own_id)
        name = tidy(directory.name_of(sender.id) or sender.name or sender.id)[:LONGEST_NAME]
        self._mark(sender=sender.id[:LONGEST_NAME], sender_name=name, own_id=own_id, fault=None)

    def take_status(self, status: Status) -> None:
        if status.code is StatusCode.RECALL_ASKED:
            self._take_recall(status.about, status.description)
        else:
            is_news = commune.take_status(self._c, status) or hear(self._c, status, self._theirs)
            state = State.NOTED if is_news else State.IGNORED
            self._mark(state=state, code=status.about.code[:LONGEST_NAME], told=status.code)

    def take_data(self, document: Document, data: Data) -> bool:
        """Act on a message from the level above or below; False if it is for the clerk."""
        package = self._describe(document, [])
        if not package.addressee or document.business.purpose is not Purpose.NEW:
            return False
        if isinstance(data, Petition):
            state = province.take_petition(self._c, package, data)
        elif isinstance(data, Reply):
            state = commune.take_reply(self._c, document, data)
        else:
            state = take_totals(self._c, package, data)
        if state:
            self._mark(state=state)
        return state is not None

    def take_document(self, document: Document, files: list[dict[str, Any]]) -> None:
        if document.revoked and not (files and _has_own_number(document)):
            for cited in document.revoked:
                self._take_recall(cited, document.business.reason or document.subject)
            return
        package = self._describe(document, files)
        for file in files:
            self._c.connection.execute(enclosures.insert().values(package=self._id, **file))
        if first := next(
            (row for row in self._known(document.cited) if _repeats(package, row)), None
        ):
            self._take_double(package, first)
            return
        package = self._mark(state=State.WAITING)
        send_status(self._c, package, StatusCode.ARRIVED)
        for early in self._known(document.cited, (State.EARLY,)):
            mark(self._c.connection, early.id, state=State.NOTED)
            decisions.ask_back(self._c, package, early.recall_reason)
        for place, cited in enumerate(document.revoked):
            if existing := self._known(cited):
                self._ask_back([self._reopen(row) for row in existing], _revoked_by(package))
            else:
                self._await_revoked(package, place, cited)

    def _reopen(self, package: Row[Any]) -> Row[Any]:
        """A revoking paper asks anew for what the clerk has declined to return."""
        if package.state == State.ACCEPTED and package.recall == StatusCode.RECALL_REFUSED:
            return mark(self._c.connection, package.id, recall="")
        return package

    def _await_revoked(self, package: Row[Any], place: int, cited: DocumentReference) -> None:
        """Keep a recall for a document that may yet come."""
        early = inbox.insert().values(
            digest=f"revoked:{package.id}:{place}",
            arrived_at=package.arrived_at,
            state=State.EARLY,
            sender=package.sender,
            sender_name=package.sender_name,
            document=cited.id,
            code=cited.code[:LONGEST_NAME],
            issued=cited.issued,
            recall_reason=_revoked_by(package),
        )
        self._c.connection.execute(early)

    def refuse_secret(self, document: Document) -> None:
        decisions.refuse_secret(self._c, self._describe(document, []))

    def _take_double(self, package: Row[Any], first: Row[Any]) -> None:
        self._mark(state=State.DOUBLE)
        mark(self._c.connection, first.id, times=inbox.c.times + package.times)
        if first.raw is None:
            erase_package(self._c, package)
        if package.posted != first.posted:  # sent anew, so our answer may not have reached them
            send_status(self._c, first, StatusCode(first.told), first.reason)

    def _take_recall(self, cited: DocumentReference, reason: str) -> None:
        existing, reason = self._known(cited), reason[:MAX_REASON_LENGTH]
        self._mark(state=State.NOTED if existing else State.EARLY, recall_reason=reason)
        self._mark(document=cited.id, code=cited.code[:LONGEST_NAME], issued=cited.issued)
        self._ask_back(existing, reason)

    def _ask_back(self, existing: Sequence[Row[Any]], reason: str) -> None:
        rows = [row for row in existing if row.state in (State.WAITING, State.ACCEPTED)]
        entered = any(row.state == State.ACCEPTED for row in rows)
        for package in rows or existing[-1:]:
            if entered and package.updates and package.state == State.WAITING:
                # No 15: the sender would take it for the word that the clerk has yet to give.
                mark(self._c.connection, package.id, state=State.RECALLED, recall_reason=reason)
            else:
                decisions.ask_back(self._c, package, reason)

    def _known(
        self, cited: DocumentReference, states: Sequence[State] = DOCUMENTS
    ) -> Sequence[Row[Any]]:
        """Only its own sender can repeat or recall a document."""
        same = {"document": cited.id} if cited.id else {"code": cited.code, "issued": cited.issued}
        theirs = select(inbox).where(inbox.c.sender.in_(self._theirs), inbox.c.state.in_(states))
        return self._c.connection.execute(theirs.filter_by(**same).order_by(inbox.c.id)).all()

    def _describe(self, document: Document, files: list[dict[str, Any]]) -> Row[Any]:
        updates = (
            (document.business.about or document.id)
            if document.business.purpose is Purpose.UPDATE
            else ""
        )
        reason = (
            document.business.reason if updates or document.revoked else ""
        )  # two updates may differ in nothing else
        said = (
            document.id,
            document.subject,
            document.due,
            updates + reason,
            sorted(file["file"] for file in files),
        )
        ours = (answer for answer in document.answers if answer.organ in (*self._ours, ""))
        answered = (
            paper_cited(self._c.connection, document_reference) for document_reference in ours
        )
        return self._mark(
            document=document.id,
            code=document.code[:LONGEST_NAME],
            kind=document.type_name[:LONGEST_NAME],
            subject=tidy(document.subject)[:LONGEST_TEXT],
            content="\n".join(filter(None, (reason, document.content)))[:LONGEST_TEXT],
            addressee=next((to.name or to.id for to in document.to if to.id in self._ours), ""),
            fingerprint=sha256(repr(said).encode()).hexdigest(),
            posted=str(document.hops[0].at or "") if document.hops else "",
            issued=document.issued,
            due=document.due,
            priority=min(max(document.priority, 0), len(decisions.URGENCY) - 1),
            answers=None if document.revoked else next(filter(None, answered), None),
            replaces=[
                replace.id
                for replace in document.business.replaces
                if self._is_among(replace.organs)
            ],
            updates=updates,
        )

    def _is_among(self, organs: Sequence[str]) -> bool:
        return not organs or not self._ours.isdisjoint(organs)

    def _mark(self, **values: object) -> Row[Any]:
        return mark(self._c.connection, self._id, **values)


def _has_own_number(document: Document) -> bool:
    """Some systems revoke a document by sending it again, which makes no paper to register."""
    return not any(
        cited.id == document.id if cited.id else cited.code == document.code
        for cited in document.revoked
    )


def _revoked_by(package: Row[Any]) -> str:
    """Quote only the number: the revoking paper may later be erased as a secret."""
    return text("vi", "exchange.revoked_by", code=package.code)


def _repeats(package: Row[Any], earlier: Row[Any]) -> bool:
    """What we have refused or given back may be sent anew, and then waits for the clerk again."""
    anew = earlier.state in (State.REFUSED, State.RECALLED) and package.posted != earlier.posted
    return package.fingerprint == earlier.fingerprint and not (anew and earlier.raw)
