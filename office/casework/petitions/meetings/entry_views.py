"""The page on which a meeting is typed, and what its script asks. See static/typing.js.

A twin is a petition that a typed one likely duplicates.
"""

import re
from typing import Any

from sqlalchemy import Connection, select
from sqlalchemy.exc import IntegrityError
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import error_message
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from hub.web.users import csrf_token
from office.casework.petitions.likeness.lineage import is_free, merge_or_repeat
from office.casework.petitions.meetings import lines, store
from office.casework.petitions.meetings.hints import Hints, caution_of, twin_of
from office.casework.petitions.meetings.week import template_helpers
from office.casework.petitions.tables import Petition, VoterMeeting
from office.casework.petitions.usual_fields import list_fields
from office.kit.acts import submission_key
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.responses import json_errors, json_response
from office.kit.rights.tables import unit
from office.kit.tabular.cells import tidy

GUESSED = 5  # lines, when a page opens: each guess searches the earlier petitions
_KEY = re.compile(r"[0-9a-f]{1,40}")
_REVISION = re.compile(r"[0-9]{1,15}")


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show the typing page. With `?kept`, show the copy that a laptop stores, without petitions."""
    meeting, kept = store.get_meeting(request.db, request), "kept" in request.query
    typed_lines = (
        []
        if kept
        else _describe_lines(request, meeting, lines.list_raised_at(request.db, meeting.id))
    )
    choices = _choices(request.db, meeting)
    editing = next(
        (entry for entry in typed_lines if entry["key"] == request.query.get("edit")), None
    )
    values: dict[str, Any] = {
        "row": meeting,
        "said": typed_lines,
        "kept": kept,
        "editing": editing,
        "refusal": refusal,
    }
    values |= {"typed": request.form or editing or {}, **choices}
    return render(request, "meetings/typing.html", **values, **template_helpers(request))


def save_without_script(request: PageRequest) -> Response:
    try:
        meeting = _save(request, _parse_line(request))[0]
    except UserError as error:
        return page(request, error)
    return request.redirect(f"{store.TYPING}/{meeting.id}")


@json_errors
def list_lines(request: PageRequest) -> Response:
    """Return the lines, and the token of this sign-in: the page may be older than it."""
    meeting = store.get_meeting(request.db, request)
    typed_lines = _describe_lines(request, meeting, lines.list_raised_at(request.db, meeting.id))
    return json_response({"lines": typed_lines, "token": csrf_token(request.site, request.user)})


@json_errors
def save(request: PageRequest) -> Response:
    """Save a line, and return it as JSON with a likely duplicate if there is one."""
    line = _parse_line(request)
    meeting, trouble = _save(request, line)
    rows = [
        petition
        for petition in lines.list_raised_at(request.db, meeting.id)
        if lines.key_of(petition) == line.key
    ]
    shown = next(iter(_describe_lines(request, meeting, rows)), None)
    if shown and not shown["joined"]:
        shown["twin"] = twin_of(request, line.text, meeting, shown["id"])
    return json_response(
        {"line": shown, "note": trouble and error_message(request.user.language, trouble)}
    )


@json_errors
def hint(request: PageRequest) -> Response:
    """Return the guessed body and field and a likely duplicate for a half-typed text.

    The text comes by POST, so that it appears in no log of URLs.
    """
    raw_value, without = (
        request.form.get("text", "")[: lines.LONGEST],
        parse_id(request.form.get("without", "")),
    )
    meeting = store.get_meeting(request.db, request)
    guess = Hints(request.db, meeting).guess(raw_value, without)
    twin = twin_of(request, raw_value, meeting, without)
    return json_response({"guess": guess, "twin": twin})


def _parse_line(request: PageRequest) -> lines.TypedLine:
    key, revision = (
        request.form.get("key") or submission_key(request),
        request.form.get("revision") or "1",
    )
    if not (_KEY.fullmatch(key) and _REVISION.fullmatch(revision)):
        raise UserError("doors.form_expired")
    return lines.TypedLine(
        key=key,
        revision=int(revision),
        text="\n".join(filter(None, map(tidy, request.form.get("text", "").splitlines()))),
        body=within(tidy(request.form.get("body", "")), 200),
        field=within(tidy(request.form.get("field", "")), 200),
        same=parse_id(request.form.get("same", "")),
        removed=bool(request.form.get("removed")),
    )


def _save(request: PageRequest, line: lines.TypedLine) -> tuple[VoterMeeting, UserError | None]:
    """Save a line and merge it if asked. Return the meeting, and the error if merging failed."""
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


def _merge(request: PageRequest, meeting: VoterMeeting, line: lines.TypedLine) -> None:
    with change(request.site.office, request.acting_user, request.now) as tx:
        for petition in lines.list_raised_at(tx.connection, meeting.id):
            if lines.key_of(petition) == line.key and not (
                petition.merged_into or petition.repeat_of
            ):
                merge_or_repeat(tx, petition.id, line.same)


def _describe_lines(
    request: PageRequest, meeting: VoterMeeting, rows: list[Petition]
) -> list[dict[str, Any]]:
    """Describe petitions as lines for the page's script. The last few get a guess."""
    hints, keys = Hints(request.db, meeting), [lines.key_of(petition) for petition in rows]
    revisions = lines.revisions(request.db, meeting.id, keys)
    guesses = {petition.id: hints.guess(petition.text, petition.id) for petition in rows[-GUESSED:]}
    return [
        {name: getattr(petition, name) for name in ("id", "code", "text", "body", "field")}
        | {"key": key, "revision": revisions.get(key, 0), "locked": not is_free(petition)}
        | {"joined": bool(petition.merged_into or petition.repeat_of)}
        | {
            "caution": (caution := caution_of(petition.text))
            and text(request.user.language, caution)
        }
        | ({"guess": guesses[petition.id]} if petition.id in guesses else {})
        for key, petition in zip(keys, rows, strict=True)
    ]


def _choices(connection: Connection, meeting: VoterMeeting) -> dict[str, list[str]]:
    alive = unit.c.last_day.is_(None) | (unit.c.last_day >= meeting.day)
    query = select(unit.c.name).where(
        unit.c.kind.in_(("peoples_committee", "department", "standing", "committee")), alive
    )
    local = [f"UBND {meeting.place}"] if meeting.commune else []
    return {
        "bodies": [*local, *connection.scalars(query.order_by(unit.c.name_order))],
        "fields": [field.name for field in list_fields(connection)],
    }
