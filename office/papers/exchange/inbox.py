"""Files a package that has been read: as a new document, a duplicate, a status or a recall.

A revoking document does the same, but is a paper of its own.
"""

from collections.abc import Sequence
from hashlib import sha256

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from office.kit.changes import Change
from office.kit.confirm import MAX_REASON_LENGTH
from office.kit.database.records import fetch_all
from office.kit.database.rows import Values
from office.kit.registry import implementations_of
from office.kit.tabular.cells import tidy
from office.papers.exchange import decisions
from office.papers.exchange.commune_totals import take_totals
from office.papers.exchange.edxml.messages import (
    Document,
    DocumentReference,
    Organ,
    Purpose,
    Status,
)
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.erasure import erase_package
from office.papers.exchange.hooks import PETITION_PASSING
from office.papers.exchange.level_messages import LevelMessage, PassedPetition, Reply
from office.papers.exchange.organs.directory import Directory
from office.papers.exchange.outbox import send_status, update_package
from office.papers.exchange.receipts import paper_cited, record_status
from office.papers.exchange.tables import InboxMessage, State, enclosures, inbox

DOCUMENTS = (State.WAITING, State.ACCEPTED, State.REFUSED, State.RECALLED, State.REPLACED)
LONGEST_NAME, LONGEST_TEXT = 200, 2000  # the package keeps the rest


class PackageFiler:
    """Files one package of the inbox, within one change."""

    def __init__(self, tx: Change, id: int, sender: Organ, own_id: str) -> None:
        self._tx, self._id = tx, id
        (self._passing,) = implementations_of(PETITION_PASSING)
        directory = Directory(tx.connection, localtime(tx.now).date())
        self._sender_codes, self._our_codes = (
            directory.codes_of(sender.id),
            directory.codes_of(own_id),
        )
        name = tidy(directory.name_of(sender.id) or sender.name or sender.id)[:LONGEST_NAME]
        self._mark(sender=sender.id[:LONGEST_NAME], sender_name=name, own_id=own_id, fault=None)

    def take_status(self, status: Status) -> None:
        if status.code is StatusCode.RECALL_ASKED:
            self._take_recall(status.about, status.description)
        else:
            is_news = self._passing.take_status(self._tx, status) or record_status(
                self._tx, status, self._sender_codes
            )
            state = State.NOTED if is_news else State.IGNORED
            self._mark(state=state, code=status.about.code[:LONGEST_NAME], told=status.code)

    def take_data(self, document: Document, data: LevelMessage) -> bool:
        """Apply a message from the level above or below. Return False if the clerk must read it."""
        package = self._describe(document, [])
        if not package.addressee or document.business.purpose is not Purpose.NEW:
            return False
        if isinstance(data, PassedPetition):
            state = self._passing.take_petition(self._tx, package, data)
        elif isinstance(data, Reply):
            state = self._passing.take_reply(self._tx, document, data)
        else:
            state = take_totals(self._tx, package, data)
        if state:
            self._mark(state=state)
        return state is not None

    def take_document(self, document: Document, files: list[Values]) -> None:
        """Put a document before the clerk, unless it is a duplicate or only a recall.

        Recalls that arrived before it, and those that it makes itself, are applied too.
        """
        if document.revoked and not (files and _has_own_number(document)):
            for cited in document.revoked:
                self._take_recall(cited, document.business.reason or document.subject)
            return
        package = self._describe(document, files)
        for file in files:
            self._tx.connection.execute(enclosures.insert().values(package=self._id, **file))
        repeated = (
            earlier for earlier in self._packages_of(document.cited) if _repeats(package, earlier)
        )
        if first := next(repeated, None):
            self._take_double(package, first)
            return
        package = self._mark(state=State.WAITING)
        send_status(self._tx, package, StatusCode.ARRIVED)
        for early in self._packages_of(document.cited, (State.EARLY,)):
            update_package(self._tx.connection, early.id, state=State.NOTED)
            decisions.record_recall(self._tx, package, early.recall_reason)
        for place, cited in enumerate(document.revoked):
            if existing := self._packages_of(cited):
                self._recall_packages(
                    [self._reopen(earlier) for earlier in existing], _revoked_by(package)
                )
            else:
                self._await_revoked(package, place, cited)

    def _reopen(self, package: InboxMessage) -> InboxMessage:
        """Forget that the clerk declined a recall, because a revoking paper asks again."""
        if package.state == State.ACCEPTED and package.recall == StatusCode.RECALL_REFUSED:
            return update_package(self._tx.connection, package.id, recall="")
        return package

    def _await_revoked(self, package: InboxMessage, place: int, cited: DocumentReference) -> None:
        """Store a recall for a revoked document that has not arrived yet."""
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
        self._tx.connection.execute(early)

    def refuse_secret(self, document: Document) -> None:
        """Refuse a document whose files are stamped as a state secret, and erase its contents."""
        decisions.refuse_secret(self._tx, self._describe(document, []))

    def _take_double(self, package: InboxMessage, first: InboxMessage) -> None:
        """Count a duplicate on its first package, and repeat our answer if it was sent anew."""
        self._mark(state=State.DOUBLE)
        update_package(self._tx.connection, first.id, times=inbox.c.times + package.times)
        if first.raw is None:
            erase_package(self._tx, package)
        if package.posted != first.posted:  # sent anew, so our answer may not have reached them
            send_status(self._tx, first, StatusCode(first.told), first.reason)

    def _take_recall(self, cited: DocumentReference, reason: str) -> None:
        """Apply a recall to the cited document, or keep it until that arrives."""
        existing, reason = self._packages_of(cited), reason[:MAX_REASON_LENGTH]
        self._mark(state=State.NOTED if existing else State.EARLY, recall_reason=reason)
        self._mark(document=cited.id, code=cited.code[:LONGEST_NAME], issued=cited.issued)
        self._recall_packages(existing, reason)

    def _recall_packages(self, existing: Sequence[InboxMessage], reason: str) -> None:
        """Recall the waiting and accepted packages of a document, or else its last one."""
        active = [
            earlier for earlier in existing if earlier.state in (State.WAITING, State.ACCEPTED)
        ]
        entered = any(earlier.state == State.ACCEPTED for earlier in active)
        for package in active or existing[-1:]:
            if entered and package.updates and package.state == State.WAITING:
                # Send no status 15 (agreed): the sender would take it for the clerk's decision.
                update_package(
                    self._tx.connection, package.id, state=State.RECALLED, recall_reason=reason
                )
            else:
                decisions.record_recall(self._tx, package, reason)

    def _packages_of(
        self, cited: DocumentReference, states: Sequence[State] = DOCUMENTS
    ) -> list[InboxMessage]:
        """Return the earlier packages of the cited document that are in these states.

        Only those of the same sender count: nobody else can repeat or recall a document.
        """
        same = {"document": cited.id} if cited.id else {"code": cited.code, "issued": cited.issued}
        theirs = select(inbox).where(
            inbox.c.sender.in_(self._sender_codes), inbox.c.state.in_(states)
        )
        return fetch_all(
            self._tx.connection, InboxMessage, theirs.filter_by(**same).order_by(inbox.c.id)
        )

    def _describe(self, document: Document, files: list[Values]) -> InboxMessage:
        is_update = document.business.purpose is Purpose.UPDATE
        updates = (document.business.about or document.id) if is_update else ""
        # Two updates may differ in nothing but their reason.
        reason = document.business.reason if updates or document.revoked else ""
        content = (
            document.id,
            document.subject,
            document.due,
            updates + reason,
            sorted(file["file"] for file in files),
        )
        ours = (answer for answer in document.answers if answer.organ in (*self._our_codes, ""))
        answered = (
            paper_cited(self._tx.connection, document_reference) for document_reference in ours
        )
        return self._mark(
            document=document.id,
            code=document.code[:LONGEST_NAME],
            kind=document.type_name[:LONGEST_NAME],
            subject=tidy(document.subject)[:LONGEST_TEXT],
            content="\n".join(filter(None, (reason, document.content)))[:LONGEST_TEXT],
            addressee=next(
                (to.name or to.id for to in document.to if to.id in self._our_codes), ""
            ),
            fingerprint=sha256(repr(content).encode()).hexdigest(),
            posted=str(document.hops[0].at or "") if document.hops else "",
            issued=document.issued,
            due=document.due,
            priority=min(max(document.priority, 0), len(decisions.URGENCY) - 1),
            answers=None if document.revoked else next(filter(None, answered), None),
            replaces=[
                replaced.id
                for replaced in document.business.replaces
                if self._includes_us(replaced.organs)
            ],
            updates=updates,
        )

    def _includes_us(self, organs: Sequence[str]) -> bool:
        """Return whether we are one of these bodies. An empty list means all."""
        return not organs or not self._our_codes.isdisjoint(organs)

    def _mark(self, **values: object) -> InboxMessage:
        return update_package(self._tx.connection, self._id, **values)


def _has_own_number(document: Document) -> bool:
    """Return whether a revoking document is a paper of its own.

    Some systems revoke a document by sending it again, which leaves nothing to register.
    """
    return not any(
        cited.id == document.id if cited.id else cited.code == document.code
        for cited in document.revoked
    )


def _revoked_by(package: InboxMessage) -> str:
    """Return the reason to record for what this package revokes.

    It quotes only the number, because the revoking paper may later be erased as a secret.
    """
    return text("vi", "exchange.revoked_by", code=package.code)


def _repeats(package: InboxMessage, earlier: InboxMessage) -> bool:
    """Return whether a package is a duplicate of an earlier one.

    A document that we refused or returned may be sent anew. That is no duplicate, and waits for the
    clerk again.
    """
    anew = earlier.state in (State.REFUSED, State.RECALLED) and package.posted != earlier.posted
    return package.fingerprint == earlier.fingerprint and not (anew and earlier.raw)
