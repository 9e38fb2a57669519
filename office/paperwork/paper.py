"""Joins a paper's draft, the user's edits and its edition into the paper that is shown."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING

import msgspec

from office.kit.fingerprints import fingerprint_of
from office.official.document import Official, Paragraph, ReturnedBody, Style
from office.official.finishing import without_type
from office.official.prose import blocks_of, words_of
from office.official.texts import territory_of
from office.outgoing.issuers import get_issuer
from office.outgoing.operations import CORRECTION, State
from office.outgoing.recipients import addressees
from office.outgoing.series import LETTER, RESOLUTION, TYPE_CODES
from office.paperwork import corrections, store
from office.paperwork.drafts import FACTS_HERE, load_draft, paper_path, say
from office.paperwork.figures import Difference, find_differences
from office.paperwork.secrecy import is_withheld

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.requests import PageRequest
    from office.official.document import Block
    from office.outgoing.issuers import Issuer
    from office.paperwork.drafts import Draft
    from office.paperwork.store import Edition, StoredText


@dataclass(frozen=True)
class Paper:
    subject: str
    draft: Draft
    issuer: Issuer
    stored: StoredText
    edition: Edition | None
    replaces: Edition | None  # the issued or annulled paper that this one names
    withheld: bool  # its standing edition tells of a state secret

    @property
    def path(self) -> str:
        return paper_path(self.subject)

    @property
    def series(self) -> str:
        return self.issuer.series(self.draft.type)

    @property
    def locked(self) -> bool:
        edition = self.edition
        if edition and self.draft.entered:
            return edition.state != State.ENTERED
        return edition is not None and (edition.stands or edition.state == State.ENTERED)

    @property
    def only_entered(self) -> bool:
        """Whether the register has it without its words. It is then worded as the record is now."""
        return (
            bool(self.edition and self.locked and self.edition.only_entered) and not self.withheld
        )

    @property
    def corrects(self) -> bool:
        """Whether it is the correction of an issued paper."""
        return self.subject.startswith(f"{CORRECTION}:")

    @property
    def title(self) -> str:
        return self.stored.title or self.draft.title

    @property
    def text(self) -> str:
        return self.stored.text or self.draft.text

    @property
    def facts(self) -> str:
        """What the record says now."""
        facts = self.draft.facts
        return facts if isinstance(facts, str) else words_of(facts)

    @property
    def proposed_recipients(self) -> tuple[str, ...]:
        names = self.draft.recipients
        return names if addressees(names)[1] else (*names, say("paperwork.kept_by"))

    @property
    def recipients(self) -> tuple[str, ...]:
        if self.edition and (self.locked or self.draft.entered):
            return self.edition.recipients
        return tuple(self.stored.recipients.splitlines()) or self.proposed_recipients

    @cached_property
    def upload(self) -> ReturnedBody | None:
        """The body as it was finished in Word. It takes the place of facts and text."""
        stored = self.stored.upload
        return msgspec.json.decode(stored, type=ReturnedBody) if stored else None

    @property
    def words_kept(self) -> bool:
        """Whether its words are known. A module once kept them only in the edition's files."""
        kept = self.stored.submitted_facts or self.stored.submitted_text
        return not self.locked or (bool(kept) and not self.only_entered)

    @property
    def outdated(self) -> bool:
        """Whether the record has changed since the paper was submitted, or else edited."""
        if not self.locked:
            edited = (self.stored.text or self.upload) and not self.draft.settled
            unchanged = ("", fingerprint_of(self.draft.text))  # a migrated text has no fingerprint
            return bool(edited) and self.stored.proposed not in unchanged
        replaced = self.edition is not None and self.edition.replaced_by is not None
        comparable = self.words_kept and not (self.stored.old_wording or self.draft.snapshot)
        same = {self.facts, self.draft.same_facts or self.facts}
        return comparable and not replaced and self.stored.submitted_facts not in same

    @cached_property
    def differences(self) -> list[Difference]:
        """The lines of the record that the uploaded body words otherwise."""
        return find_differences(*self._words(), self.upload.blocks) if self.upload else []

    @cached_property
    def body(self) -> tuple[Block, ...]:
        """Its blocks, without the sentence that names a replaced paper."""
        return tuple(self.upload.blocks) if self.upload else self._worded()

    @cached_property
    def official(self) -> Official:
        blocks, type, settled = self.body, self.draft.type, self.draft.settled
        return Official(
            kind="" if type == LETTER else say(f"outgoing.type_{type}").upper(),
            title=without_type(self.title, say(f"outgoing.type_{type}")),
            council=self.issuer.letterhead,
            place=self.issuer.place,
            blocks=corrections.with_replacement_note(self.replaces, blocks),
            recipients=self.recipients,
            annexes=() if self.locked and self.draft.snapshot else self.draft.annexes,
            number=settled.notation if settled else "",
            day=settled.day.isoformat() if settled and settled.day else "",
            numbered=type in TYPE_CODES,
        )

    def up_to_date(self) -> Paper:
        """Return it for copies that must tell what the record says now.

        An outdated edition gives way to a draft of its text. So does an unsigned Word file whose
        figures differ.
        """
        if self.locked:
            is_stale = self.outdated or self.withheld
        else:
            is_stale = any(difference.in_figures for difference in self.differences)
        stored = msgspec.structs.replace(self.stored, upload="")
        return replace(self, edition=None, stored=stored) if is_stale else self

    def _words(self) -> tuple[str, str]:
        """Return facts and text: as they were submitted, or else as they are now."""
        if self.draft.settled:
            return self.draft.settled.words, ""
        if self.locked and not self.only_entered:
            return self.stored.submitted_facts, self.stored.submitted_text
        return self.facts, self.text

    def _worded(self) -> tuple[Block, ...]:
        heading = (_enacting_body(self.issuer),) if self.draft.type == RESOLUTION else ()
        facts, text = self._words()
        before, _, after = text.rpartition(FACTS_HERE)
        before = before.replace(FACTS_HERE, "")
        if isinstance(self.draft.facts, str) or facts != self.facts:
            return (*heading, *blocks_of(f"{before}\n{facts}\n{after}"))
        return (*heading, *blocks_of(before), *self.draft.facts, *blocks_of(after))


def _enacting_body(issuer: Issuer) -> Paragraph:
    """Return the line above a resolution's grounds: `THƯỜNG TRỰC HỘI ĐỒNG NHÂN DÂN TỈNH …`."""
    body = re.split("HĐND|HỘI ĐỒNG NHÂN DÂN", issuer.name.upper())[0]
    name = f"{body} HỘI ĐỒNG NHÂN DÂN {territory_of(issuer.council).upper()}"
    return Paragraph(" ".join(name.split()), Style.CENTRED)


def build_paper(connection: Connection, subject: str, draft: Draft, council: str) -> Paper:
    """Return the paper of a draft. It checks no rights, so a job can call it."""
    if draft.entered:
        edition = store.get_edition(connection, draft.entered.id)
        replaces = edition and corrections.corrected_edition(connection, edition.subject)
    elif draft.settled:
        edition = replaces = None
    else:
        edition = store.last_editions(connection, [subject]).get(subject)
        replaces = corrections.replaced_edition(connection, subject)
    return Paper(
        subject,
        draft,
        get_issuer(connection, draft.issuer, council),
        store.stored_text(connection, subject),
        edition,
        replaces,
        withheld=edition is not None and is_withheld(connection, edition),
    )


def paper_in_force(connection: Connection, subject: str, draft: Draft, council: str) -> Paper:
    """Return a draft's paper, or the last correction of it that was issued."""
    paper = build_paper(connection, subject, draft, council)
    if paper.edition and paper.edition.replaced_by:
        latest = paper.edition.current
        return build_paper(connection, latest.subject, draft, council)
    return paper


def load_paper(request: PageRequest, subject: str) -> Paper | None:
    """Return a paper, or None if this user may not read it."""
    draft = load_draft(request, subject)
    if draft is None:
        return None
    with request.site.office.connect() as connection:
        return build_paper(connection, subject, draft, request.site.council())
