"""Takes a paper's words, typed or from a Word file, and the number of one issued elsewhere."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once
from office.kit.apart import apart
from office.kit.rendering import show
from office.official.document import Block, Picture
from office.official.files import read_blocks
from office.registers.asking import ask_first
from office.supervision import issuing, records
from office.supervision.dossier import WITH_FACTS
from office.supervision.forms import IssuedForm, TextForm
from office.supervision.paper import asked_paper, own_draft
from office.supervision.prose import words_of

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.supervision.paper import Asked


def edit(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        found = own_draft(connection, ask)
    form = _form(ask, found)

    def save(c: Change) -> bool | None:
        nonlocal form
        form = _form(ask, own_draft(c.connection, ask))
        if not form.accepted():
            return None
        records.set_paper(c, found.dossier.row["id"], found.kind, **form.data)
        return True

    saved = act_once(ask, save) if ask.form else None
    if saved:
        return ask.go(f"{found.path}?done={act_key(ask)}")
    return _editor(ask, found, form)


def _form(ask: Ask, found: Asked) -> TextForm:
    stored = {"text": found.dossier.own_words(found.kind)}
    return TextForm(ask.here.language, ask.form if "text" in ask.form else None, stored)


def _editor(ask: Ask, found: Asked, form: TextForm, **more: object) -> Response:
    status = 400 if more.get("refusal") or (form.errors and "check" not in ask.form) else 200
    more |= {"row": found.dossier.row, "kind": found.kind, "has_facts": found.kind in WITH_FACTS}
    return show(ask, "supervision/text.html", status, form=form, path=found.path, **more)


def read_word(ask: Ask) -> Response:
    """Put a file's words into the form, to be read before they are saved."""
    with ask.site.office.connect() as connection:
        found = own_draft(connection, ask)
    form = _form(ask, found)
    try:
        blocks: list[Block] = apart(
            list[Block], read_blocks, ask.upload.content if ask.upload else b""
        )
        if not (words := words_of(blocks)):
            raise Refused("supervision.file_empty")
    except Refused as refusal:
        return _editor(ask, found, form, refusal=refusal)
    form.text.data = words
    pictures = sum(isinstance(it, Picture) for it in blocks)
    return _editor(ask, found, form, was_read=True, pictures=pictures)


def record(ask: Ask) -> Response:
    form = IssuedForm(ask.here.language, ask.form or None)

    def save(c: Change) -> str:
        found = own_draft(c.connection, ask, complete=True)
        issuing.fix(c, found.dossier, found.kind, None)
        issuing.note_issue(c, found.dossier.row["id"], found.kind, **form.data, owner=c.by.actor)
        return found.path

    if ask.form and form.accepted():
        if form.data["day"] <= ask.today:
            return ask.go(str(act_once(ask, save)))
        form.fields["day"].errors = [text(ask.here.language, "supervision.day_to_come")]
    with ask.site.office.connect() as connection:
        found = own_draft(connection, ask, complete=True)
    status = 400 if form.errors and "check" not in ask.form else 200
    values = {"row": found.dossier.row, "kind": found.kind, "form": form}
    return show(ask, "supervision/issued.html", status, **values)


def unrecord(ask: Ask) -> Response:
    """Take back a number that was typed. One of the register is annulled there."""

    def take_back(c: Change, _: str) -> None:
        dossier, kind, keeps = asked_paper(c.connection, ask)
        paper = dossier.papers.get(kind)
        if not (keeps and paper and paper.day) or paper.outgoing:
            raise Refused("doors.no_page")
        records.check_open(dossier.row)
        issuing.note_annulment(c, dossier.row["id"], kind, paper.notation)

    with ask.site.office.connect() as connection:
        about = asked_paper(connection, ask).dossier.row["title"]
    return ask_first(ask, "supervision.unrecord", about, take_back, why=False)
