"""The page on which a paper is read, edited, submitted, signed and issued."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.base import NotFound, UserError
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.confirm import read_remark
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.fingerprints import fingerprint_of
from office.kit.forms import Form, LongTextField
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.kit.slice import SigningNote
from office.official.files import MAKERS
from office.outgoing.letters import typeset, with_symbol
from office.outgoing.operations import UNISSUED, Submission, active_edition, give_back, submit
from office.outgoing.tables import outgoing
from office.paperwork import store
from office.paperwork.drafts import PATH, say
from office.paperwork.paper import load_paper, signers_of
from office.registers.books import paper_mark
from office.signing.issuing import load_issuing

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.official.document import Official, Signer
    from office.paperwork.paper import Paper


class TextForm(Form):
    text = LongTextField("supervision.text", longest=120_000)


def get_paper(request: PageRequest, *, to_edit: bool = False) -> Paper:
    paper = or_404(load_paper(request, f"{request.path['kind']}:{request.path['key']}"))
    if to_edit and not paper.draft.may_edit:
        raise NotFound
    return paper


def show(request: PageRequest, refusal: UserError | None = None) -> Response:
    paper = get_paper(request)
    edition = paper.edition if paper.locked else None
    return render(
        request,
        "paperwork/paper.html",
        refusal=refusal,
        paper=paper,
        form=None,
        seen=fingerprint_of(paper.official),
        signers=signers_of(request, paper) if paper.draft.may_edit and not edition else [],
        issuing=load_issuing(request, edition.id) if edition else None,
    )


def edit(request: PageRequest) -> Response:
    paper = get_paper(request, to_edit=True)
    proposed = paper.draft.text

    def build_form(connection: Connection) -> TextForm:
        if active_edition(connection, paper.subject):
            raise UserError("supervision.locked")
        stored = store.stored_text(connection, paper.subject)
        current = {"text": stored.text if stored and stored.text else proposed}
        return TextForm(request.user.language, request.form or None, current)

    def save(tx: Change, form: TextForm) -> int:
        own = "" if "reset" in request.form or form.text.data == proposed else form.text.data
        store.store_text(tx.connection, paper.subject, text=own, proposed=fingerprint_of(proposed))
        return 1

    if save_form(request, build_form, save):
        return request.redirect(paper.path)
    with request.site.office.connect() as connection:
        form = build_form(connection)
    return render_form(request, form, "paperwork/paper.html", paper=paper, issuing=None)


def file(request: PageRequest) -> Response:
    paper = get_paper(request)
    if paper.withheld:
        raise UserError("paperwork.withheld")
    type = "docx" if request.query.get("as") == "docx" else "pdf"
    name = f"{say(f'outgoing.type_{paper.draft.type}')}.{type}"
    if paper.locked and (digest := getattr(paper.edition, type)):
        return send_file(request, digest, name)
    official = replace(paper.official, mark=say("supervision.draft"), made_at=request.now)
    return download(request, make_file(MAKERS[type], official), name)


def submit_paper(request: PageRequest) -> Response:
    paper = get_paper(request, to_edit=True)
    with request.site.office.connect() as connection:
        if is_resubmission(connection, request):
            return request.redirect(paper.path)
    try:
        _check_unchanged(request, paper)
        official = replace(
            paper.official,
            signers=(*paper.draft.cosigners, _chosen_signer(request, paper)),
            mark=paper_mark(request),
            made_at=request.now,
        )
        printed = with_symbol(request.site.office, official, paper.issuer.series(paper.draft.type))
        files = typeset(request.site.office, request.site.auth.settings, printed, make_file)
        # Typesetting takes seconds, in which the record may have changed.
        _check_unchanged(request, get_paper(request, to_edit=True))
        run_idempotent(request, lambda tx: submit_official(tx, paper, official, *files))
    except UserError as error:
        return show(request, error)
    return request.redirect(paper.path)


def _check_unchanged(request: PageRequest, paper: Paper) -> None:
    if paper.locked:
        raise UserError("outgoing.already_submitted")
    if paper.draft.lacks:
        raise UserError(paper.draft.lacks)
    if fingerprint_of(paper.official) != request.form.get("seen"):
        raise UserError("supervision.changed_since")


def _chosen_signer(request: PageRequest, paper: Paper) -> Signer:
    """Where the roster names no head, a name is typed, and signs in ink."""
    chosen = read_remark(request, "signer")
    signers = {signer.person or signer.name: signer for signer in signers_of(request, paper)}
    if not chosen or (signers and chosen not in signers):
        raise UserError("report.no_signer")
    return signers.get(chosen) or paper.issuer.signer(
        chosen.title() if chosen.islower() else chosen
    )


def submit_official(tx: Change, paper: Paper, official: Official, pdf: str, docx: str) -> int:
    title = official.title
    submission = Submission(
        subject=paper.subject,
        series=paper.issuer.series(paper.draft.type),
        title=title[0].lower() + title[1:] if official.kind else title,
        place=official.place,
        link=paper.path,
        pdf=pdf,
        docx=docx,
        signers=official.signers,
        recipients=official.recipients,
        session=paper.draft.session,
    )
    edition = submit(tx, submission, tx.by.actor)
    words = {"submitted_facts": paper.draft.facts, "submitted_text": paper.text}
    store.store_text(tx.connection, paper.subject, **words)
    return edition


def take_back(request: PageRequest) -> Response:
    paper = get_paper(request, to_edit=True)

    def work(tx: Change) -> int:
        edition = active_edition(tx.connection, paper.subject)
        if edition is None or request.form.get("seen") != str(edition.id):
            raise UserError("outgoing.moved_on")
        give_back(tx, edition.id, say("paperwork.why_taken_back"))
        return int(edition.id)

    try:
        run_idempotent(request, work)
    except UserError as error:
        return show(request, error)
    return request.redirect(paper.path)


def paper_page(request: PageRequest, edition: Row[Any]) -> str | None:
    is_ours = edition.link.startswith(f"{PATH}/")
    return edition.link if is_ours and load_paper(request, edition.subject) else None


def signing_notes(request: PageRequest, edition: int) -> Iterator[SigningNote]:
    query = outgoing.select().filter_by(id=edition).where(outgoing.c.state.in_(UNISSUED))
    with request.site.office.connect() as connection:
        row = connection.execute(query.where(outgoing.c.link.startswith(f"{PATH}/"))).first()
    paper = load_paper(request, row.subject) if row else None
    if paper and paper.outdated:
        label, path = paper.draft.parent
        yield SigningNote(text(request.user.language, "paperwork.outdated_unissued"), path, label)
