"""The minutes beside the journal, and the changing of one line."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import quote

from msgspec.structs import replace
from sqlalchemy import func, select
from starlette.responses import PlainTextResponse, Response

from hub.meeting.base import Refused
from hub.web.rendering import dressed
from office.kit.changes import change
from office.kit.download import download
from office.kit.form_marks import mark_of
from office.kit.jobs.telling import recent_jobs
from office.kit.rendering import show
from office.official.document import Paragraph
from office.record.account import Part
from office.record.minutes import beside, carrying, editing
from office.record.minutes.records import course_of
from office.record.minutes.rules import is_over
from office.record.minutes.submitting import SUBMIT
from office.record.minutes.tables import edits
from office.record.minutes.visiting import BEHIND_DOORS, part_asked, read, visit
from office.record.minutes.word import Wish
from office.record.transcripts.said import clip_of
from office.session.visiting import command_id, held

if TYPE_CHECKING:
    from pathlib import Path

    from hub.web.asking import Ask
    from office.record.minutes.records import Minutes
    from office.record.minutes.rules import Entry
    from office.record.minutes.visiting import Visit


class Clip(NamedTuple):
    file: Path
    seconds: int


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show the page; its script asks for the side alone when another line is chosen."""
    progress = _progress(ask, held(ask).number)  # first, so that it is never ahead of the lines
    found = visit(ask)
    minutes, key = read(ask, found), ask.form.get("line") or ask.query.get("line", "")
    changed = [one for one in minutes.entries if one.hand]
    named = (one for one in minutes.entries if one.line.key == key)
    chosen = next(named, minutes.entries[0])
    values = {"held": found.held, "visit": found, "minutes": minutes, "changed": changed}
    values |= _side(ask, found, chosen) | {"refusal": refusal, "typed": ask.form}
    if "side" in ask.query:
        return show(ask, "minutes/side.html", 200, **values)
    values |= _around(ask, found, minutes) | {"progress": progress, "asked": bool(key)}
    return show(ask, "minutes/front.html", 400 if refusal else 200, **values)


def _side(ask: Ask, found: Visit, chosen: Entry) -> dict[str, object]:
    return {
        "chosen": chosen,
        "journal": beside.journal_of(found.account, chosen.line, ask.here.language),
        "clip": _clip(ask, found, chosen.line.speech),
    }


def _around(ask: Ask, found: Visit, minutes: Minutes) -> dict[str, object]:
    with ask.site.office.connect() as connection:
        jobs = [] if found.closed else recent_jobs(connection, ask, [SUBMIT])[:1]
    own = [one for one in jobs if one.state != "done" and ask.query.get("job") == str(one.id)]
    return {
        **beside.DRAWING,
        "pieces": beside.pieces,
        "over": is_over(found.account),
        "jobs": own,
        "following": carrying.following(ask, minutes.course),
        "behind_doors": found.account.has_closed_part and bool(found.held.roles & BEHIND_DOORS),
    }


def save(ask: Ask) -> Response:
    found, key = visit(ask), ask.form.get("line", "")
    try:
        if not found.may_write:
            raise Refused("doors.not_allowed")
        with change(ask.site.office, ask.by, ask.now) as c:
            minutes = found.minutes(c.connection)
            if ask.form.get("layer") != minutes.layer:
                raise Refused("minutes.issued_meanwhile")
            if ask.form.get("act") == "restore":
                editing.take_back(c, minutes, key, ask.form.get("seen", ""))
            else:
                wish = _wish(ask, minutes, key)
                editing.keep(c, minutes, [wish], ask.form.get("reason", ""))
                key = wish.key
    except Refused as refusal:
        return front(ask, refusal)
    return ask.go(f"{found.path}?line={quote(key, safe='')}")


def _wish(ask: Ask, minutes: Minutes, key: str) -> Wish:
    act, typed = ask.form.get("act"), ask.form.get("text", "")
    if act != "delete" and not typed.strip():
        raise Refused("minutes.text_needed")
    if act == "insert":
        return Wish(f"hand:{mark_of((command_id(ask), typed))}", Paragraph(typed), after=key)
    was = next((one.line.paragraph for one in minutes.entries if one.line.key == key), None)
    typed = was.text if was and was.inset else typed  # a table or picture is changed in Word
    wanted = replace(was or Paragraph(""), text="" if act == "delete" else typed)
    return Wish(key, wanted, ask.form.get("seen", ""))


def progress(ask: Ask) -> Response:
    """Answer with a mark that changes when the page would. It reads no journal."""
    return dressed(ask.site, ask.here, PlainTextResponse(_progress(ask, held(ask).number)))


def _progress(ask: Ask, session: int) -> str:
    with ask.site.office.connect() as connection:
        course = course_of(connection, session)
        layer = Part.WHOLE if part_asked(ask) is Part.WHOLE else course.layer
        own = select(func.max(edits.c.at), func.count()).select_from(edits)
        hands = connection.execute(own.filter_by(session=session, layer=layer, holds=True)).one()
    papers = [(one.id, one.state) for one in course.papers]
    return mark_of((ask.site.sessions.head(session), tuple(hands), papers))


def clip(ask: Ask) -> Response:
    if sound := _clip(ask, visit(ask), ask.path["speech"]):
        return download(ask, sound.file, sound.file.name, inline=True, media_type="audio/mpeg")
    raise Refused("doors.no_page")


def _clip(ask: Ask, found: Visit, speech: str) -> Clip | None:
    """Only a speech that the open minutes tell of can be heard."""
    record = next((one for one in found.account.export.speeches if one.id == speech), None)
    if record is None or found.closed:
        return None
    sitting = found.account.by_number[int(speech)].sitting
    file = clip_of(ask.site.doors.settings, found.held.number, sitting, speech)
    return Clip(file, round((record.spoken_ms or 0) / 1000)) if file else None
