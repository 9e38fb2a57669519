"""Supplies the papers of letters to the editor in `paperwork`, and sends them as files.

The editor sees only the placeholder `WRITER`; the citizen's name is filled in on printing.
"""

from collections.abc import Mapping
from functools import partial

from msgspec import structs
from msgspec.structs import replace
from sqlalchemy import Connection, Engine, select
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.errors import NotFound
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.casework.letters import amending, operations, papers, store
from office.casework.letters.identity import Identities, Writer
from office.casework.letters.identity_views import after_look
from office.casework.letters.paper_privacy import printed_name, save_edits
from office.casework.letters.papers import StepWithPaper
from office.casework.letters.permissions import KEEP, READ
from office.casework.letters.progress import VOID
from office.casework.letters.rules import TO_WRITER
from office.casework.letters.tables import Letter, letters, steps
from office.kit.changes import history
from office.kit.council.workspace import call_in_workspace
from office.kit.database.records import fetch_first
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.rendering import paper_mark
from office.kit.rights import actor_of, may
from office.papers.outgoing.operations import CORRECTION
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import Entered, PaperDraft, own_issuer, say
from office.papers.paperwork.paper import build_paper
from office.papers.paperwork.review import Review
from office.papers.paperwork.store import rewritten_blocks, stored_text
from office.text.official.document import Official, Paragraph, Signer
from office.text.official.files import MAKERS
from office.text.official.finishing import finish
from office.text.privacy.redaction import restore_name


class _LetterWithStep(Letter, frozen=True):
    step: int


def load_draft(request: PageRequest, key: str) -> PaperDraft | None:
    id = parse_id(key)
    query = select(letters).join(steps).where(steps.c.id == id, steps.c.paper.is_not(None))
    letter = fetch_first(request.db, Letter, query)
    if letter is None or key != str(id) or not may(actor_of(request), READ, letter):
        return None
    return _draft(request, letter, id)


def _draft(
    request: PageRequest,
    letter: Letter,
    id: int,
    addressed: bool = False,
) -> PaperDraft:
    settings, language = request.site.auth.settings, request.user.language
    draft = _read_only_draft(
        request.site.office, request.db, settings, language, letter, id, addressed
    )
    return replace(draft, may_edit=may(actor_of(request), KEEP, letter))


def check_numbering(office: Engine, settings: Settings, paper: int) -> None:
    """Refuse to number a letter's paper while its edited text disagrees with the record.

    These papers are never submitted for approval, where that check is usually made. Do nothing for
    a paper that belongs to no letter.
    """
    query = select(letters, steps.c.id.label("step")).join(steps).where(steps.c.paper == paper)
    with office.connect() as connection:
        if (letter := fetch_first(connection, _LetterWithStep, query)) is None:
            return

        def review() -> Review:
            draft = _read_only_draft(
                office, connection, settings, LANGUAGES[0], letter, letter.step
            )
            return build_paper(connection, papers.subject_of(letter.step), draft, "").review

        call_in_workspace(letter.workspace, review).require_settled()


def _read_only_draft(
    office: Engine,
    connection: Connection,
    settings: Settings,
    language: str,
    letter: Letter,
    id: int,
    addressed: bool = False,
) -> PaperDraft:
    """Build the draft of the paper of step `id`, with placeholders for the writer.

    `addressed` is true for the copy that names even a protected writer.
    """
    identities = Identities(connection, settings)
    shown, [masked] = identities.one(letter.writer), identities.masked([letter])
    course = papers.load_course(connection, letter, identities)
    step = next(step for step in course if step.id == id)
    assert step.paper is not None  # the callers ask only for steps that have a paper
    first, letter_path = papers.first_of(course, step), f"{store.PATH}/{letter.id}"
    named, file = addressed or shown.writer is not None, f"{letter_path}/papers/{id}"
    words_for = partial(papers.words_for, masked, named=named, protected=shown.protected)
    facts, words = words_for(course, step)
    if step.number and (kept := stored_text(connection, papers.subject_of(id))).submitted_facts:
        facts, words = kept.submitted_facts, kept.submitted_text
    corrections = (
        papers.subject_of(later.id)
        for later in course
        if later.paper_subject == f"{CORRECTION}:{step.paper}" and later.paper_state not in VOID
    )
    is_addressed = shown.protected and first.act in TO_WRITER

    def reword(values: Mapping[str, str]) -> PaperDraft:
        with office.connect() as reading:
            other = amending.amended(reading, first, values)
        facts, words = words_for(course, structs.replace(step, body=other.body, due=other.due))
        former = papers.former_bodies(course, step)
        recipients = papers.recipients_of(other.act, letter.code, other.body, *former)
        fields = amending.fields_of(course, other)
        return replace(draft, facts=facts, text=words, recipients=recipients, fields=fields)

    draft = PaperDraft(
        type=papers.SERIES[first.act],
        title=papers.proposed_title(first, letter.code),
        issuer=own_issuer(),
        facts=facts,
        text=words,
        recipients=papers.recipients_of(
            first.act, letter.code, first.body, *papers.former_bodies(course, step)
        ),
        signers=(Signer("signer", step.capacity, step.signer),),
        parent=(text(language, "letters.called", code=letter.code), letter_path),
        may_edit=False,
        fields=amending.fields_of(course, first),
        reword=reword,
        notes=(text(language, "letters.writer_here", mark=papers.WRITER),),
        links=(("letters.addressed", f"{file}/pdf?addressed"),) if is_addressed else (),
        entered=Entered(
            step.paper,
            file,
            next(corrections, ""),
            on_edit=lambda tx, values: save_edits(tx, settings, letter.id, id, values),
            correct=lambda tx: papers.subject_of(operations.correct(tx, id)),
            printed=partial(
                _printed, letter.code, shown.writer, shown.protected, first.act in TO_WRITER
            ),
        ),
    )
    return draft


def paper(request: PageRequest) -> Response:
    """Send a step's paper as a file. A protected writer is named only in their own copy."""
    letter = store.get_requested_letter(request.db, request, READ)
    course = papers.load_course(request.db, letter)
    shown = Identities(request.db, request.site.auth.settings).one(letter.writer)
    id = parse_id(request.path["step"])
    step = next((step for step in course if step.id == id and step.paper), None)
    if step is None or request.path["format"] not in ("pdf", "docx"):
        raise NotFound
    to_writer = papers.first_of(course, step).act in TO_WRITER
    send = partial(_send, request, letter, step, shown.protected, to_writer)
    if "addressed" in request.query and shown.protected and to_writer:
        return after_look(request, letter.writer, "paper", send)
    return send(shown.writer)


def _send(
    request: PageRequest,
    letter: Letter,
    step: StepWithPaper,
    protected: bool,
    to_writer: bool,
    writer: Writer | None,
) -> Response:
    """Send a step's paper as PDF or DOCX, worded for the class that the letter had when issued."""
    assert step.paper is not None  # `paper` has checked it
    kind = (protected and _kind_when_issued(request.db, letter.id, step.paper)) or letter.kind
    draft = _draft(request, structs.replace(letter, kind=kind), step.id, writer is not None)
    subject = papers.subject_of(step.id)
    official = build_paper(request.db, subject, draft, request.site.council()).official
    official = replace(
        _printed(letter.code, writer, protected, to_writer, official),
        signers=(Signer("signer", step.capacity.upper().replace(", ", "\n"), step.signer),),
        number=step.number,
        day=step.dated.isoformat() if step.dated else "",
        mark=say(f"outgoing.state_{step.paper_state}")
        if step.paper_state in VOID
        else paper_mark(request.site.at_hand(), LANGUAGES[0]),
        made_at=request.now,
    )
    format = request.path["format"]
    if format == "pdf" or step.number:  # else the file may still be edited and come back
        official = finish(official)
    if kind != letter.kind:
        notice = Paragraph(say("letters.paper_sealed_since"))
        official = replace(official, blocks=(*official.blocks, notice))
    return download(request, make_file(MAKERS[format], official), f"{draft.title}.{format}")


def _printed(
    code: str, writer: Writer | None, protected: bool, to_writer: bool, official: Official
) -> Official:
    """Return a paper with its writer in the place of `WRITER`."""

    def fill(words: str) -> str:
        words = restore_name(None if protected else writer, words)
        return words.replace(papers.WRITER, printed_name(code, writer))

    greeted = papers.unnamed_writer(code) if to_writer else ""  # the salutation has them
    return replace(
        official,
        title=fill(official.title),
        blocks=tuple(rewritten_blocks(official.blocks, fill)),
        recipients=tuple(name for name in official.recipients if name != greeted),
    )


def _kind_when_issued(connection: Connection, letter_id: int, paper: int) -> str:
    """Return the letter's class when its paper got a number; nothing if it has none."""
    past = history(connection, outgoing, paper)
    issued = next((entry.change for entry in past if entry.after and entry.after["notation"]), 0)
    before = (
        entry.after for entry in history(connection, letters, letter_id) if entry.change < issued
    )
    return next((str(values["kind"]) for values in reversed(list(before)) if values), "")
