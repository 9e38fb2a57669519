"""Says what a package that has been read is: a new document, a double, a status or a recall."""

from __future__ import annotations

from hashlib import sha256
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from office.exchange import deciding
from office.exchange.edxml.messages import Cited, Purpose
from office.exchange.edxml.statuses import StatusCode
from office.exchange.erasing import erase_package
from office.exchange.following import hear, paper_cited
from office.exchange.organs.directory import Directory
from office.exchange.queueing import mark, tell
from office.exchange.tables import State, enclosures, inbox
from office.kit.tables.cells import tidy
from office.registers.asking import LONGEST_REASON

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Row

    from office.exchange.edxml.messages import Document, Organ, Status
    from office.kit.changes import Change

DOCUMENTS = (State.WAITING, State.ACCEPTED, State.REFUSED, State.RECALLED, State.REPLACED)
LONGEST_NAME, LONGEST_TEXT = 200, 2000  # the package keeps the rest


class Arrival:
    """One package, in the change that files it."""

    def __init__(self, c: Change, id: int, sender: Organ, own_id: str) -> None:
        self._c, self._id = c, id
        directory = Directory(c.connection, hall_time(c.now).date())
        self._theirs, self._ours = directory.codes_of(sender.id), directory.codes_of(own_id)
        name = tidy(directory.name_of(sender.id) or sender.name or sender.id)[:LONGEST_NAME]
        self._mark(sender=sender.id[:LONGEST_NAME], sender_name=name, own_id=own_id, fault=None)

    def take_status(self, status: Status) -> None:
        if status.code is StatusCode.RECALL_ASKED:
            self._take_recall(status.about, status.description)
        else:
            state = State.NOTED if hear(self._c, status, self._theirs) else State.IGNORED
            self._mark(state=state, code=status.about.code[:LONGEST_NAME], told=status.code)

    def take_document(self, document: Document, files: list[dict[str, Any]]) -> None:
        business = document.business
        if business.purpose is Purpose.REVOKE:
            named = (Cited(id=business.about),) if business.about else document.answers
            for cited in named or (document.cited,):
                self._take_recall(cited, business.reason or document.subject)
            return
        package = self._describe(document, files)
        for file in files:
            self._c.connection.execute(enclosures.insert().values(package=self._id, **file))
        if first := next((it for it in self._known(document.cited) if _repeats(package, it)), None):
            self._take_double(package, first)
            return
        package = self._mark(state=State.WAITING)
        tell(self._c, package, StatusCode.ARRIVED)
        for early in self._known(document.cited, (State.EARLY,)):
            mark(self._c.connection, early.id, state=State.NOTED)
            deciding.ask_back(self._c, package, early.recall_reason)

    def refuse_secret(self, document: Document) -> None:
        deciding.refuse_secret(self._c, self._describe(document, []))

    def _take_double(self, package: Row[Any], first: Row[Any]) -> None:
        self._mark(state=State.DOUBLE)
        mark(self._c.connection, first.id, times=inbox.c.times + package.times)
        if first.raw is None:
            erase_package(self._c, package)
        if package.posted != first.posted:  # sent anew, so our answer may not have reached them
            tell(self._c, first, StatusCode(first.told), first.reason)

    def _take_recall(self, cited: Cited, why: str) -> None:
        known, why = self._known(cited), why[:LONGEST_REASON]
        self._mark(state=State.NOTED if known else State.EARLY, recall_reason=why)
        self._mark(document=cited.id, code=cited.code[:LONGEST_NAME], issued=cited.issued)
        standing = [it for it in known if it.state in (State.WAITING, State.ACCEPTED)]
        entered = any(it.state == State.ACCEPTED for it in standing)
        for package in standing or known[-1:]:
            if entered and package.updates and package.state == State.WAITING:
                # No 15: the sender would take it for the word that the clerk has yet to give.
                mark(self._c.connection, package.id, state=State.RECALLED, recall_reason=why)
            else:
                deciding.ask_back(self._c, package, why)

    def _known(self, cited: Cited, states: Sequence[State] = DOCUMENTS) -> Sequence[Row[Any]]:
        """Only its own sender can repeat or recall a document."""
        same = {"document": cited.id} if cited.id else {"code": cited.code, "issued": cited.issued}
        theirs = select(inbox).where(inbox.c.sender.in_(self._theirs), inbox.c.state.in_(states))
        return self._c.connection.execute(theirs.filter_by(**same).order_by(inbox.c.id)).all()

    def _describe(self, it: Document, files: list[dict[str, Any]]) -> Row[Any]:
        updates = (it.business.about or it.id) if it.business.purpose is Purpose.UPDATE else ""
        why = it.business.reason if updates else ""  # two updates may differ in nothing else
        said = (it.id, it.subject, it.due, updates + why, sorted(one["file"] for one in files))
        ours = (one for one in it.answers if one.organ in (*self._ours, ""))
        answered = (paper_cited(self._c.connection, one) for one in ours)
        return self._mark(
            document=it.id,
            code=it.code[:LONGEST_NAME],
            kind=it.type_name[:LONGEST_NAME],
            subject=tidy(it.subject)[:LONGEST_TEXT],
            content="\n".join(filter(None, (why, it.content)))[:LONGEST_TEXT],
            addressee=next((to.name or to.id for to in it.to if to.id in self._ours), ""),
            fingerprint=sha256(repr(said).encode()).hexdigest(),
            posted=str(it.hops[0].at or "") if it.hops else "",
            issued=it.issued,
            due=it.due,
            priority=min(max(it.priority, 0), len(deciding.URGENCY) - 1),
            answers=next(filter(None, answered), None),
            replaces=[one.id for one in it.business.replaces if self._is_among(one.organs)],
            updates=updates,
        )

    def _is_among(self, organs: Sequence[str]) -> bool:
        return not organs or not self._ours.isdisjoint(organs)

    def _mark(self, **values: object) -> Row[Any]:
        return mark(self._c.connection, self._id, **values)


def _repeats(package: Row[Any], earlier: Row[Any]) -> bool:
    """What we have refused or given back may be sent anew, and then waits for the clerk again."""
    anew = earlier.state in (State.REFUSED, State.RECALLED) and package.posted != earlier.posted
    return package.fingerprint == earlier.fingerprint and not (anew and earlier.raw)
