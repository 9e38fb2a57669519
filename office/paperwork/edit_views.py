"""Edits a paper before it is submitted: in the browser, or by a file that was finished in Word."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from hub.meeting.base import UserError
from office.kit.acts import run_idempotent
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_list
from office.kit.forms import Form, LongTextField, TextField
from office.kit.forms.views import render_form, save_form
from office.official.addressees import split_recipients
from office.outgoing.operations import active_edition
from office.outgoing.recipients import MOST_RECIPIENTS
from office.paperwork import store, views
from office.paperwork.drafts import FACTS_HERE
from office.paperwork.paper import build_paper
from office.paperwork.word import LONGEST_TITLE, uploaded_values

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.paperwork.paper import Paper


class TextForm(Form):
    title = TextField("paperwork.title", required=True, longest=LONGEST_TITLE, width=6)
    text = LongTextField("paperwork.text", longest=120_000)
    recipients = LongTextField("paperwork.recipients", required=True, longest=30_000)
    # Any other paper gets its signer when it is submitted.
    capacity = TextField("paperwork.capacity", required=True)
    signer = TextField("outgoing.signer", required=True)


def _reload(connection: Connection, paper: Paper) -> Paper:
    """Return the paper with the edits stored now, or refuse if it was submitted meanwhile."""
    now = build_paper(connection, paper.subject, paper.draft, paper.issuer.council)
    if now.locked or active_edition(connection, paper.subject):
        raise UserError("paperwork.locked")
    return now


def _save(tx: Change, paper: Paper, **values: str) -> int:
    """Store edits. What equals the proposal is stored as empty, and so follows the record."""
    if "recipients" in values:
        names = parse_list(split_recipients(values["recipients"]))
        if len(names) > MOST_RECIPIENTS:
            raise UserError("outgoing.too_many_recipients", limit=MOST_RECIPIENTS)
        is_proposed = names == parse_list(paper.proposed_recipients)
        values["recipients"] = "" if is_proposed else "\n".join(names)
    for name, proposed in (("title", paper.draft.title), ("text", paper.draft.text)):
        if values.get(name) == proposed:
            values[name] = ""
    if values.keys() & {"text", "upload"}:
        values["proposed"] = fingerprint_of(paper.draft.text)
    if paper.draft.entered:
        values = paper.draft.entered.on_edit(tx, values)
    if values:
        store.store_text(tx.connection, paper.subject, **values)
    return 1


def edit(request: PageRequest) -> Response:
    paper = views.get_paper(request, to_edit=True)

    def build_form(connection: Connection) -> TextForm:
        now = _reload(connection, paper)
        current = {"title": now.title, "text": now.text, "recipients": "\n".join(now.recipients)}
        if now.draft.entered:
            [signer] = now.draft.signers
            current |= {"capacity": signer.capacity, "signer": signer.name}
        form = TextForm(request.user.language, request.form or None, current)
        for name in list(form.fields):
            is_unsent = name not in current or (request.form and name not in request.form)
            if is_unsent or (name == "text" and now.upload):
                del form[name]
        return form

    def save(tx: Change, form: TextForm) -> int:
        return _save(tx, paper, **form.data)

    def reset(tx: Change) -> int:
        return _save(tx, _reload(tx.connection, paper), title="", text="", recipients="", upload="")

    if "reset" in request.form:
        run_idempotent(request, reset)
        return request.redirect(paper.path)
    if save_form(request, build_form, save):
        return request.redirect(paper.path)
    with request.site.office.connect() as connection:
        form = build_form(connection)
    return render_form(request, form, "paperwork/edit.html", paper=paper, facts_here=FACTS_HERE)


def add_recipients(request: PageRequest) -> Response:
    """Put the bodies that the paper names before its other recipients."""
    paper = views.get_paper(request, to_edit=True)
    unlisted = views.unlisted_bodies(request, paper)

    def work(tx: Change) -> int:
        names = (*unlisted, *_reload(tx.connection, paper).recipients)
        return _save(tx, paper, recipients="\n".join(names))

    run_idempotent(request, work)
    return request.redirect(paper.path)


def upload(request: PageRequest) -> Response:
    """Take a paper that was finished in Word. With `discard`, undo all that its files changed."""
    paper = views.get_paper(request, to_edit=True)

    def take(tx: Change, values: dict[str, str]) -> int:
        now = _reload(tx.connection, paper)
        former = {"former_title": now.stored.title, "former_recipients": now.stored.recipients}
        return _save(tx, now, **values, **({} if now.upload else former))

    def discard(tx: Change) -> int:
        stored = _reload(tx.connection, paper).stored
        former = {"title": stored.former_title, "recipients": stored.former_recipients}
        return _save(tx, paper, upload="", **former) if stored.upload else 1

    try:
        if "discard" in request.form:
            run_idempotent(request, discard)
        else:
            run_idempotent(request, partial(take, values=uploaded_values(request, paper.official)))
    except UserError as error:
        return views.show(request, error)
    return request.redirect(paper.path)
