"""Joins a paper's draft, the user's edits and its edition into the paper that is shown.

The draft is that wording: facts, which are fixed, and a text that may be edited.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property

import msgspec
from sqlalchemy import Connection

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.fingerprints import fingerprint_of
from office.papers.outgoing.issuers import Issuer, get_issuer
from office.papers.outgoing.operations import CORRECTION, UNISSUED, State
from office.papers.outgoing.recipients import addressees
from office.papers.outgoing.series import LETTER, RESOLUTION, TYPE_CODES
from office.papers.paperwork import corrections, store
from office.papers.paperwork.answers import Answers, decode_answers
from office.papers.paperwork.comparison import Comparison
from office.papers.paperwork.drafts import FACTS_HERE, PaperDraft, load_draft, paper_path, say
from office.papers.paperwork.facts import RecordBlock, Rule
from office.papers.paperwork.review import Review
from office.papers.paperwork.secrecy import is_withheld
from office.papers.paperwork.store import Edition, StoredText
from office.papers.paperwork.word import origin_name
from office.papers.paperwork.word_body import current_body, decode_body, follow_record
from office.text.official.document import Block, Official, Paragraph, ReturnedBody, Style
from office.text.official.finishing import without_type
from office.text.official.marks import plain_text
from office.text.official.prose import blocks_of, words_of
from office.text.official.texts import territory_of

_WORDING = ("title", "facts", "same_facts", "text", "quoted", "fields", "annexes")


@dataclass(frozen=True)
class AssembledPaper:
    subject: str
    draft: PaperDraft
    issuer: Issuer
    stored: StoredText
    edition: Edition | None
    replaces: Edition | None  # the issued or annulled paper that this one names
    withheld: bool  # its standing edition mentions a state secret
    recorded: PaperDraft | None = (
        None  # the record's own, if `draft` has the changes that it asks for
    )
    first_subject: str = ""  # of the paper that a correction goes back to
    tasks_from: tuple[Block, ...] | None = None  # that paper's body, if tasks were made from it

    @property
    def path(self) -> str:
        return paper_path(self.subject)

    @property
    def series(self) -> str:
        return self.issuer.series(self.draft.type)

    @property
    def locked(self) -> bool:
        """Whether it can no longer be edited, because it is submitted, numbered or issued."""
        edition = self.edition
        if edition and self.draft.entered:
            return edition.state != State.ENTERED
        return edition is not None and (edition.stands or edition.state == State.ENTERED)

    @property
    def only_entered(self) -> bool:
        """Whether the register has it without its words. It is then worded as the record is now."""
        is_entered = bool(self.edition and self.locked and self.edition.only_entered)
        return is_entered and not self.withheld

    @property
    def corrects(self) -> bool:
        return self.subject.startswith(f"{CORRECTION}:")

    @property
    def title(self) -> str:
        return self.stored.title or self.draft.title

    @property
    def text(self) -> str:
        return self.stored.text or self.draft.text

    @property
    def facts(self) -> str:
        facts = self.draft.facts
        return facts if isinstance(facts, str) else words_of(facts)

    @property
    def proposed_recipients(self) -> tuple[str, ...]:
        """The draft's recipients, with the line for the files if they lack one."""
        names = self.draft.recipients
        return names if addressees(names)[1] else (*names, say("paperwork.kept_by"))

    @property
    def recipients(self) -> tuple[str, ...]:
        """The edition's recipients once it is in the register, or else the edited or proposed."""
        if self.edition and (self.locked or self.draft.entered):
            return self.edition.recipients
        return tuple(self.stored.recipients.splitlines()) or self.proposed_recipients

    @cached_property
    def upload(self) -> ReturnedBody | None:
        """The body as it was finished in Word. It takes the place of facts and text."""
        return decode_body(self.stored.upload)

    @property
    def words_kept(self) -> bool:
        """Whether its words are stored. Earlier releases kept some only in the edition's files."""
        kept = self.stored.submitted_facts or self.stored.submitted_text
        return not self.locked or (bool(kept) and not self.only_entered)

    @property
    def outdated(self) -> bool:
        """Whether the record has changed since the paper was submitted, or else edited."""
        if not self.locked:
            is_fixed = self.upload.origin is None if self.upload else bool(self.stored.text)
            edited = is_fixed and not self.draft.settled
            unchanged = ("", fingerprint_of(self.draft.text))  # a migrated text has no fingerprint
            return bool(edited) and self.stored.proposed not in unchanged
        replaced = self.edition is not None and self.edition.replaced_by is not None
        comparable = self.words_kept and not (self.stored.old_wording or self.draft.snapshot)
        same = {self.facts, self.draft.same_facts or self.facts}
        return comparable and not replaced and self.stored.submitted_facts not in same

    @cached_property
    def proposed(self) -> tuple[Block, ...]:
        """Its blocks as the record words them. A submitted paper has the facts of that day."""
        return self._worded(self._words()[0], self._proposed_text)

    @property
    def _proposed_text(self) -> str:
        """The editable text as the record words it, without the user's edits."""
        return self.draft.text if self.stored.text and not self.draft.settled else self._words()[1]

    @cached_property
    def body(self) -> tuple[Block, ...]:
        """Its blocks, without the sentence that names a replaced paper."""
        if self.upload is None:
            return self._worded(*self._words())
        if self.locked and not self.only_entered:
            return tuple(self.upload.blocks)
        if self.upload.origin is None and self.draft.same_facts:  # perhaps an earlier release's
            former = self._worded(self.draft.same_facts, self._proposed_text)
            return tuple(follow_record(self.upload.blocks, former, self.proposed))
        return tuple(current_body(self.upload, self.proposed))

    @cached_property
    def review(self) -> Review:
        answers, draft = decode_answers(self.stored.answers), self.draft
        if self.edition and self.locked and self.edition.state not in UNISSUED:
            answers = Answers(kept=answers.kept)  # its module has taken the requests
        return Review(self._comparison(), answers, (self.recorded or draft).fields, draft.fields)

    def _comparison(self) -> Comparison:
        """Return the comparison with the record: of the body from Word, or else of the text.

        Without a Word file only the text can differ, since the editor offers nothing else.
        """
        draft = self.draft
        if draft.settled or self.withheld or not self.words_kept:
            return Comparison((), ())
        if self.tasks_from is not None:
            record = [RecordBlock(block, Rule.TEXT) for block in self.tasks_from]
            return Comparison(record, self.body, tasks_stay=True)
        facts, text = self._words()
        recorded = self._record_blocks(self.proposed, self._worded(facts, ""))
        in_text = self._record_blocks(blocks_of(self._proposed_text), ())
        return Comparison(
            record=recorded if self.upload else in_text,
            body=self.body if self.upload else blocks_of(text),
            titles=(draft.title, self.title),
            recipients=(
                draft.recipients,
                self.recipients if self.stored.recipients else draft.recipients,
            ),
            quoted=draft.quoted,
            binding=tuple(field.words for field in draft.fields),
            names_appointment=any(field.type in ("time", "place") for field in draft.fields),
            asks_about_work=not draft.text_gives_tasks,
            recommends=draft.type in ("report", "submission"),
            unchanged=()
            if self.upload
            else [block for block in recorded if block.rule is not Rule.TEXT],
        )

    def _record_blocks(self, blocks: Sequence[Block], facts: Sequence[Block]) -> list[RecordBlock]:
        """Pair each block with the rule for how far it may be changed."""
        marked = {
            Rule.RECORD: facts,
            Rule.VOTED: blocks_of(self.draft.voted),
            Rule.COUNT: blocks_of(self.draft.counts),
        }
        rules = {plain_text(block): rule for rule, covered in marked.items() for block in covered}
        return [RecordBlock(block, rules.get(plain_text(block), Rule.TEXT)) for block in blocks]

    @cached_property
    def official(self) -> Official:
        """The document to typeset, still without signers."""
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
            origin=origin_name(self.issuer.council, self.first_subject or self.subject),
        )

    def up_to_date(self) -> AssembledPaper:
        """Return the paper as it agrees with the record now, for readers' copies.

        A submitted edition is replaced by a fresh draft if it is outdated or withheld, or if its
        requests have not changed the record yet. That draft loses its edits if any of them differs
        from the record in a way that needs an answer.
        """
        is_current = not (self.outdated or self.withheld or self.recorded or self.only_entered)
        if self.locked and is_current:
            return self
        stored = self.stored
        if self.locked and not (self.recorded or self.only_entered):
            stored = msgspec.structs.replace(stored, upload="")
        draft, edition = self.recorded or self.draft, None if self.locked else self.edition
        current = replace(self, draft=draft, recorded=None, stored=stored, edition=edition)
        if current.review.questions:
            current = replace(
                current, stored=msgspec.structs.replace(stored, upload="", text="", title="")
            )
        return replace(current, edition=self.edition) if self.only_entered else current

    def _words(self) -> tuple[str, str]:
        """Return facts and text: as they were submitted, or else as they are now."""
        if self.draft.settled:
            return self.draft.settled.words, ""
        if self.locked and not self.only_entered:
            return self.stored.submitted_facts, self.stored.submitted_text
        return self.facts, self.text

    def _worded(self, facts: str, text: str) -> tuple[Block, ...]:
        """Return the blocks of a text, with the facts at its `FACTS_HERE` or else before it."""
        heading = (_enacting_body(self.issuer),) if self.draft.type == RESOLUTION else ()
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


def build_paper(
    connection: Connection, subject: str, draft: PaperDraft, council: str
) -> AssembledPaper:
    """Return the paper of a draft. It checks no rights, so a job can call it."""
    if draft.entered:
        edition = store.get_edition(connection, draft.entered.id)
        replaces = edition and corrections.corrected_edition(connection, edition.subject)
    elif draft.settled:
        edition = replaces = None
    else:
        edition = store.last_editions(connection, [subject]).get(subject)
        replaces = corrections.replaced_edition(connection, subject)
    stored = store.stored_text(connection, subject)
    is_issued = edition is not None and edition.state == State.ISSUED
    requested = None if is_issued else _as_requested(draft, decode_answers(stored.answers))
    first = corrections.first_subject(connection, subject)
    gave_tasks = draft.text_gives_tasks and first != subject
    return AssembledPaper(
        subject,
        requested or draft,
        get_issuer(connection, draft.issuer, council),
        stored,
        edition,
        replaces,
        withheld=edition is not None and is_withheld(connection, edition),
        recorded=draft if requested else None,
        first_subject=first,
        tasks_from=build_paper(connection, first, draft, council).body if gave_tasks else None,
    )


def reworded(draft: PaperDraft, answers: Answers) -> PaperDraft:
    """Return a draft as it reads once its requests are met. Its module may refuse them."""
    requests = answers.pending(draft.fields)
    if not (requests and draft.reword):
        return draft
    other = draft.reword({key: request.value for key, request in requests.items()})
    # A correction also goes to whoever got the first paper.
    recipients = dict.fromkeys((*other.recipients, *draft.also_to))
    words = {name: getattr(other, name) for name in _WORDING}
    return msgspec.structs.replace(draft, **words, recipients=tuple(recipients))


def _as_requested(draft: PaperDraft, answers: Answers) -> PaperDraft | None:
    """Return a draft with its requests met, or None if it has none.

    If its module now refuses them, return the draft marked as not ready to submit.
    """
    try:
        requested = reworded(draft, answers)
    except UserError:  # a value that was good when it was asked for, such as a day
        return msgspec.structs.replace(draft, lacks=draft.lacks or "paperwork.request_refused")
    return None if requested is draft else requested


def paper_in_force(
    connection: Connection, subject: str, draft: PaperDraft, council: str
) -> AssembledPaper:
    """Return a draft's paper, or the last correction of it that was issued."""
    paper = build_paper(connection, subject, draft, council)
    if paper.edition and paper.edition.replaced_by:
        latest = paper.edition.current
        return build_paper(connection, latest.subject, draft, council)
    return paper


def load_paper(request: PageRequest, subject: str) -> AssembledPaper | None:
    """Return a paper, or None if this user may not read it."""
    draft = load_draft(request, subject)
    if draft is None:
        return None
    return build_paper(request.db, subject, draft, request.site.council())
