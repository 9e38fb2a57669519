"""Takes a paper's words, typed or from a Word file, and the number of one issued elsewhere."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.base import NotFound, UserError
from office.kit.acts import run_idempotent, submission_key
from office.kit.confirm import confirm_action
from office.kit.processes import apart
from office.kit.rendering import render
from office.official.document import Block, Picture
from office.official.files import read_blocks
from office.official.prose import words_of
from office.outgoing.series import check_typed_number, own_series
from office.supervision import hooks, store
from office.supervision.dossier import WITH_FACTS
from office.supervision.forms import IssuedForm, TextForm
from office.supervision.paper import get_editable_draft, get_paper

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.supervision.paper import PaperContext


def edit(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        paper_context = get_editable_draft(connection, request)
    form = _form(request, paper_context)

    def save(tx: Change) -> bool | None:
        nonlocal form
        form = _form(request, get_editable_draft(tx.connection, request))
        if not form.accepted():
            return None
        store.set_paper(tx, paper_context.dossier.row["id"], paper_context.kind, **form.data)
        return True

    saved = run_idempotent(request, save) if request.form else None
    if saved:
        return request.redirect(f"{paper_context.path}?done={submission_key(request)}")
    return _editor(request, paper_context, form)


def _form(request: PageRequest, paper_context: PaperContext) -> TextForm:
    stored = {"text": paper_context.dossier.own_words(paper_context.kind)}
    return TextForm(request.user.language, request.form if "text" in request.form else None, stored)


def _editor(
    request: PageRequest, paper_context: PaperContext, form: TextForm, **more: object
) -> Response:
    more |= {
        "row": paper_context.dossier.row,
        "kind": paper_context.kind,
        "has_facts": paper_context.kind in WITH_FACTS,
    }
    return render(request, "supervision/text.html", form=form, path=paper_context.path, **more)


def read_word(request: PageRequest) -> Response:
    """Put a file's words into the form, to be read before they are saved."""
    with request.site.office.connect() as connection:
        paper_context = get_editable_draft(connection, request)
    form = _form(request, paper_context)
    try:
        blocks: list[Block] = apart(
            list[Block], read_blocks, request.upload.content if request.upload else b""
        )
        if not (words := words_of(blocks)):
            raise UserError("supervision.file_empty")
    except UserError as error:
        return _editor(request, paper_context, form, refusal=error)
    form.text.data = words
    pictures = sum(isinstance(block, Picture) for block in blocks)
    return _editor(request, paper_context, form, was_read=True, pictures=pictures)


def record(request: PageRequest) -> Response:
    form = IssuedForm(request.user.language, request.form or None)

    def save(tx: Change) -> str | None:
        result = get_editable_draft(tx.connection, request, complete=True)
        try:
            check_typed_number(
                tx.connection, own_series(result.kind), form.notation.data, form.day.data
            )
        except UserError as error:
            form.notation.errors = [text(form.language, error.reason, **error.values)]
            return None
        hooks.fix(tx, result.dossier, result.kind, None)
        hooks.note_issue(tx, result.dossier.row["id"], result.kind, **form.data, owner=tx.by.actor)
        return result.path

    if request.form and form.accepted():
        if form.data["day"] > request.today:
            form.fields["day"].errors = [text(request.user.language, "supervision.day_to_come")]
        elif path := run_idempotent(request, save):
            return request.redirect(path)
    with request.site.office.connect() as connection:
        paper_context = get_editable_draft(connection, request, complete=True)
    values = {"row": paper_context.dossier.row, "kind": paper_context.kind, "form": form}
    return render(request, "supervision/issued.html", **values)


def unrecord(request: PageRequest) -> Response:
    """Take back a number that was typed. One of the register is annulled there."""

    def take_back(tx: Change, _: str) -> None:
        dossier, kind, keeps = get_paper(tx.connection, request)
        paper = dossier.papers.get(kind)
        if not (keeps and paper and paper.day) or paper.outgoing:
            raise NotFound
        store.check_open(dossier.row)
        hooks.note_annulment(tx, dossier.row["id"], kind, paper.notation)

    with request.site.office.connect() as connection:
        dossier, kind, _ = get_paper(connection, request)
    about = dossier.row["title"]
    subjects = [f"supervision:{dossier.row['id']}:{kind}"]
    return confirm_action(
        request, "supervision.unrecord", about, take_back, needs_reason=False, subjects=subjects
    )
