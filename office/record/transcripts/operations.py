"""What a secretary does to a text: type it, correct it, confirm it, or have it heard again."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.record.transcripts import storage
from office.record.transcripts.rules import (
    apply_correction,
    clear_doubts,
    in_passages,
    split,
    spread,
    text_of,
)
from office.record.transcripts.tables import Origin, replacements

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, Row

    from hub.web.requests import PageRequest
    from office.record.transcripts.speeches import Speech


def retyped(form: Mapping[str, str]) -> dict[int, str]:
    """Return the passages that differ from what the form showed. The others may be outdated."""
    typed = {parse_id(key[5:]): text for key, text in form.items() if key.startswith("text-")}
    return {
        id: text
        for id, text in typed.items()
        if fingerprint_of(" ".join(text.split())) != form.get(f"was-{id}")
    }


def apply(request: PageRequest, speech: Speech, seconds: float) -> list[tuple[str, str]]:
    """Do what the form asks, all or nothing. Sent twice, it changes nothing more.

    Return the text of each corrected passage, before and after.
    """
    with write(request.site.office) as connection:
        row = storage.row_of(connection, speech.session, speech.id)
        if "whole" in request.form:
            _type(connection, request, speech, row, seconds)
            return []
        if row is None:
            raise UserError("transcripts.changed_meanwhile")
        return _correct(connection, request, row)


def forget(request: PageRequest, speech: Speech) -> None:
    """Drop a text that nobody has worked on, so that the machine hears its clip again."""
    with write(request.site.office) as connection:
        if row := storage.row_of(connection, speech.session, speech.id):
            if not is_untouched(connection, row):
                raise UserError("transcripts.changed_meanwhile")
            storage.remove(connection, row.id)


def is_untouched(connection: Connection, row: Row[Any]) -> bool:
    replaced = connection.scalar(select(replacements.c.id).filter_by(transcript=row.id).limit(1))
    return row.corrected_by is None and row.confirmed_by is None and replaced is None


def _type(
    connection: Connection,
    request: PageRequest,
    speech: Speech,
    row: Row[Any] | None,
    seconds: float,
) -> None:
    """No machine wrote what a person types, so it is confirmed at once."""
    words = spread(split(request.form["whole"]), 0, seconds)
    if not words:
        raise UserError("transcripts.nothing_typed")
    if there := storage.passages_of(connection, row):
        if " ".join(map(text_of, there.values())) == text_of(words):
            return
        raise UserError("transcripts.changed_meanwhile")
    if row:
        storage.remove(connection, row.id)
    if (id := storage.add(connection, speech, Origin.HAND, in_passages(words))) is None:
        raise UserError("transcripts.not_written")
    storage.touch(connection, id, confirmed_by=request.session.person, confirmed_at=request.now)


def _correct(connection: Connection, request: PageRequest, row: Row[Any]) -> list[tuple[str, str]]:
    """Two people may correct different passages; only what one has seen whole is confirmed."""
    there, person = storage.passages_of(connection, row), request.session.person
    changed = {
        id: typed
        for id, typed in retyped(request.form).items()
        if " ".join(split(typed)) != text_of(there.get(id, ()))
    }
    confirms = request.form.get("act") == "confirm" and row.confirmed_by is None
    if confirms and request.form.get("seen") != fingerprint_of((row.id, row.revision)):
        raise UserError("transcripts.changed_meanwhile")
    for id, raw_value in changed.items():
        if id not in there or fingerprint_of(text_of(there[id])) != request.form.get(f"was-{id}"):
            raise UserError("transcripts.changed_meanwhile")
        corrected = apply_correction(there[id], raw_value)
        storage.rewrite(connection, id, clear_doubts(there[id], corrected))
    if changed:
        storage.touch(connection, row.id, corrected_by=person)
    if confirms or (changed and row.confirmed_by):
        storage.touch(connection, row.id, confirmed_by=person, confirmed_at=request.now)
    return [(text_of(there[id]), " ".join(split(typed))) for id, typed in changed.items()]
