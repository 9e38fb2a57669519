"""Edits a paper before it is submitted: in the browser, or by a file that was finished in Word.

The proposal is that wording before anybody edits it. An `entered` paper names a person whose
identity is protected (sealed), so its module decides what may be stored.

An answer may ask for the record to change. `paper.recorded` is then the draft as the record still
is, and `paper.draft` the draft with those changes. `paper.stored` holds the clerk's own edits.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

import msgspec
from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_list
from office.kit.forms import Form, LongTextField, TextField
from office.kit.forms.views import render_form, save_form
from office.papers.outgoing.operations import active_edition
from office.papers.outgoing.recipients import MOST_RECIPIENTS
from office.papers.paperwork import store, views
from office.papers.paperwork.drafts import FACTS_HERE
from office.papers.paperwork.file_changes import apply_changes
from office.papers.paperwork.paper import AssembledPaper, build_paper, reworded
from office.papers.paperwork.word import LONGEST_TITLE, ChosenChanges, WordTarget, take_upload
from office.papers.paperwork.word_body import encode_body, follow_record
from office.text.official.addressees import split_recipients
from office.text.official.document import Block, Official
from office.text.official.prose import blocks_of, words_of


class TextForm(Form):
    title = TextField("paperwork.title", required=True, longest=LONGEST_TITLE, width=6)
    text = LongTextField("paperwork.text", longest=120_000)
    recipients = LongTextField("paperwork.recipients", required=True, longest=30_000)
    # Any other paper gets its signer when it is submitted.
    capacity = TextField("paperwork.capacity", required=True)
    signer = TextField("outgoing.signer", required=True)


def _reload(connection: Connection, paper: AssembledPaper) -> AssembledPaper:
    """Return the paper with the edits stored now, or refuse if it was submitted meanwhile."""
    current = build_paper(
        connection, paper.subject, paper.recorded or paper.draft, paper.issuer.council
    )
    if current.locked or active_edition(connection, paper.subject):
        raise UserError("paperwork.locked")
    return current


def _save(tx: Change, paper: AssembledPaper, **values: str) -> int:
    """Store a paper's edited columns, and return 1.

    A value that equals the proposal is stored as empty, so that it keeps following the record.
    """
    if values.get("recipients"):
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
    """Show and save the form for a paper's title, text and recipients, or `reset` them."""
    paper = views.get_paper(request, to_edit=True)

    def build_form(connection: Connection) -> TextForm:
        """Return the form, without fields that do not apply or were not sent.

        Refuse a changed text if a Word file has replaced the body meanwhile.
        """
        now = _reload(connection, paper)
        current = {"title": now.title, "text": now.text, "recipients": "\n".join(now.recipients)}
        if now.draft.entered:
            [signer] = now.draft.signers
            current |= {"capacity": signer.capacity, "signer": signer.name}
        typed = request.form.get("text", now.text)
        if now.upload and typed.split() != now.text.split():
            raise UserError("paperwork.in_word_meanwhile")
        form = TextForm(request.user.language, request.form or None, current)
        for name in list(form.fields):
            is_unsent = name not in current or (request.form and name not in request.form)
            if is_unsent or (name == "text" and now.upload):
                del form[name]
        return form

    def save(tx: Change, form: TextForm) -> int:
        return _save(tx, paper, **form.data)

    def reset(tx: Change) -> int:
        unedited = dict.fromkeys(("title", "text", "recipients", "upload", "answers"), "")
        return _save(tx, _reload(tx.connection, paper), **unedited)

    if "reset" in request.form:
        run_idempotent(request, reset)
        return request.redirect(paper.path)
    if save_form(request, build_form, save):
        return request.redirect(paper.path)
    form = build_form(request.db)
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


class _PaperTarget(WordTarget):
    def __init__(self, paper: AssembledPaper) -> None:
        self.paper, self.path = paper, paper.path

    def load(self, connection: Connection) -> Official:
        """Reload the paper, and return it as this user's DOCX shows it."""
        self.paper = _reload(connection, self.paper)
        printed = self.paper.draft.entered and self.paper.draft.entered.printed
        return printed(self.paper.official) if printed else self.paper.official

    def questioned(self, taken: ChosenChanges) -> Iterator[str]:
        """Yield both sides of each question that these changes would raise.

        One side is the line as the record words it, and the other as the clerk has written it.
        """
        if self.paper.draft.entered:
            return  # the file's names become placeholders only when it is stored
        stored = msgspec.structs.replace(self.paper.stored, **self._values(taken))
        for difference in replace(self.paper, stored=stored).review.questions:
            yield from filter(None, (difference.recorded, difference.written))

    def store(self, tx: Change, taken: ChosenChanges) -> None:
        """Store the changed body.

        A first upload also saves the former title and recipients, which discarding it restores.
        """
        stored = self.paper.stored
        former = {"former_title": stored.title, "former_recipients": stored.recipients}
        _save(tx, self.paper, **self._values(taken), **({} if stored.upload else former))

    def _values(self, taken: ChosenChanges) -> dict[str, str]:
        """Return the columns to store: the body with the chosen changes, the title and recipients.

        The changes are applied to the paper's own lines, so an unchanged line is not taken from
        the file.
        """
        blocks = self.paper.official.blocks
        note = [block for block in blocks if block not in self.paper.body]  # it is added in print
        body = [block for block in apply_changes(blocks, taken.changes) if block not in note]
        details = {"title": taken.title, "recipients": taken.recipients}
        upload = {"upload": _encoded(self.paper, body)}
        return upload | {name: value for name, value in details.items() if value}


def _encoded(paper: AssembledPaper, body: Sequence[Block]) -> str:
    """Encode a body for storing, with checksums of the lines that the record proposed.

    They tell later which lines nobody has edited; those are reworded when the record changes.
    A paper that names a sealed person stores no checksums of the record's words.
    """
    return encode_body(body, None if paper.draft.entered else paper.proposed)


def upload(request: PageRequest) -> Response:
    """Take in a paper that was finished in Word. With `discard`, undo all that uploads changed."""
    paper = views.get_paper(request, to_edit=True)

    def discard(tx: Change) -> int:
        """Drop the uploaded body and its answers, and restore the former title and recipients."""
        now = _reload(tx.connection, paper)
        if not now.upload:
            return 1
        former = {"title": now.stored.former_title, "recipients": now.stored.former_recipients}
        without_answers = replace(now, draft=now.recorded or now.draft)
        return _save(tx, without_answers, upload="", answers="", **former)

    try:
        if "discard" not in request.form:
            return take_upload(request, _PaperTarget(paper))
        run_idempotent(request, discard)
    except UserError as error:
        return views.show(request, error)
    return request.redirect(paper.path)


def settle(request: PageRequest) -> Response:
    """Store the answers on a paper's differences, and restore the record's words where asked."""
    paper = views.get_paper(request, to_edit=True)

    def work(tx: Change) -> int:
        before = _reload(tx.connection, paper)
        restored, answers = before.review.read_settlement(request)
        after = replace(before, draft=reworded(before.recorded or before.draft, answers))
        comparison = before.review.comparison
        values = {"answers": answers.encode()}
        body = comparison.restored_body(restored)
        # The answers may have changed the proposal. Carry that into the clerk's own body, which
        # came either from Word or from the browser's form.
        if before.upload:
            values["upload"] = _encoded(after, follow_record(body, before.proposed, after.proposed))
        elif before.stored.text:
            old, new = blocks_of(before.draft.text), blocks_of(after.draft.text)
            values["text"] = words_of(follow_record(body, old, new))
        if comparison.restores_title(restored):
            values["title"] = ""
        if before.stored.recipients:
            names = comparison.restored_recipients(restored, after.draft.recipients)
            values["recipients"] = "\n".join(names)
        return _save(tx, after, **values)

    try:
        run_idempotent(request, work)
    except UserError as error:
        return views.show(request, error)
    return request.redirect(paper.path)
