"""The page on which a meeting is typed, and what its script asks. See static/typing.js."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from sqlalchemy import select
from sqlalchemy.exc import IntegrityError

from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import error_message
from hub.web.typed_text import within
from hub.web.users import csrf_token
from office.kit.acts import submission_key
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.responses import json_errors, json_response
from office.kit.rights.tables import unit
from office.kit.tables.cells import tidy
from office.petitions.likeness.lineage import is_free, same_matter
from office.petitions.meetings import lines, store
from office.petitions.meetings.hints import Hints, caution_of, twin_of
from office.petitions.meetings.week import helpers
from office.petitions.usual_fields import subjects

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest

GUESSED = 5  # lines, when a page opens: each guess searches the earlier petitions
_KEY = re.compile(r"[0-9a-f]{1,40}")
_REVISION = re.compile(r"[0-9]{1,15}")


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    """With `?kept`, the copy that a laptop keeps: it holds no petition."""
    with request.site.office.connect() as connection:
        row, kept = store.get_meeting(connection, request), "kept" in request.query
        said = [] if kept else _shown(connection, request, row, lines.spoken_at(connection, row.id))
        choices = _choices(connection, row)
    editing = next((entry for entry in said if entry["key"] == request.query.get("edit")), None)
    values: dict[str, Any] = {
        "row": row,
        "said": said,
        "kept": kept,
        "editing": editing,
        "refusal": refusal,
    }
    values |= {"typed": request.form or editing or {}, **choices}
    return render(request, "meetings/typing.html", **values, **helpers(request))


def save_without_script(request: PageRequest) -> Response:
    """Take a line from a browser without scripts."""
    try:
        meeting = _save(request, _sending(request))[0]
    except UserError as error:
        return page(request, error)
    return request.redirect(f"{store.TYPING}/{meeting.id}")


@json_errors
def every(request: PageRequest) -> Response:
    """Return the lines, and the token of this sign-in: the page may be older than it."""
    with request.site.office.connect() as connection:
        row = store.get_meeting(connection, request)
        said = _shown(connection, request, row, lines.spoken_at(connection, row.id))
    return json_response({"lines": said, "token": csrf_token(request.site, request.user)})


@json_errors
def save(request: PageRequest) -> Response:
    line = _sending(request)
    meeting, trouble = _save(request, line)
    with request.site.office.connect() as connection:
        rows = [
            row for row in lines.spoken_at(connection, meeting.id) if lines.key_of(row) == line.key
        ]
        shown = next(iter(_shown(connection, request, meeting, rows)), None)
        if shown and not shown["joined"]:
            shown["twin"] = twin_of(connection, request, line.text, meeting, shown["id"])
    return json_response(
        {"line": shown, "note": trouble and error_message(request.user.language, trouble)}
    )


@json_errors
def hint(request: PageRequest) -> Response:
    """The text comes by POST, so that it stands in no log of addresses."""
    raw_value, without = (
        request.form.get("text", "")[: lines.LONGEST],
        parse_id(request.form.get("without", "")),
    )
    with request.site.office.connect() as connection:
        row = store.get_meeting(connection, request)
        guess = Hints(connection, row).guess(raw_value, without)
        twin = twin_of(connection, request, raw_value, row, without)
    return json_response({"guess": guess, "twin": twin})


def _sending(request: PageRequest) -> lines.Sending:
    key, revision = (
        request.form.get("key") or submission_key(request),
        request.form.get("revision") or "1",
    )
    if not (_KEY.fullmatch(key) and _REVISION.fullmatch(revision)):
        raise UserError("doors.form_expired")
    return lines.Sending(
        key=key,
        revision=int(revision),
        text="\n".join(filter(None, map(tidy, request.form.get("text", "").splitlines()))),
        body=within(tidy(request.form.get("body", "")), 200),
        field=within(tidy(request.form.get("field", "")), 200),
        same=parse_id(request.form.get("same", "")),
        removed=bool(request.form.get("removed")),
    )


def _save(request: PageRequest, line: lines.Sending) -> tuple[Row[Any], UserError | None]:
    """Return the meeting, and why a line that is saved was not also merged."""
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            meeting = store.get_meeting(tx.connection, request)
            lines.save(tx, meeting, line)
    except IntegrityError:
        raise UserError("meetings.line_in_use") from None
    try:
        if line.same and not line.removed:
            _merge(request, meeting, line)
    except UserError as error:
        return meeting, error
    return meeting, None


def _merge(request: PageRequest, meeting: Row[Any], line: lines.Sending) -> None:
    with change(request.site.office, request.acting_user, request.now) as tx:
        for row in lines.spoken_at(tx.connection, meeting.id):
            if lines.key_of(row) == line.key and not (row.merged_into or row.repeat_of):
                same_matter(tx, row.id, line.same)


def _shown(
    connection: Connection, request: PageRequest, meeting: Row[Any], rows: list[Row[Any]]
) -> list[dict[str, Any]]:
    hints, keys = Hints(connection, meeting), [lines.key_of(row) for row in rows]
    revisions = lines.revisions(connection, meeting.id, keys)
    guesses = {row.id: hints.guess(row.text, row.id) for row in rows[-GUESSED:]}
    return [
        {name: row._mapping[name] for name in ("id", "code", "text", "body", "field")}
        | {"key": key, "revision": revisions.get(key, 0), "locked": not is_free(row._mapping)}
        | {"joined": bool(row.merged_into or row.repeat_of)}
        | {"caution": (caution := caution_of(row.text)) and text(request.user.language, caution)}
        | ({"guess": guesses[row.id]} if row.id in guesses else {})
        for key, row in zip(keys, rows, strict=True)
    ]


def _choices(connection: Connection, meeting: Row[Any]) -> dict[str, list[str]]:
    alive = unit.c.last_day.is_(None) | (unit.c.last_day >= meeting.day)
    query = select(unit.c.name).where(
        unit.c.kind.in_(("peoples_committee", "department", "standing", "committee")), alive
    )
    local = [f"UBND {meeting.place}"] if meeting.commune else []
    return {
        "bodies": [*local, *connection.scalars(query.order_by(unit.c.name_order))],
        "fields": [subject.name for subject in subjects(connection)],
    }
