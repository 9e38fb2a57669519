"""The page on which a meeting is typed, and what its script asks. See static/typing.js."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from sqlalchemy import select
from sqlalchemy.exc import IntegrityError
from starlette.responses import FileResponse

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.rendering import reason
from hub.web.visit import form_token
from office.documents.shelf.answers import as_json, for_scripts
from office.kit.acts import act_key
from office.kit.changes import change
from office.kit.rendering import STATIC, show
from office.kit.rights.tables import unit
from office.kit.tables.cells import tidy
from office.kit.written import id_in
from office.petitions.likeness.lineage import is_free, same_matter
from office.petitions.meetings import lines, records
from office.petitions.meetings.hints import Hints, caution_of, twin_of
from office.petitions.meetings.week import helpers
from office.petitions.usual_fields import subjects

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask

GUESSED = 5  # lines, when a page opens: each guess searches the earlier petitions
_KEY = re.compile(r"[0-9a-f]{1,40}")
_REVISION = re.compile(r"[0-9]{1,15}")


def page(ask: Ask, refusal: Refused | None = None) -> Response:
    """With `?kept`, the copy that a laptop keeps: it holds no petition."""
    with ask.site.office.connect() as connection:
        row, kept = records.asked_for(connection, ask), "kept" in ask.query
        said = [] if kept else _shown(connection, ask, row, lines.spoken_at(connection, row.id))
        choices = _choices(connection, row)
    editing = next((one for one in said if one["key"] == ask.query.get("edit")), None)
    values = {"row": row, "said": said, "kept": kept, "editing": editing, "refusal": refusal}
    values |= {"typed": ask.form or editing or {}, **choices}
    return show(ask, "meetings/typing.html", 400 if refusal else 200, **values, **helpers(ask))


def plain_save(ask: Ask) -> Response:
    """Take a line from a browser without scripts."""
    try:
        meeting = _save(ask, _sending(ask))[0]
    except Refused as refusal:
        return page(ask, refusal)
    return ask.go(f"{records.TYPING}/{meeting.id}")


@for_scripts
def every(ask: Ask) -> Response:
    """Return the lines, and the token of this sign-in: the page may be older than it."""
    with ask.site.office.connect() as connection:
        row = records.asked_for(connection, ask)
        said = _shown(connection, ask, row, lines.spoken_at(connection, row.id))
    return as_json({"lines": said, "token": form_token(ask.site, ask.here)})


@for_scripts
def save(ask: Ask) -> Response:
    line = _sending(ask)
    meeting, trouble = _save(ask, line)
    with ask.site.office.connect() as connection:
        own = [it for it in lines.spoken_at(connection, meeting.id) if lines.key_of(it) == line.key]
        shown = next(iter(_shown(connection, ask, meeting, own)), None)
        if shown and not shown["joined"]:
            shown["twin"] = twin_of(connection, line.text, meeting, shown["id"])
    return as_json({"line": shown, "note": trouble and reason(ask.here.language, trouble)})


@for_scripts
def hint(ask: Ask) -> Response:
    """The text comes by POST, so that it stands in no log of addresses."""
    typed, without = ask.form.get("text", "")[: lines.LONGEST], id_in(ask.form.get("without", ""))
    with ask.site.office.connect() as connection:
        row = records.asked_for(connection, ask)
        guess = Hints(connection, row).guess(typed, without)
        twin = twin_of(connection, typed, row, without)
    return as_json({"guess": guess, "twin": twin})


def worker(_: Ask) -> Response:
    """A service worker rules the folder it is served from: here, the typing pages alone."""
    return FileResponse(STATIC / "typing-worker.js", media_type="text/javascript")


def _sending(ask: Ask) -> lines.Sending:
    key, revision = ask.form.get("key") or act_key(ask), ask.form.get("revision") or "1"
    if not (_KEY.fullmatch(key) and _REVISION.fullmatch(revision)):
        raise Refused("doors.form_expired")
    return lines.Sending(
        key=key,
        revision=int(revision),
        text="\n".join(filter(None, map(tidy, ask.form.get("text", "").splitlines()))),
        body=tidy(ask.form.get("body", "")[:200]),
        field=tidy(ask.form.get("field", "")[:200]),
        same=id_in(ask.form.get("same", "")),
        removed=bool(ask.form.get("removed")),
    )


def _save(ask: Ask, line: lines.Sending) -> tuple[Row[Any], Refused | None]:
    """Return the meeting, and why a line that is saved was not also merged."""
    try:
        with change(ask.site.office, ask.by, ask.now) as c:
            meeting = records.asked_for(c.connection, ask)
            lines.save(c, meeting, line)
    except IntegrityError:
        raise Refused("meetings.line_in_use") from None
    try:
        if line.same and not line.removed:
            _merge(ask, meeting, line)
    except Refused as refusal:
        return meeting, refusal
    return meeting, None


def _merge(ask: Ask, meeting: Row[Any], line: lines.Sending) -> None:
    with change(ask.site.office, ask.by, ask.now) as c:
        for one in lines.spoken_at(c.connection, meeting.id):
            if lines.key_of(one) == line.key and not (one.merged_into or one.repeat_of):
                same_matter(c, one.id, line.same)


def _shown(
    connection: Connection, ask: Ask, meeting: Row[Any], said: list[Row[Any]]
) -> list[dict[str, Any]]:
    hints, keys = Hints(connection, meeting), [lines.key_of(one) for one in said]
    revisions = lines.revisions(connection, meeting.id, keys)
    guesses = {one.id: hints.guess(one.text, one.id) for one in said[-GUESSED:]}
    return [
        {name: one._mapping[name] for name in ("id", "code", "text", "body", "field")}
        | {"key": key, "revision": revisions.get(key, 0), "locked": not is_free(one._mapping)}
        | {"joined": bool(one.merged_into or one.repeat_of)}
        | {"caution": (caution := caution_of(one.text)) and text(ask.here.language, caution)}
        | ({"guess": guesses[one.id]} if one.id in guesses else {})
        for key, one in zip(keys, said, strict=True)
    ]


def _choices(connection: Connection, meeting: Row[Any]) -> dict[str, list[str]]:
    alive = unit.c.last_day.is_(None) | (unit.c.last_day >= meeting.day)
    named = select(unit.c.name).where(unit.c.kind.in_(("department", "committee")), alive)
    local = [f"UBND {meeting.place}"] if meeting.commune else []
    return {
        "bodies": [*local, *connection.scalars(named.order_by(unit.c.name_order))],
        "fields": [one.name for one in subjects(connection)],
    }
