"""The page on which a paper is read, submitted, signed, issued and corrected.

It is `only_entered` if it was signed elsewhere and only got its number here, and its draft is
`entered` if it names a protected person, so that no file is kept.
"""

from collections.abc import Iterator
from contextlib import suppress

from msgspec.structs import replace
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.changes import Change
from office.kit.council.workspace import call_in_workspace
from office.kit.download import download, make_file
from office.kit.files.content import read_stored_file, send_file
from office.kit.fingerprints import fingerprint_of
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.kit.subjects import Subject
from office.papers.outgoing.hooks import SigningNote
from office.papers.outgoing.operations import UNISSUED, State, give_back
from office.papers.outgoing.series import workspace_of
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork import corrections, store, submitting, substitutes
from office.papers.paperwork.drafts import paper_path, say
from office.papers.paperwork.journal_queue import queued_update
from office.papers.paperwork.paper import AssembledPaper, load_paper
from office.papers.paperwork.recipients import known_bodies, named_bodies
from office.papers.paperwork.signer_choice import (
    choose_signer,
    former_choice,
    read_choice,
    replaces_head,
)
from office.papers.paperwork.signers import lacks_its_head, signers_of
from office.papers.registers.books import paper_mark
from office.papers.signing.access import REASON, ask_reason
from office.papers.signing.issuing import load_issuing
from office.text.official.document import Block, Official
from office.text.official.files import MAKERS, read_returned
from office.text.official.finishing import finish
from office.text.official.prose import words_of


def get_paper(request: PageRequest, *, to_edit: bool = False) -> AssembledPaper:
    """Return the paper in the path, or raise NotFound if the user may not read or edit it."""
    subject = Subject(request.path["kind"], request.path["key"])
    paper = or_404(load_paper(request, str(subject)))
    if to_edit and not paper.draft.may_edit:
        raise NotFound
    return paper


def show(request: PageRequest, refusal: UserError | None = None) -> Response:
    paper = get_paper(request)
    edition = paper.edition if paper.locked or paper.draft.entered else None
    is_open = paper.draft.may_edit and not paper.locked
    correction = paper.draft.entered and paper.draft.entered.correction
    if edition and not paper.draft.entered and corrections.is_begun(request.db, edition):
        correction = store.correction_subject(edition)
    update = edition and queued_update(request.db, edition.id)
    return render(
        request,
        "paperwork/paper.html",
        refusal=refusal,
        paper=paper,
        official=_shown(request, paper),
        seen=fingerprint_of(paper.official),
        signers=signers_of(request, paper.draft) if is_open else {},
        choice=former_choice(request, paper)._asdict() | dict(request.form) if is_open else {},
        lacks_head=is_open and bool(lacks_its_head(request, paper.draft)),
        unlisted=unlisted_bodies(request, paper) if is_open else [],
        typed=request.form,
        update=update,
        bodies=_known_bodies(request) if is_open and paper.review.questions else [],
        correction_path=correction and paper_path(correction),
        issuing=load_issuing(request, edition.id) if edition and not paper.draft.obsolete else None,
    )


def _known_bodies(request: PageRequest) -> list[str]:
    return known_bodies(request.db, request.today)


def _shown(request: PageRequest, paper: AssembledPaper) -> Official:
    """Return the document that a paper's page shows.

    A withheld one has no words. If the words were not stored, they are read from its file.
    """
    if paper.withheld:
        return replace(paper.official, blocks=(), annexes=())
    if blocks := _filed_blocks(request, paper):
        return replace(paper.official, blocks=blocks)
    return (paper.up_to_date() if paper.only_entered else paper).official


def _filed_blocks(request: PageRequest, paper: AssembledPaper) -> tuple[Block, ...]:
    """Return the body of an edition whose words were kept only in its files."""
    if paper.edition and paper.edition.docx and not (paper.words_kept or paper.withheld):
        with suppress(UserError):  # a lost file must not block the page that annuls its number
            content = read_stored_file(request.site.auth.settings, paper.edition.docx)
            return tuple(read_returned(content).blocks)
    return ()


def _filed_text(request: PageRequest, paper: AssembledPaper) -> str:
    """Return the text from an edition's file, if the paper has no facts and no stored text."""
    return "" if paper.facts or paper.stored.text else words_of(_filed_blocks(request, paper))


def unlisted_bodies(request: PageRequest, paper: AssembledPaper) -> list[str]:
    """Return the bodies that the editable words name, and that are not among the recipients."""
    words = words_of(paper.body) if paper.upload else paper.text
    listed = (*paper.recipients, paper.issuer.name)
    return named_bodies(request.db, f"{paper.title}\n{words}", request.today, listed)


def file(request: PageRequest) -> Response:
    """Send a paper's PDF or DOCX: the submitted edition's, or else a marked draft or copy."""
    paper = get_paper(request)
    if paper.withheld:
        raise UserError("paperwork.withheld")
    type = "docx" if request.query.get("as") == "docx" else "pdf"
    if paper.draft.entered:
        return request.redirect(f"{paper.draft.entered.file}/{type}")
    name = f"{say(f'outgoing.type_{paper.draft.type}')}.{type}"
    if paper.locked and (digest := getattr(paper.edition, type)):
        return send_file(request, digest, name)
    if paper.only_entered:  # it was never submitted, so nobody has settled its differences
        paper = paper.up_to_date()
    choice = former_choice(request, paper)
    is_named = choice.signer or paper.draft.signers
    signers = [choose_signer(request, paper.draft, choice)] if is_named else []
    # What cannot be submitted keeps its empty headings: an outline has nothing else.
    is_final = type == "pdf" and not (paper.draft.lacks or paper.draft.settled)
    official = replace(
        finish(paper.official) if is_final else paper.official,
        signers=() if paper.draft.settled else (*paper.draft.cosigners, *signers),
        mark=say("paperwork.copy" if paper.draft.settled else "paperwork.draft"),
        made_at=request.now,
    )
    if paper.only_entered and (edition := paper.edition):
        day, mark = edition.day.isoformat() if edition.day else "", say("paperwork.copy")
        official = replace(official, number=edition.notation, day=day, mark=mark, signers=())
    return download(request, make_file(MAKERS[type], official), name)


def submit(request: PageRequest) -> Response:
    paper, site = get_paper(request, to_edit=True), request.site
    with site.office.connect() as connection:
        if is_resubmission(connection, request):
            return request.redirect(paper.path)
    try:
        _require_submittable(request, paper)
        choice = read_choice(request)
        signer = choose_signer(request, paper.draft, choice)
        reason = substitutes.read_reason(
            request, is_substitute=replaces_head(request, paper.draft, choice)
        )
        official = submitting.signed_by(paper, signer, paper_mark(request), request.now)
        office, settings = site.office, site.auth.settings
        with submitting.typesetting(office, settings, official, paper.series, make_file) as files:
            # Typesetting takes seconds, in which the record may have changed.
            paper = get_paper(request, to_edit=True)
            _require_submittable(request, paper)
            run_idempotent(request, lambda tx: submitting.submit_paper(tx, paper, files, reason))
    except UserError as error:
        return show(request, error)
    return request.redirect(paper.path)


def _require_submittable(request: PageRequest, paper: AssembledPaper) -> None:
    """Raise `UserError` unless a paper is ready to submit, and reads as the user saw it."""
    if paper.locked or paper.draft.entered:
        raise UserError("outgoing.already_submitted")
    if paper.draft.lacks:
        raise UserError(paper.draft.lacks)
    if fingerprint_of(paper.official) != request.form.get("seen"):
        raise UserError("paperwork.changed_since")
    paper.review.require_settled()
    if paper.draft.check:
        paper.draft.check(paper.official)


def take_back(request: PageRequest) -> Response:
    """Ask for the reason, and take the paper back. A form may leave the reason out."""
    paper = get_paper(request, to_edit=True)
    if not request.form:
        if not (paper.edition and paper.edition.state in store.UNNUMBERED):
            return request.redirect(paper.path)
        return ask_reason(request, paper.title, paper.path, takes_back=True, seen=paper.edition.id)
    try:
        reason = within(request.form.get("reason", ""), REASON).strip()
    except UserError as error:
        seen = request.form.get("seen", "")
        return ask_reason(
            request, paper.title, paper.path, takes_back=True, seen=seen, refusal=error
        )
    filed = _filed_text(request, paper)

    def work(tx: Change) -> int:
        edition = store.last_editions(tx.connection, [paper.subject]).get(paper.subject)
        if edition is None or request.form.get("seen") != str(edition.id):
            raise UserError("outgoing.moved_on")
        give_back(tx, edition.id, reason or say("paperwork.why_taken_back"))
        if filed:
            store.store_text(tx.connection, paper.subject, text=filed)
        return edition.id

    try:
        run_idempotent(request, work)
    except UserError as error:
        return show(request, error)
    return request.redirect(paper.path)


def correct(request: PageRequest) -> Response:
    """Begin the paper that replaces an issued one. With `discard`, drop such a draft."""
    paper = get_paper(request, to_edit=True)
    filed = _filed_text(request, paper)

    def work(tx: Change) -> str:
        if paper.draft.entered:
            return paper_path(paper.draft.entered.correct(tx))
        edition = store.last_editions(tx.connection, [paper.subject]).get(paper.subject)
        if "discard" in request.form:
            if not (paper.corrects and paper.replaces) or (edition and edition.stands):
                raise UserError("outgoing.moved_on")
            store.erase_texts(tx, [paper.subject])
            return paper_path(paper.replaces.subject)
        if edition is None or edition.state != State.ISSUED or paper.withheld:
            raise UserError("paperwork.nothing_to_correct")
        if filed:
            store.store_text(tx.connection, paper.subject, text=filed)
        corrections.begin_correction(tx.connection, edition)
        return paper_path(store.correction_subject(edition))

    try:
        return request.redirect(run_idempotent(request, work) or paper.path)
    except UserError as error:
        return show(request, error)


def paper_page(request: PageRequest, edition: OutgoingPaper) -> str | None:
    """Return the page of an edition's paper, if that shows this edition to the user."""
    paper = load_paper(request, edition.subject)
    if paper is None or paper.edition is None or paper.draft.obsolete:
        return None
    return paper.path if paper.edition.id == edition.id else None


def signing_notes(request: PageRequest, id: int) -> Iterator[SigningNote]:
    """Yield notes for a signer: that the record has changed, and how the paper differs from it."""
    yield from substitutes.signing_notes(request, id)
    edition = store.get_edition(request.db, id)
    if not (edition and edition.state in UNISSUED):
        return
    paper = call_in_workspace(workspace_of(edition.series), load_paper, request, edition.subject)
    if paper is None:
        return
    language = request.user.language
    if paper.draft.obsolete or paper.outdated:
        label, path = paper.draft.parent
        note = text(language, paper.draft.obsolete or "paperwork.outdated_unissued")
        yield SigningNote(note, path, label)
    yield from paper.review.signing_notes(language, paper.path)
