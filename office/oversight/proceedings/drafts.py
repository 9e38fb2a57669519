"""Drafts a meeting's paper, applies the clerk's edits, and submits it for signing."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property, partial

import msgspec
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.meeting.state.host_state import Host, Note, NoteKind
from office.casework.petitions.directory import Directory, body_key
from office.decisions.record.account import Account, to_local_time
from office.decisions.record.personal_reasons import without_reasons
from office.decisions.record.transcripts.queries import speech_texts
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.rights.bodies import Body
from office.kit.shortcuts import or_404
from office.oversight.ledger.tables import FROM_HEARING
from office.oversight.proceedings import corrections
from office.oversight.proceedings.appraisals import cite_submissions, list_submitters
from office.oversight.proceedings.assignees import bodies_named, with_proper_names
from office.oversight.proceedings.papers import (
    TYPES,
    Kind,
    MeetingEdition,
    MeetingPaperKey,
    editions_of,
    latest,
)
from office.oversight.proceedings.review import body_of, note_fields, record_blocks, requested_notes
from office.oversight.proceedings.tables import FragmentEdit, duties, editions, edits
from office.oversight.proceedings.wording import (
    TOPICS,
    Fragment,
    Writer,
    promiser,
    say,
)
from office.oversight.supervision.teams import is_assembly_team
from office.papers.outgoing.issuers import Issuer, get_issuer, issuer_of
from office.papers.outgoing.operations import STANDING, State
from office.papers.outgoing.recipients import addressees
from office.papers.outgoing.series import DELEGATION, symbol_of
from office.papers.paperwork.answers import Answers, decode_answers
from office.papers.paperwork.comparison import Comparison
from office.papers.paperwork.corrections import replacement_note
from office.papers.paperwork.drafts import RecordField
from office.papers.paperwork.recipients import named_bodies
from office.papers.paperwork.review import Review
from office.papers.paperwork.signers import Places, choose_signers, meeting_signers
from office.papers.paperwork.store import get_edition, rewritten_blocks, store_text, stored_text
from office.papers.paperwork.submitting import Typeset, submit_typeset
from office.papers.paperwork.word import origin_name
from office.papers.paperwork.word_body import current_body, decode_body, encode_body
from office.sessions.documents.tables import paper_items
from office.text.official.document import Block, Official, ReturnedBody, Signer
from office.text.official.texts import lower_first

MAX_TEXT = 8000
MAX_TITLE = 1000
BINDING = {Kind.CONCLUSIONS: NoteKind.CONCLUSION, Kind.HEARING: NoteKind.PROMISE}


@dataclass
class MeetingPaperDraft:
    paper: MeetingPaperKey
    account: Account
    host: Host
    issuer: Issuer
    held_on: date
    originals: dict[str, Fragment]  # as the record words them, by key
    edits: dict[str, FragmentEdit]
    directory: Directory
    series: str
    symbol: str
    standing: MeetingEdition | None  # the last edition that is issued or on its way
    correcting: bool  # that edition is issued, and this draft is to replace it
    submitters: list[str]  # of what it appraises
    subject: str  # of the standing edition, or else of the next
    upload: ReturnedBody | None
    typed_recipients: list[str]  # those of the uploaded file, if it changed them
    bound: list[str]  # the bodies that its conclusions and promises name
    answers: Answers  # `account` has the notes as its requests leave them
    recorded_fields: list[RecordField]  # of the notes as the journal has them

    @property
    def locked(self) -> bool:
        """Whether it was submitted, and so can no longer be edited."""
        return self.standing is not None and not self.correcting

    @property
    def path(self) -> str:
        return self.paper.correction_path if self.correcting else self.paper.path

    @property
    def differs(self) -> bool:
        """Whether its words differ from those of the standing edition."""
        if self.standing is None:
            return False
        return _content(self.lines) != _content(corrections.fragments_of(self.standing))

    @property
    def record_changed(self) -> bool:
        """Whether the journal has changed what the standing edition says.

        A difference that only comes from a new release's wording does not count.
        """
        edition = self.standing
        if edition is None or edition.withheld or edition.head == self.account.export.head.digest:
            return False
        return self.differs

    @cached_property
    def lines(self) -> list[Fragment]:
        """Its title and then its body, with the clerk's edits."""
        return [
            replace(fragment, text=self.edits[key].text) if key in self.edits else fragment
            for key, fragment in self.originals.items()
        ]

    @property
    def outdated(self) -> list[str]:
        """The keys of changed fragments whose source in the record has changed since."""
        return [
            key
            for key, edit in self.edits.items()
            if key not in TOPICS and edit.original != self.originals[key].text
        ]

    @property
    def warnings(self) -> list[Fragment]:
        """The printed fragments that whoever submits the paper must confirm."""
        return [fragment for fragment in self.lines if fragment.warning and fragment.text]

    @property
    def shown(self) -> object:
        """The content that a user must have seen to submit it. Forms carry its fingerprint."""
        return (self.lines, self.body) if self.upload else self.lines

    @cached_property
    def proposed(self) -> list[Block]:
        return body_of(self._record)

    @cached_property
    def body(self) -> list[Block]:
        """Its body as it is printed: from the uploaded Word file, or else from its fragments."""
        if self.locked:
            return self.upload.blocks if self.upload else body_of(self._written)
        body = current_body(self.upload, self.proposed) if self.upload else body_of(self._written)
        screen = partial(without_reasons, reasons=self.account.personal_reasons)
        return list(rewritten_blocks(body, screen))

    @property
    def _written(self) -> list[Fragment]:
        """Its fragments as they were submitted if it is locked, or else as they are now."""
        if self.standing and self.locked and not self.standing.withheld:
            return corrections.fragments_of(self.standing)
        return self.lines

    @property
    def _record(self) -> list[Fragment]:
        """Its fragments without the edits that were made on the page."""
        return [
            self.originals[fragment.key] if fragment.key in self.edits else fragment
            for fragment in self._written
        ]

    @cached_property
    def review(self) -> Review:
        """How it differs from the record, and what was answered on that."""
        fields = note_fields(self.duties, self._record)
        comparison = Comparison(
            record=record_blocks(self._record, self.account.notes),
            body=self.body,
            titles=(self._record[0].text, self._written[0].text),
            recipients=(self.proposed_recipients, self.recipients),
            recommends=self.paper.kind is Kind.APPRAISAL,
        )
        finder = self._first_body_in if self.paper.kind in BINDING else None
        return Review(comparison, self.answers, self.recorded_fields, fields, finder)

    @property
    def known_bodies(self) -> list[str]:
        """The names of all bodies that have not been dissolved."""
        return [unit.name for unit in self.directory.units.values() if unit.last_day is None]

    def bodies_of(self, note: Note) -> list[Body]:
        """Return the bodies that a conclusion or promise binds, its lead first."""
        return bodies_named(self.directory, note.assignee)

    def _first_body_in(self, words: str) -> str:
        """Return the known body that a text names first, or "" if it names none."""
        places = {name: words.casefold().find(name.casefold()) for name in self.known_bodies}
        named = (name for name, place in places.items() if place >= 0)
        return min(named, key=lambda name: (places[name], -len(name)), default="")

    @property
    def duties(self) -> list[Note]:
        """The conclusions and promises that this paper puts into force."""
        return _duties(self.paper, self.account)

    @property
    def obstacle(self) -> str:
        """The catalogue key of why it cannot be submitted, if anything."""
        if not all(sitting.closed_at for sitting in self.account.export.sittings):
            return "proceedings.not_over"
        if any(note.kind is NoteKind.PROMISE and not note.assignee for note in self.duties):
            return "proceedings.promiser_needed"
        if self.correcting and not (self.differs or self.upload):
            return "proceedings.nothing_corrected"
        concludes = self.paper.kind in (Kind.CONCLUSIONS, Kind.APPRAISAL)
        # A notice of conclusions may consist of the result of a vote alone.
        voted = not self.paper.item and any(key.startswith("decision:") for key in self.originals)
        needs_conclusion = concludes and not (voted or self.correcting)
        if needs_conclusion and not any(fragment.note for fragment in self.lines):
            return "proceedings.conclusion_needed"
        return ""

    @property
    def places(self) -> Places:
        """The people who may sign, by signature field."""
        is_minutes = self.paper.kind is Kind.MINUTES
        return meeting_signers(
            self.account.export, self.account.chair, self.host, minutes=is_minutes
        )

    @property
    def recipients(self) -> list[str]:
        return self.typed_recipients or self.proposed_recipients

    @property
    def proposed_recipients(self) -> list[str]:
        assigned = (body.body for note in self.duties for body in self.bodies_of(note))
        names = [*self.host.invited, *assigned, *self.bound]
        names = [str(self.directory.body(name)["body"]) for name in names if name]
        if self.paper.kind is Kind.APPRAISAL:
            names = say("appraisal_recipients").splitlines()
            usual = tuple(map(body_key, names))  # "UBND tỉnh" is among them
            names += [name for name in self.submitters if not body_key(name).startswith(usual)]
        elif self.paper.kind is Kind.MINUTES:
            names = []
        names += [say("to_members", body=body.name) for body in self.host.bodies]
        if self.standing:  # whoever got the replaced edition must get its correction
            names += addressees(self.standing.recipients)[0]
        distinct = {body_key(name): name for name in names}
        return [*distinct.values(), say("to_files")]

    def signers(self, chosen: Mapping[str, str]) -> tuple[Signer, ...]:
        """Return the chosen or usual signers. A chair who also took the minutes signs once."""
        signers = choose_signers(self.places, chosen)
        return tuple({signer.person: signer for signer in signers}.values())

    def official(self, chosen: Mapping[str, str], recipients: Sequence[str], now: int) -> Official:
        """Return the document to typeset, with the `chosen` signers by field."""
        return Official(
            kind=say(f"kind_{self.paper.kind}"),
            title=" ".join(self.lines[0].text.split()),
            council=self.issuer.letterhead,
            symbol=self.symbol,
            place=self.issuer.place,
            blocks=tuple(self.body),
            signers=self.signers(chosen),
            recipients=tuple(recipients),
            mark=self.account.export.mark,
            made_at=now,
            origin=origin_name(self.issuer.council, self.paper.subject),
        )


def _content(fragments: Sequence[Fragment]) -> list[str]:
    """Return the texts of a paper's fragments, without those that name a replaced edition."""
    return [
        fragment.text
        for fragment in fragments
        if fragment.text and not fragment.key.startswith(corrections.PREFIX)
    ]


def load_draft(
    connection: Connection,
    paper: MeetingPaperKey,
    account: Account,
    about: str = "",
    *,
    correct: bool = False,
) -> MeetingPaperDraft:
    """Draft a paper from a meeting's account and the stored edits.

    `about` is the title of the council's item that it appraises. With `correct`, an issued paper
    gets the draft of its correction. Raise `UserError` if the paper's item is secret, or an item
    has become secret since the account was read.
    """
    marked = connection.scalars(select(paper_items.c.item).filter_by(session=paper.session))
    if not account.secret.issuperset(marked):
        raise UserError("changed_meanwhile")
    if paper.item and paper.item not in account.items.keys() - account.secret:
        raise UserError("proceedings.withheld")
    host = or_404(account.host)
    speeches = speech_texts(connection, paper.session)
    directory = Directory(connection)

    def writer_of(record: Account) -> Writer:
        named = replace(record, notes=with_proper_names(record.notes, directory))
        return Writer(named, host, speeches)

    writer = writer_of(account)
    held_on = to_local_time(writer.sitting.opened_at or "").date()
    issuer = issuer_of(host.bodies[0], account.export.session.council)
    if is_assembly_team(connection, host.bodies[0]):
        issuer = get_issuer(connection, DELEGATION, issuer.council)
    series = issuer.series(TYPES[paper.kind])
    history = editions_of(connection, paper)
    standing = latest(history, *STANDING)
    correcting = bool(correct and standing and standing.state == State.ISSUED)
    submissions = cite_submissions(connection, paper) if paper.item else ""
    fragments = writer.lines(paper, about, submissions)
    subject = paper.subject
    if standing:
        subject = paper.subject_after(standing.id) if correcting else standing.subject
    stored = stored_text(connection, subject)
    upload, answers = decode_body(stored.upload), decode_answers(stored.answers)
    fields = note_fields(_duties(paper, account), fragments)
    if requests := answers.pending(fields):
        account = replace(account, notes=requested_notes(account.notes, requests, directory))
        fragments = writer_of(account).lines(paper, about, submissions)
    notes = _duties(paper, account)
    replaced = standing if correcting else latest(history, State.ANNULLED)
    if replaced:
        added = corrections.replacement_fragments(replaced)
        if correcting and paper.kind in BINDING and not replaced.withheld:
            added += corrections.changed_duties(connection, replaced, notes, fragments)
        fragments[-1:-1] = added  # before the closing sentence
        if upload and upload.origin is None and (correcting or not standing):
            old = get_edition(connection, replaced.id)
            upload.blocks[-1:-1] = replacement_note(old, upload.blocks)
    words = "\n".join(note.text for note in notes)
    listed = filter(None, (*host.invited, *(note.assignee for note in notes), issuer.name))
    line_edits = fetch_all(
        connection, FragmentEdit, select(edits).filter_by(session=paper.session, name=paper.name)
    )
    changed = {edit.key: edit for edit in line_edits}
    originals = {
        fragment.key: fragment
        for fragment in fragments
        if fragment.text or fragment.hint or fragment.key in changed
    }
    return MeetingPaperDraft(
        paper=paper,
        account=account,
        host=host,
        issuer=issuer,
        held_on=held_on,
        originals=originals,
        edits={key: edit for key, edit in changed.items() if key in originals},
        directory=directory,
        series=series,
        symbol=symbol_of(connection, series, held_on),
        standing=standing,
        correcting=correcting,
        submitters=list_submitters(connection, paper),
        subject=subject,
        upload=upload,
        typed_recipients=stored.recipients.splitlines(),
        bound=named_bodies(connection, words, held_on, listed) if notes else [],
        answers=answers,
        recorded_fields=fields,
    )


def _duties(paper: MeetingPaperKey, account: Account) -> list[Note]:
    kinds = (NoteKind.CONCLUSION, BINDING[paper.kind]) if paper.kind in BINDING else ()
    return [
        replace(note, assignee=promiser(account, note)) if note.kind is NoteKind.PROMISE else note
        for note in account.notes
        if note.kind in kinds
    ]


def save_fragment(tx: Change, draft: MeetingPaperDraft, key: str, words: str | None) -> None:
    """Store a clerk's words for a fragment, or with None restore the record's words."""
    paper = draft.paper
    fragment = or_404(draft.originals.get(key))
    if draft.locked:
        raise UserError("proceedings.locked")
    if fragment.figures or fragment.note:
        raise UserError("proceedings.from_record")
    words = fragment.text if words is None else "\n".join(words.strip().splitlines())
    limit = MAX_TITLE if key == "title" else MAX_TEXT
    if len(words) > max(limit, len(fragment.text)):
        raise UserError("parts.too_long", count=len(words), limit=limit)
    if key == "title" and not words:
        raise UserError("title_needed")
    line_id = {"session": paper.session, "name": paper.name, "key": key}
    tx.connection.execute(edits.delete().filter_by(**line_id))
    if words != fragment.text:
        values = {
            "item": fragment.item or paper.item,
            "original": fragment.text,
            "author": tx.by.actor,
        }
        tx.connection.execute(edits.insert().values(**line_id, **values, text=words))


def submit_draft(tx: Change, draft: MeetingPaperDraft, files: Typeset) -> int:
    paper = draft.paper
    if draft.locked:
        raise UserError("outgoing.already_submitted")
    fragments = draft.lines
    if draft.upload:
        store_text(tx.connection, draft.subject, upload=encode_body(draft.body, draft.proposed))
        # The file may mention any of these items, so it is withheld if one becomes secret.
        items = [paper.item] if paper.item else draft.account.items
        fragments = [*fragments, *(Fragment(f"word:{item}", "", item=item) for item in items)]
    id = submit_typeset(
        tx,
        files,
        draft.subject,
        paper.path,
        session=paper.session,
        head=draft.account.export.head.digest,
        title=f"{files.official.kind.capitalize()} {lower_first(files.official.title)}",
    )
    edition = editions.insert().values(
        paper=id,
        kind=paper.kind,
        item=paper.item,
        body=draft.host.bodies[0].name,
        held_on=draft.held_on,
        lines=msgspec.to_builtins(fragments),
    )
    tx.connection.execute(edition)
    for note in draft.duties:
        duty = duties.insert().values(
            paper=id,
            subject=subject_of(paper.session, note),
            item=note.item,
            text=note.text,
            assignee=note.assignee,
            due=date.fromisoformat(note.due) if note.due else None,
        )
        tx.connection.execute(duty)
    return id


def subject_of(session: int, note: Note) -> str:
    if note.kind is NoteKind.PROMISE:
        return f"promise:{session}{FROM_HEARING}{note.id}"
    return f"meeting:{session}:{note.id}"
