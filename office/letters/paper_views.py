"""Gives a step's paper to `paperwork` without its writer, and prints it with them."""

from __future__ import annotations

from copy import copy
from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.errors import NotFound
from office.kit.changes import history
from office.kit.council.workspace import call_in_workspace
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.rendering import paper_mark
from office.kit.rights import actor_of, may
from office.letters import amending, operations, papers, store
from office.letters.identity import Identities
from office.letters.identity_views import after_look
from office.letters.paper_privacy import called, save_edits
from office.letters.permissions import KEEP, READ
from office.letters.progress import VOID
from office.letters.rules import TO_WRITER
from office.letters.tables import letters, steps
from office.official.document import Paragraph, Signer
from office.official.files import MAKERS
from office.official.finishing import finish
from office.outgoing.operations import CORRECTION
from office.outgoing.tables import outgoing
from office.paperwork.drafts import Draft, Entered, own_issuer, say
from office.paperwork.paper import build_paper
from office.paperwork.store import rewritten_blocks, stored_text
from office.privacy.redaction import restore_name

if TYPE_CHECKING:
    from collections.abc import Mapping
    from types import SimpleNamespace

    from sqlalchemy import Connection, Engine, RowMapping
    from starlette.responses import Response

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from office.letters.identity import Writer
    from office.official.document import Official
    from office.paperwork.review import Review


def load_draft(request: PageRequest, key: str) -> Draft | None:
    id = parse_id(key)
    query = select(letters).join(steps).where(steps.c.id == id, steps.c.paper.is_not(None))
    with request.site.office.connect() as connection:
        letter = connection.execute(query).mappings().first()
        if letter is None or key != str(id) or not may(actor_of(request), READ, letter):
            return None
        return _draft(request, connection, letter, id)


def _draft(
    request: PageRequest,
    connection: Connection,
    row: Mapping[Any, Any],
    id: int,
    addressed: bool = False,
) -> Draft:
    settings, language = request.site.auth.settings, request.user.language
    draft = _read_only_draft(
        request.site.office, connection, settings, language, row, id, addressed
    )
    return replace(draft, may_edit=may(actor_of(request), KEEP, row))


def check_numbering(office: Engine, settings: Settings, paper: int) -> None:
    """Refuse a number to a paper that differs from its letter's record. It is never submitted."""
    query = select(letters, steps.c.id.label("step")).join(steps).where(steps.c.paper == paper)
    with office.connect() as connection:
        if (row := connection.execute(query).mappings().first()) is None:
            return

        def review() -> Review:
            draft = _read_only_draft(office, connection, settings, LANGUAGES[0], row, row["step"])
            return build_paper(connection, papers.subject_of(row["step"]), draft, "").review

        call_in_workspace(row["workspace"], review).require_settled()


def _read_only_draft(
    office: Engine,
    connection: Connection,
    settings: Settings,
    language: str,
    row: Mapping[Any, Any],
    id: int,
    addressed: bool = False,
) -> Draft:
    identities = Identities(connection, settings)
    shown, [letter] = identities.one(row["writer"]), identities.masked([row])
    course = papers.load_course(connection, row, identities)
    step = next(step for step in course if step.id == id)
    first, own = papers.first_of(course, step), f"{store.PATH}/{row['id']}"
    named, file = addressed or shown.writer is not None, f"{own}/papers/{id}"
    words_for = partial(papers.words_for, letter, named=named, protected=shown.protected)
    facts, words = words_for(course, step)
    if step.number and (kept := stored_text(connection, papers.subject_of(id))).submitted_facts:
        facts, words = kept.submitted_facts, kept.submitted_text
    corrections = (
        papers.subject_of(later.id)
        for later in course
        if later.paper_subject == f"{CORRECTION}:{step.paper}" and later.paper_state not in VOID
    )
    is_addressed = shown.protected and first.act in TO_WRITER

    def reword(values: Mapping[str, str]) -> Draft:
        with office.connect() as reading:
            other = amending.amended(reading, first, values)
        own = copy(step)
        own.body, own.due = other.body, other.due
        facts, words = words_for(course, own)
        former = papers.former_bodies(course, step)
        recipients = papers.recipients_of(other.act, row["code"], other.body, *former)
        fields = amending.fields_of(course, other)
        return replace(draft, facts=facts, text=words, recipients=recipients, fields=fields)

    draft = Draft(
        type=papers.SERIES[first.act],
        title=papers.proposed_title(first, row["code"]),
        issuer=own_issuer(),
        facts=facts,
        text=words,
        recipients=papers.recipients_of(
            first.act, row["code"], first.body, *papers.former_bodies(course, step)
        ),
        signers=(Signer("signer", step.capacity, step.signer),),
        parent=(text(language, "letters.called", code=row["code"]), own),
        may_edit=False,
        fields=amending.fields_of(course, first),
        reword=reword,
        notes=(text(language, "letters.writer_here", mark=papers.WRITER),),
        links=(("letters.addressed", f"{file}/pdf?addressed"),) if is_addressed else (),
        entered=Entered(
            step.paper,
            file,
            next(corrections, ""),
            on_edit=lambda tx, values: save_edits(tx, settings, row["id"], id, values),
            correct=lambda tx: papers.subject_of(operations.correct(tx, id)),
            printed=partial(
                _printed, row["code"], shown.writer, shown.protected, first.act in TO_WRITER
            ),
        ),
    )
    return draft


def paper(request: PageRequest) -> Response:
    """Answer with a paper. A protected writer stands only in the copy that is sent to them."""
    with request.site.office.connect() as connection:
        row = store.get_letter(connection, request, READ)
        course = papers.load_course(connection, row)
        shown = Identities(connection, request.site.auth.settings).one(row["writer"])
    id = parse_id(request.path["step"])
    step = next((step for step in course if step.id == id and step.paper), None)
    if step is None or request.path["format"] not in ("pdf", "docx"):
        raise NotFound
    to_writer = papers.first_of(course, step).act in TO_WRITER
    send = partial(_send, request, row, step, shown.protected, to_writer)
    if "addressed" in request.query and shown.protected and to_writer:
        return after_look(request, row, "paper", send)
    return send(shown.writer)


def _send(
    request: PageRequest,
    row: RowMapping,
    step: SimpleNamespace,
    protected: bool,
    to_writer: bool,
    writer: Writer | None,
) -> Response:
    with request.site.office.connect() as connection:
        kind = (protected and _kind_when_issued(connection, row["id"], step.paper)) or row["kind"]
        draft = _draft(request, connection, {**row, "kind": kind}, step.id, writer is not None)
        subject = papers.subject_of(step.id)
        official = build_paper(connection, subject, draft, request.site.council()).official
    official = replace(
        _printed(row["code"], writer, protected, to_writer, official),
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
    if kind != row["kind"]:
        notice = Paragraph(say("letters.paper_sealed_since"))
        official = replace(official, blocks=(*official.blocks, notice))
    return download(request, make_file(MAKERS[format], official), f"{draft.title}.{format}")


def _printed(
    code: str, writer: Writer | None, protected: bool, to_writer: bool, official: Official
) -> Official:
    """Return a paper with its writer in the place of `WRITER`."""

    def fill(words: str) -> str:
        words = restore_name(None if protected else writer, words)
        return words.replace(papers.WRITER, called(code, writer))

    greeted = papers.unnamed_writer(code) if to_writer else ""  # the salutation has them
    return replace(
        official,
        title=fill(official.title),
        blocks=tuple(rewritten_blocks(official.blocks, fill)),
        recipients=tuple(name for name in official.recipients if name != greeted),
    )


def _kind_when_issued(connection: Connection, letter: int, paper: int) -> str:
    """Return the letter's class when its paper got a number; nothing if it has none."""
    past = history(connection, outgoing, paper)
    issued = next((entry.change for entry in past if entry.after and entry.after["notation"]), 0)
    before = (
        entry.after for entry in history(connection, letters, letter) if entry.change < issued
    )
    return next((str(row["kind"]) for row in reversed(list(before)) if row), "")
