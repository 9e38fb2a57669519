"""The minutes as a file, and the way back from Word. An uploaded file is read but never kept."""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec

from db.engine import write
from hub.auth.audit import Act, note
from hub.meeting.base import Refused
from office.documents.compare.rules import marked_words
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.rendering import show
from office.official.files import MAKERS, read_returned
from office.record.minutes import beside, editing, paper, word
from office.record.minutes.files import NAME, name_of
from office.record.minutes.records import customs_of
from office.record.minutes.visiting import read, visit

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.record.minutes.visiting import Visit

MOST_CHANGES = 2000


def as_file(ask: Ask) -> Response:
    """Hand out a paper that was submitted, or else the lines as they are now."""
    found, kind = visit(ask), "pdf" if "pdf" in ask.query else "docx"
    minutes = read(ask, found)
    if "paper" not in ask.query:
        return _made(ask, found, kind)
    for one in minutes.course.standing:
        if str(one.id) == ask.query["paper"] and not one.withheld:
            return send_file(ask, getattr(one, kind), f"{name_of(one.subject)}.{kind}")
    raise Refused("doors.no_page")


def _made(ask: Ask, found: Visit, kind: str) -> Response:
    with ask.site.office.connect() as connection:
        minutes, customs = found.minutes(connection), customs_of(connection, found.language)
    made = paper.official_of(minutes, minutes.entries, customs.recipients, ask.now)
    made, name = paper.marked(minutes, made), f"{NAME}-{'hop-kin' if found.closed else 'du-thao'}"
    if found.closed:
        with write(ask.site.doors.engine) as connection:
            subject = f"session {found.held.number}"
            note(connection, Act.EXPORTED, ask.by, subject, ask.now, minutes=f"{name}.{kind}")
    if kind == "pdf":
        content = make_file(paper.pdf_with_annexes, made, found.account, found.language)
    else:
        made = word.hand_out(ask.site.office, found.account, made, ask.now)
        content = make_file(MAKERS[kind], made)
    return download(ask, content, f"{name}.{kind}")


def front(ask: Ask) -> Response:
    return _shown(ask, visit(ask))


def take(ask: Ask) -> Response:
    """Show what a file would change; the form of that preview then carries the changes itself."""
    found, offered = visit(ask), list[word.Proposal]()
    try:
        if "offered" not in ask.form:
            return _preview(ask, found)
        offered = _offered(ask)
        wishes = list(word.ticked(offered, set(ask.ticked.get("take", ()))))
        if not wishes:
            raise Refused("minutes.none_ticked")
        with change(ask.site.office, ask.by, ask.now) as c:
            minutes = found.minutes(c.connection)
            if ask.form.get("layer") != minutes.layer:
                raise Refused("minutes.issued_meanwhile")
            editing.keep(c, minutes, wishes, ask.form.get("reason", ""))
    except Refused as refusal:
        return _shown(ask, found, offered, refusal=refusal)
    return ask.go(found.path)


def _offered(ask: Ask) -> list[word.Proposal]:
    try:
        return msgspec.json.decode(ask.form["offered"], type=list[word.Proposal])[:MOST_CHANGES]
    except msgspec.DecodeError:
        raise Refused("doors.form_expired") from None


def _preview(ask: Ask, found: Visit) -> Response:
    if ask.upload is None or not ask.upload.content:
        raise Refused("minutes.file_needed")
    returned = read_returned(ask.upload.content)
    lines = word.paragraphs_in(returned.blocks, found.language)
    with ask.site.office.connect() as connection:
        entries = found.minutes(connection).entries
        changes = word.changes_in(connection, found.account, lines, entries)
    offered, homeless = word.proposals(changes, entries, found.account.secret)
    if len(offered) > MOST_CHANGES:
        raise Refused("minutes.file_long")
    told = {"homeless": homeless, "lost": returned.lost, "by_text": not any(it.key for it in lines)}
    return _shown(ask, found, offered, read=True, **told)


def _shown(
    ask: Ask, found: Visit, offered: list[word.Proposal] | None = None, **more: object
) -> Response:
    values: dict[str, object] = {"read": False, "homeless": 0, "lost": [], **beside.DRAWING, **more}
    values |= {"by_text": more.get("by_text", False)}
    values |= {"offered": offered or [], "carried": msgspec.json.encode(offered).decode()}
    values |= {"ticked": ask.ticked.get("take", []) if "offered" in ask.form else None}
    values |= {"visit": found, "minutes": read(ask, found), "typed": ask.form}
    status = 400 if "refusal" in more else 200
    return show(ask, "minutes/word.html", status, held=found.held, marked=marked_words, **values)
