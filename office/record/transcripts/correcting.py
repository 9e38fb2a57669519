"""What a secretary does to a text: type it, correct it, confirm it, or have it heard again."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from db.engine import write
from hub.meeting.base import Refused
from office.kit.form_marks import mark_of
from office.kit.written import id_in
from office.record.transcripts import keeping
from office.record.transcripts.rules import corrected, in_passages, split, spread, text_of
from office.record.transcripts.tables import Origin

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, Row

    from hub.web.asking import Ask
    from office.record.transcripts.speeches import Speech


def retyped(form: Mapping[str, str]) -> dict[int, str]:
    """Return the passages that differ from what the form showed. The others may be outdated."""
    typed = {id_in(key[5:]): text for key, text in form.items() if key.startswith("text-")}
    return {
        id: text
        for id, text in typed.items()
        if mark_of(" ".join(text.split())) != form.get(f"was-{id}")
    }


def apply(ask: Ask, speech: Speech, seconds: float) -> None:
    """Do what the form asks, all or nothing. Sent twice, it changes nothing more."""
    with write(ask.site.office) as connection:
        row = keeping.row_of(connection, speech.session, speech.id)
        if "whole" in ask.form:
            _type(connection, ask, speech, row, seconds)
        elif row is None:
            raise Refused("transcripts.changed_meanwhile")
        else:
            _correct(connection, ask, row)


def forget(ask: Ask, speech: Speech) -> None:
    """Drop a text that nobody has worked on, so that the machine hears its clip again."""
    with write(ask.site.office) as connection:
        if row := keeping.row_of(connection, speech.session, speech.id):
            if not is_untouched(row):
                raise Refused("transcripts.changed_meanwhile")
            keeping.remove(connection, row.id)


def is_untouched(row: Row[Any]) -> bool:
    return row.corrected_by is None and row.confirmed_by is None


def _type(
    connection: Connection, ask: Ask, speech: Speech, row: Row[Any] | None, seconds: float
) -> None:
    """No machine wrote what a person types, so it is confirmed at once."""
    words = spread(split(ask.form["whole"]), 0, seconds)
    if not words:
        raise Refused("transcripts.nothing_typed")
    if there := keeping.passages_of(connection, row):
        if " ".join(map(text_of, there.values())) == text_of(words):
            return
        raise Refused("transcripts.changed_meanwhile")
    if row:
        keeping.remove(connection, row.id)
    if (id := keeping.add(connection, speech, Origin.HAND, in_passages(words))) is None:
        raise Refused("transcripts.not_written")
    keeping.touch(connection, id, confirmed_by=ask.session.person, confirmed_at=ask.now)


def _correct(connection: Connection, ask: Ask, row: Row[Any]) -> None:
    """Two people may correct different passages; only what one has seen whole is confirmed."""
    there, person = keeping.passages_of(connection, row), ask.session.person
    changed = {
        id: typed
        for id, typed in retyped(ask.form).items()
        if " ".join(split(typed)) != text_of(there.get(id, ()))
    }
    confirms = ask.form.get("act") == "confirm" and row.confirmed_by is None
    if confirms and ask.form.get("seen") != mark_of((row.id, row.revision)):
        raise Refused("transcripts.changed_meanwhile")
    for id, typed in changed.items():
        if id not in there or mark_of(text_of(there[id])) != ask.form.get(f"was-{id}"):
            raise Refused("transcripts.changed_meanwhile")
        keeping.rewrite(connection, id, corrected(there[id], typed))
    if changed:
        keeping.touch(connection, row.id, corrected_by=person)
    if confirms or (changed and row.confirmed_by):
        keeping.touch(connection, row.id, confirmed_by=person, confirmed_at=ask.now)
