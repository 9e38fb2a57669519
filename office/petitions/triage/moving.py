"""Moves what is no petition to the register of letters.

Every delegate reads the petitions, so a denunciation's words leave them and their past.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec import json
from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from office.documents.pipeline.traces import overwrite_deleted
from office.kit.acts import act_once
from office.kit.database.tables import changed_rows
from office.kit.jobs import JobKind, enqueue
from office.kit.notices.tables import notice
from office.kit.rendering import show
from office.kit.striking import strike
from office.letters import records as letters
from office.letters.identity import Writer, masked
from office.letters.rules import PROTECTED, Eligibility, Kind, Source
from office.petitions import records
from office.petitions.answering.tables import declined
from office.petitions.likeness.lineage import family
from office.petitions.likeness.tables import compared
from office.petitions.rules import State
from office.petitions.tables import answers, petitions
from office.petitions.triage import cues, pile
from office.petitions.triage.forms import LetterForm
from office.petitions.triage.phrases import Said
from office.petitions.triage.tables import questions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

OVERWRITE = JobKind(
    "triage.overwriting", lambda job: overwrite_deleted(job.office), attempts=30, quiet=True
)


def to_letters(ask: Ask) -> Response:
    language = ask.here.language
    form = LetterForm(language, ask.form or None)
    if ask.form and form.accepted():
        return ask.go(f"{letters.PATH}/{act_once(ask, partial(_move, ask, form.data))}")
    with ask.site.office.connect() as connection:
        row = pile.open_row(connection, ask)
        merged = family(connection, row["id"]).merged
        sent = connection.scalar(select(declined.c.body).filter_by(petition=row["id"]).limit(1))
    if not ask.form:
        form = LetterForm(language, None, _begun([row, *merged]))
    status = 400 if form.errors and "check" not in ask.form else 200
    return show(ask, "triage/letter.html", status, form=form, row=row, merged=merged, sent=sent)


def _begun(rows: list[RowMapping]) -> dict[str, str]:
    summary = "\n".join(it["text"] for it in rows)
    kinds = {it.meaning for it in Said(summary).find(cues.LETTER)}
    kind = Kind.DENUNCIATION if Kind.DENUNCIATION in kinds else next(iter(kinds), "")
    return {"summary": summary, "kind": kind}


def _move(ask: Ask, said: dict[str, Any], c: Change) -> int:
    row = pile.open_row(c.connection, ask)
    writer = Writer(name=said["name"], address=said["address"], phone=said["phone"])
    new = letters.NewLetter(
        writer=writer,
        kind=said["kind"],
        summary=said["summary"],
        received=row["received"],
        source=Source.FORWARDED if row["meeting"] else Source.COUNTER,
        eligibility=Eligibility.ELIGIBLE if writer.name else Eligibility.ANONYMOUS,
    )
    letter = letters.receive(c, ask.site.doors.settings, new)
    if new.kind in PROTECTED:
        _erase(c, row)
    else:
        records.amend(c, row["id"], text=masked(writer, row["text"]))
    records.move(c, row["id"], State.MOVED)
    return letter


def _erase(c: Change, row: RowMapping) -> None:
    """The mark of its line stays, so that the same file does not bring it back."""
    ids = _holding(c.connection, row)
    strike(c, petitions.c.id, ids, text=text(LANGUAGES[0], "triage.struck"))
    strike(c, answers.c.petition, ids, text="", claim_reason="", verdict="")
    strike(c, declined.c.petition, ids, reason="")
    for table in (compared, questions):
        c.connection.execute(table.delete().where(table.c.petition.in_(ids)))
    for path in (f"{records.PATH}/{it}" for it in ids):
        about = (notice.c.link == path) | notice.c.link.startswith(f"{path}/")
        c.connection.execute(notice.delete().where(about))
    enqueue(c.connection, OVERWRITE, {})


def _holding(connection: Connection, row: RowMapping) -> set[int]:
    """Return who has its words: those merged into it, their origins, and parts since rejoined."""
    ids = set()
    for one in (row, *family(connection, row["id"]).merged):
        ids.add(one["id"])
        parent = one["parent"]
        while parent:
            ids.add(parent)
            parent = records.read(connection, parent)["parent"]
    logged = select(changed_rows.c.before).filter_by(table_name=petitions.name, after=None)
    gone = [json.decode(it) for it in connection.scalars(logged)]
    for part in sorted(gone, key=lambda it: it["id"]):
        if part["parent"] in ids:
            ids.add(part["id"])
    return ids
