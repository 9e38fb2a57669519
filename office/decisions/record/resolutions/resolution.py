"""One resolution as it stands: the council's decision, the office's work on it, and its paper."""

import re
from collections.abc import Container, Iterator
from datetime import date
from functools import cached_property

from msgspec import convert
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from office.council.roster.queries import former_leaders
from office.decisions.record.account import Account
from office.decisions.record.resolutions.annexes import AttachedAnnex, attached_to, has_unread_annex
from office.decisions.record.resolutions.checks import (
    FORBIDDEN,
    NOTICE,
    PREFIX,
    SUBSTITUTE,
    date_checks,
    detail_checks,
    gap_checks,
    numbering_checks,
    replacement_checks,
    signer_checks,
)
from office.decisions.record.resolutions.decided import (
    DraftDecision,
    draft_decisions,
    seems_normative,
)
from office.decisions.record.resolutions.store import (
    ResolutionWithText,
    lacks_details,
    path_of,
    resolutions_by_item,
    subject_of,
)
from office.decisions.record.resolutions.tables import usual_recipients
from office.decisions.record.resolutions.text.details import Details
from office.decisions.record.resolutions.text.effective_dates import EffectiveDate, main_date
from office.decisions.record.resolutions.text.enacting_clause import (
    add_enacting_text,
    blanks_in,
    has_heading,
)
from office.decisions.record.resolutions.text.extraction import annexes_in
from office.decisions.record.resolutions.text.final_text import (
    Edit,
    Matter,
    Point,
    RevisedText,
    revise_draft,
)
from office.decisions.record.resolutions.text.fragments import Fragment
from office.decisions.record.resolutions.voted_draft import (
    VotedDraft,
    is_supplied,
    lacks_voted,
    voted_draft,
)
from office.decisions.record.signing_order import certifies_for_chair
from office.kit.council.profile import current_profile
from office.kit.rights.ability import Action, list_obstacles
from office.papers.outgoing.operations import STANDING, State
from office.papers.paperwork.recipients import named_bodies
from office.papers.paperwork.signers import certifier
from office.papers.paperwork.word import origin_name
from office.text.official.document import Official, Signer, Style
from office.text.official.files import place_of
from office.text.official.prose import words_of

COMMUNE = re.compile(r"(HĐND|nhân dân) (xã|phường|đặc khu)\b", re.IGNORECASE)

# Stands in for the row of a resolution that has none yet.
_NOT_STORED = ResolutionWithText(
    id=0, session=0, item="", normative=None, recipients=None, effective=None, expires=None,
    paper=None, submitted_on="", document=None, signer=None, capacity=None, closed=False,
    withheld=False, heading=None, basis="", title="", version=None, chosen=None, reading=False,
    issued_at=None, draft=[], doubts=[], edits=[], locked=None, notation="", day=None, annexes=None,
    details=None, voted=None, state=None, reason=None, pdf=None, docx=None, owner=None,
)  # fmt: skip


class VotedResolution:
    """A draft resolution that a session has voted on, with the office's work on it.

    `row` is None until the job has seen the vote. `unable` are those who should not sign.
    """

    def __init__(
        self,
        account: Account,
        decided: DraftDecision,
        row: ResolutionWithText | None,
        usual: dict[bool, list[str]],
        unable: Container[str],
    ) -> None:
        self.account, self.decided, self.row = account, decided, row
        self._usual, self._unable = usual, unable
        self.item, self.path = decided.item, path_of(account.session, decided.item)
        self._stored = row or _NOT_STORED
        self.title = self._stored.title or decided.title
        self.locked = self._stored.state in STANDING
        self.closed, self.withheld = self._stored.closed, self._stored.withheld
        self.supplied = is_supplied(row)

    @cached_property
    def draft(self) -> list[Fragment]:
        """The text before amendments and edits, followed by its attached annexes."""
        return self._with_annexes(convert(self._stored.draft, list[Fragment]))

    def _with_annexes(self, fragments: list[Fragment]) -> list[Fragment]:
        """Return a text followed by the attached annexes. An empty text stays empty."""
        return fragments and [
            *fragments,
            *(fragment for annex in self.attached for fragment in annex.fragments or ()),
        ]

    @cached_property
    def drafted(self) -> Details:
        """The draft's title and recipients. Where a supplied draft lacks them, the voted one's."""
        details, voted = convert(self._stored.details or {}, Details), self.voted.details
        return Details(
            details.title or voted.title,
            details.recipients or voted.recipients,
            voted.numbered_by_year or details.numbered_by_year,
        )

    @cached_property
    def voted(self) -> VotedDraft:
        """The draft that was voted on, which is `draft` unless the office supplied another."""
        if not self.supplied:
            details = convert(self._stored.details or {}, Details)
            return VotedDraft(self._stored.version, self.draft, details)
        result = voted_draft(self.row)
        return replace(result, fragments=self._with_annexes(result.fragments))

    @property
    def original(self) -> Details:
        """The title and recipients that the paper is compared with."""
        return self.voted.details if self.voted.fragments else self.drafted

    @cached_property
    def attached(self) -> list[AttachedAnnex]:
        return attached_to(self.row)

    @cached_property
    def edits(self) -> list[Edit]:
        return convert(self._stored.edits, list[Edit])

    @cached_property
    def revised(self) -> RevisedText:
        """The draft with the council's amendments and the secretary's edits applied."""
        return self.revised_by(self.edits)

    def revised_by(self, edits: list[Edit]) -> RevisedText:
        """Return the draft with the amendments and these edits applied.

        An amendment is applied automatically only if the delegates had the draft before it was
        proposed. A later draft may contain it already.
        """
        since = self._stored.issued_at
        matters = [
            matter
            if matter.why or (since and since <= matter.at)
            else replace(matter, why="may_hold_it")
            for matter in self.decided.matters
        ]
        checks = [Matter(id=why, kind="check", why=why) for why in self._stored.doubts]
        checks = [matter for matter in checks if not (matter.why == "annexes" and self.attached)]
        doubted = (annex for annex in self.attached if annex.doubt)
        checks += [
            Matter(id=f"a{annex.version}", kind="check", why=annex.doubt) for annex in doubted
        ]
        of_text = [edit for edit in edits if edit.key or not edit.matter.startswith(PREFIX)]
        return revise_draft(self.draft, [*matters, *checks], of_text)

    @cached_property
    def checks(self) -> list[Point]:
        """The points to confirm about the finished paper. They do not change its text."""
        drafted = replace(self.original, recipients=[]) if self.withheld else self.original
        signed = self.locked and self._stored.state != State.SIGNING  # it keeps its given reason
        result = (
            *(replacement_checks(self.voted, self.draft) if self.supplied else ()),
            *(() if self.locked else self._submission_checks()),
            *detail_checks(drafted, Details(self.title, self.recipients)),
            *date_checks(
                self.fragments,
                self.decided.day,
                self.normative,
                commune=self.by_commune and not signed,
                entered=self.effective,
            ),
        )
        points = {entry.matter.id: entry for entry in result}
        confirmed = {edit.matter: edit for edit in self.edits}
        return [
            point if point.why == FORBIDDEN else replace(point, settled=confirmed.get(id))
            for id, point in points.items()
        ]

    def _submission_checks(self) -> Iterator[Point]:
        """Yield the points that are asked only before the text is locked."""
        yield from gap_checks(self.fragments)
        yield from numbering_checks(self.fragments)
        yield from signer_checks(self.signer, self._unable, is_substitute=self.certified_by_other)

    @property
    def substitute_reason(self) -> str:
        """The reason that was confirmed for a substitute certifier, if there is one."""
        points = (point for point in self.checks if point.why == SUBSTITUTE)
        return next((point.settled.reason for point in points if point.settled), "")

    @property
    def by_commune(self) -> bool:
        named = COMMUNE.search(self.account.export.session.council)
        return bool(named) or current_profile().is_commune

    @property
    def heading(self) -> bool:
        """Whether council and session stand above the text, as in individual resolutions."""
        if self.locked and self._stored.locked:
            return has_heading(self.official(), self.account.export.session)
        return not self.normative or bool(self._stored.heading)

    @property
    def points(self) -> list[Point]:
        return [*self.revised.points, *self.checks]

    @property
    def normative(self) -> bool:
        """Whether it is a normative legal act: as chosen, or else guessed from its draft."""
        chosen = self._stored.normative
        if chosen is None:
            return self.drafted.numbered_by_year or seems_normative(self.title)
        return bool(chosen)

    @property
    def recipients(self) -> list[str]:
        return self._stored.recipients or self.usual_recipients(self.normative)

    def usual_recipients(self, normative: bool) -> list[str]:
        """Return the default recipients: the draft's, or else the office's usual ones."""
        if self.withheld:
            return [text("vi", "resolutions.to_closed")]
        if self.drafted.recipients:
            return self.drafted.recipients
        level = "commune" if self.by_commune else "province"
        key = f"resolutions.to_{level}_{'normative' if normative else 'individual'}"
        return self._usual.get(normative) or text("vi", key).split("; ")

    def unlisted(self, connection: Connection, today: date) -> list[str]:
        """Return the bodies that its articles name, and that are not among its recipients."""
        if self.locked or self.withheld:
            return []
        blocks = (fragment.block for fragment in self.revised.fragments if not fragment.annex)
        articles = (block for block in blocks if getattr(block, "style", "") != Style.BASIS)
        return named_bodies(connection, words_of(articles), today, self.recipients)

    @property
    def proposed(self) -> set[str]:
        """The names of the details that are only a default, and not yet saved or submitted."""
        if self._stored.normative is not None:
            return set()
        recipients = self.drafted.recipients or self._usual.get(self.normative)
        given = {"effective": self.effect_in_text, "recipients": recipients}
        return {name for name, known in given.items() if not known}

    @cached_property
    def _stated_date(self) -> EffectiveDate | None:
        return main_date(self.revised.fragments, self.decided.day)

    @property
    def effect_in_text(self) -> date | None:
        """The day of effect, if the text states it exactly."""
        return self._stated_date.day if self._stated_date and self._stated_date.exact else None

    @property
    def effective(self) -> date:
        """The day of effect: from the text, or else as entered, or else the usual one."""
        chosen = self.effect_in_text or self._stored.effective
        return chosen or self.usually_effective(self.normative)

    def usually_effective(self, normative: bool) -> date:
        """Return the earliest day that the text allows, or else that which the law allows."""
        earliest = self._stated_date.day if self._stated_date else None
        return earliest or self.decided.day + NOTICE * normative

    @property
    def details(self) -> tuple[object, ...]:
        """The values that the form of details shows, to notice a change meanwhile."""
        dates = self.effective, self._stored.expires
        return self.title, self.normative, *dates, self.recipients, self.signer, self.heading

    @cached_property
    def fragments(self) -> list[Fragment]:
        """The text as it is certified."""
        return self.as_printed(self.revised.fragments)

    def as_printed(self, fragments: list[Fragment]) -> list[Fragment]:
        """Return a text with the heading, the enacting clause and the day of effect added."""
        session, day = self.account.export.session, self.decided.day
        return add_enacting_text(fragments, session, day, self.effective, heading=self.heading)

    @property
    def next_edit(self) -> int:
        return max((edit.number for edit in self.edits), default=0) + 1

    @cached_property
    def blanks(self) -> list[str]:
        """The keys of the paragraphs that still lack a number or a date."""
        return blanks_in(self.fragments)

    @cached_property
    def open_count(self) -> int:
        """How many points, lapsed edits and blanks must be settled before it is submitted."""
        points = sum(point.open for point in self.points)
        return points + len(self.revised.lapsed) + len(self.blanks)

    @property
    def behind(self) -> bool:
        """Whether the stored row does not yet reflect the current votes."""
        return self._stored.basis != self.decided.basis

    @cached_property
    def stage(self) -> str:
        """How far it is.

        Before submission: "rejected", "groundless" (it rests on an annulled or replaced vote),
        "reading" (its draft is being parsed), "textless", "open" (points are unsettled), "returned"
        or "ready". Afterwards: its paper's state, or "overtaken" if the votes have changed since.
        """
        if self.locked:
            stands = self.decided.supports(self._stored.submitted_on)
            return str(self._stored.state) if stands else "overtaken"
        if not self.decided.passed:
            return "rejected"
        if self.decided.lost_ground:
            return "groundless"
        unread = has_unread_annex(self.row) or lacks_details(self.row) or lacks_voted(self.row)
        if self.behind or self._stored.reading or unread:
            return "reading"
        if not self.draft:
            return "textless"
        if self.open_count:
            return "open"
        return "returned" if self._stored.state in (State.RETURNED, State.ANNULLED) else "ready"

    @property
    def may_be_submitted(self) -> bool:
        return self.stage in ("ready", "returned")

    @property
    def unmended(self) -> bool:
        """Whether it was returned, and would be submitted again without any change."""
        if self.stage != "returned" or self._stored.state != State.RETURNED:
            return False
        was = self._stored.locked
        if not was or self._stored.submitted_on != self.decided.basis:
            return False
        before = convert(was, Official)
        return before == self.official(before.made_at)

    def official(self, now: int = 0) -> Official:
        """Return the paper: as it was submitted while it is locked, else as it would be."""
        if self.locked and self._stored.locked:
            return convert(self._stored.locked, Official)
        session, body = self.account.export.session, [p for p in self.fragments if not p.annex]
        return Official(
            kind=text("vi", "resolutions.paper_kind"),
            title=self.title,
            council=session.council,
            blocks=tuple(fragment.block for fragment in body),
            signers=(self.signer,),
            recipients=tuple(self.recipients),
            annexes=tuple(annexes_in(self.fragments)),
            place=place_of(session.council),
            mark=self.account.export.mark,
            made_at=now,
        )

    @property
    def origin(self) -> str:
        subject = subject_of(self.account.session, self.item)
        return origin_name(self.account.export.session.council, subject)

    @property
    def signer(self) -> Signer:
        """Who certifies it: the chosen person, or else the usual one."""
        chosen = self._stored.signer, self._stored.capacity
        return certifier(self.account.export, self.account.chair, *chosen)

    @property
    def certified_by_other(self) -> bool:
        """Whether somebody other than the council's chair certifies it."""
        return certifies_for_chair(self.account, self.signer)


def find_voted_resolution(
    connection: Connection, account: Account, item: str, today: date | None = None
) -> VotedResolution | None:
    """Return the resolution of one item, or None if the session has not voted on one."""
    voted = resolutions_of(connection, account, today)
    return next((resolution for resolution in voted if resolution.item == item), None)


def resolutions_of(
    connection: Connection, account: Account, today: date | None = None
) -> list[VotedResolution]:
    """Return each draft resolution that a session has voted on.

    With `today`, their points also ask about a signer who has left or cannot act by then.
    """
    unable: set[str] = set()
    if today:
        unable = former_leaders(connection, today)
        unable.update(list_obstacles(connection, Action.WORK, today))
    rows = resolutions_by_item(connection, account.session)
    usual = {row.normative: row.recipients for row in connection.execute(select(usual_recipients))}
    return [
        VotedResolution(account, draft_decision, rows.get(draft_decision.item), usual, unable)
        for draft_decision in draft_decisions(account)
    ]
