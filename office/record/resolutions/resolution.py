"""One resolution as it stands: the council's decision, the office's work on it, and its paper."""

from __future__ import annotations

import re
from datetime import date, timedelta
from functools import cached_property
from typing import TYPE_CHECKING, Any

from msgspec import convert
from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from office.official.document import Official, Signer
from office.official.files import place_of
from office.outgoing.flow import STANDING, State
from office.record.resolutions.attached import Attached, attached_to, is_unread
from office.record.resolutions.decided import decided_in, seems_normative
from office.record.resolutions.records import path_of, rows_in
from office.record.resolutions.signer import signer_of
from office.record.resolutions.tables import usual_recipients
from office.record.resolutions.text.enacting import blanks_in, effect_named, enacted
from office.record.resolutions.text.extracting import annexes_in
from office.record.resolutions.text.pieces import Piece
from office.record.resolutions.text.revising import Edit, Matter, Revised, revised

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from office.record.account import Account
    from office.record.resolutions.decided import Decided

NOTICE = timedelta(days=10)  # only proposed for a normative one, and shown as a proposal
COMMUNE = re.compile(r"(HĐND|nhân dân) (xã|phường|đặc khu)\b", re.IGNORECASE)


class Resolution:
    """`row` is None until the job has seen the vote."""

    def __init__(
        self, account: Account, decided: Decided, row: Row[Any] | None, usual: dict[bool, list[str]]
    ) -> None:
        self.account, self.decided, self.row, self._usual = account, decided, row, usual
        self.item, self.path = decided.item, path_of(account.session, decided.item)
        self.title: str = self._kept("title") or decided.title
        self.locked = self._kept("state") in STANDING
        self.closed, self.withheld = bool(self._kept("closed")), bool(self._kept("withheld"))

    def _kept(self, name: str) -> Any:
        return getattr(self.row, name, None)

    @cached_property
    def draft(self) -> list[Piece]:
        own = convert(self._kept("draft") or [], list[Piece])
        return own and [*own, *(piece for one in self.attached for piece in one.pieces or ())]

    @cached_property
    def attached(self) -> list[Attached]:
        return attached_to(self.row)

    @cached_property
    def edits(self) -> list[Edit]:
        return convert(self._kept("edits") or [], list[Edit])

    @cached_property
    def revised(self) -> Revised:
        return self.revised_by(self.edits)

    def revised_by(self, edits: list[Edit]) -> Revised:
        """Only a draft that the delegates had before an amendment was proposed cannot hold it."""
        since = self._kept("issued_at")
        matters = [
            one if one.why or (since and since <= one.at) else replace(one, why="may_hold_it")
            for one in self.decided.matters
        ]
        checks = [Matter(id=why, kind="check", why=why) for why in self._kept("doubts") or ()]
        checks = [one for one in checks if not (one.why == "annexes" and self.attached)]
        doubted = (one for one in self.attached if one.doubt)
        checks += [Matter(id=f"a{one.version}", kind="check", why=one.doubt) for one in doubted]
        return revised(self.draft, [*matters, *checks], edits)

    @property
    def normative(self) -> bool:
        chosen = self._kept("normative")
        return seems_normative(self.title) if chosen is None else bool(chosen)

    @property
    def recipients(self) -> list[str]:
        return self._kept("recipients") or self.usual_recipients(self.normative)

    def usual_recipients(self, normative: bool) -> list[str]:
        if self.withheld:
            return [text("vi", "resolutions.to_closed")]
        level = "commune" if COMMUNE.search(self.account.export.session.council) else "province"
        key = f"resolutions.to_{level}_{'normative' if normative else 'individual'}"
        return self._usual.get(normative) or text("vi", key).split("; ")

    @property
    def proposed(self) -> set[str]:
        """The details that are our proposal, which nobody has saved or submitted yet."""
        if self._kept("normative") is not None:
            return set()
        given = {"effective": self.effect_in_text, "recipients": self._usual.get(self.normative)}
        return {name for name, known in given.items() if not known}

    @cached_property
    def effect_in_text(self) -> date | None:
        return effect_named(self.revised.pieces, self.decided.day)

    @property
    def effective(self) -> date:
        chosen = self.effect_in_text or self._kept("effective")
        return chosen or self.usually_effective(self.normative)

    def usually_effective(self, normative: bool) -> date:
        return self.decided.day + NOTICE * normative

    @property
    def details(self) -> tuple[object, ...]:
        """What the form of the details is filled in for."""
        dates = self.effective, self._kept("expires")
        return self.title, self.normative, *dates, self.recipients, self.signer

    @cached_property
    def pieces(self) -> list[Piece]:
        """The text as it is certified."""
        session = self.account.export.session
        return enacted(self.revised.pieces, session, self.decided.day, self.effective)

    @cached_property
    def blanks(self) -> list[str]:
        return blanks_in(self.pieces)

    @cached_property
    def open_count(self) -> int:
        """How many things somebody must see to before it is submitted."""
        points = sum(one.open for one in self.revised.points)
        return points + len(self.revised.lapsed) + len(self.blanks)

    @property
    def behind(self) -> bool:
        """Whether the job has yet to see the votes as they are now."""
        return (self._kept("basis") or "") != self.decided.basis

    @cached_property
    def stage(self) -> str:
        if self.locked:
            stands = self._kept("submitted_on") == self.decided.basis
            return str(self._kept("state")) if stands else "overtaken"
        if not self.decided.passed:
            return "rejected"
        if self.behind or self._kept("reading") or is_unread(self.row):
            return "reading"
        if not self.draft:
            return "textless"
        if self.open_count:
            return "open"
        return "returned" if self._kept("state") in (State.RETURNED, State.ANNULLED) else "ready"

    @property
    def may_be_submitted(self) -> bool:
        return self.stage in ("ready", "returned")

    @property
    def unmended(self) -> bool:
        """Whether it came back and would be submitted word for word as it was."""
        if self.stage != "returned" or self._kept("state") != State.RETURNED:
            return False
        was = self._kept("locked")
        if not was or self._kept("submitted_on") != self.decided.basis:
            return False
        before = convert(was, Official)
        return before == self.official(before.made_at)

    def official(self, now: int = 0) -> Official:
        """Return the paper: as it was submitted while it is locked, else as it would be."""
        if self.locked and self._kept("locked"):
            return convert(self._kept("locked"), Official)
        session, body = self.account.export.session, [p for p in self.pieces if not p.annex]
        return Official(
            kind=text("vi", "resolutions.paper_kind"),
            title=self.title,
            council=session.council,
            blocks=tuple(one.block for one in body),
            signers=(self.signer,),
            recipients=tuple(self.recipients),
            annexes=tuple(annexes_in(self.pieces)),
            place=place_of(session.council),
            mark=self.account.export.mark,
            made_at=now,
        )

    @property
    def signer(self) -> Signer:
        return signer_of(self.account, self._kept("signer"), self._kept("capacity"))


def resolutions_of(connection: Connection, account: Account) -> list[Resolution]:
    """Return each draft resolution that a session has voted on."""
    rows = rows_in(connection, account.session)
    usual = {row.normative: row.recipients for row in connection.execute(select(usual_recipients))}
    return [Resolution(account, one, rows.get(one.item), usual) for one in decided_in(account)]
