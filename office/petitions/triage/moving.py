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
from office.kit.files.tables import attachments
from office.kit.jobs import JobKind, enqueue
from office.kit.notices.tables import notice
from office.kit.rendering import show
from office.kit.striking import strike
from office.letters import records as letters
from office.letters.identity import Writer, masked
from office.letters.rules import PROTECTED, Eligibility, Source
from office.petitions import records
from office.petitions.answering.tables import declined
from office.petitions.likeness.lineage import family
from office.petitions.likeness.tables import compared
from office.petitions.rules import State
from office.petitions.tables import answers, petitions
from office.petitions.triage import pile
from office.petitions.triage.forms import LetterForm
from office.petitions.triage.tables import questions
from office.registers.secrecy import erase_entry
from office.tasks.giving.secrecy import forget

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

OVERWRITE = JobKind(
    "triage.overwriting", lambda job: overwrite_deleted(job.office), attempts=30, quiet=True
)


def to_letters(ask: Ask) -> Response:
    language = ask.here.language
    form = LetterForm(language, ask.form or None)
    sound = ask.form and form.accepted()
    if sound and (letter := act_once(ask, partial(_move, ask, form.data))):
        return ask.go(f"{letters.PATH}/{letter}")
    with ask.site.office.connect() as connection:
        row = pile.open_row(connection, ask)
        merged = family(connection, row["id"]).merged
        sent = connection.scalar(select(declined.c.body).filter_by(petition=row["id"]).limit(1))
        files = [it for it in _files(connection, _holding(connection, row)) if not it.removed_at]
    if not ask.form:  # no kind is proposed, so that a second Enter moves nothing
        summary = "\n".join(it["text"] for it in (row, *merged))
        form = LetterForm(language, None, {"summary": summary})
    status = 400 if ask.form and "check" not in ask.form else 200
    values = {"form": form, "row": row, "merged": merged, "sent": sent, "files": files}
    return show(ask, "triage/letter.html", status, held_back=bool(sound), **values)


def _move(ask: Ask, said: dict[str, Any], c: Change) -> int | None:
    """An attached file may be the only evidence: a person saves and removes it first."""
    row = pile.open_row(c.connection, ask)
    erased = _holding(c.connection, row) if said["kind"] in PROTECTED else set()
    if any(not it.removed_at for it in _files(c.connection, erased)):
        return None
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
    forget(c, [f"petition:{it}" for it in {row["id"], *erased}])
    if erased:
        _erase(c, erased)
    else:
        records.amend(c, row["id"], text=masked(writer, row["text"]))
    records.move(c, row["id"], State.MOVED)
    return letter


def _erase(c: Change, ids: set[int]) -> None:
    """The mark of its line stays, so that the same file does not bring it back."""
    strike(c, petitions.c.id, ids, text=text(LANGUAGES[0], "triage.struck"))
    strike(c, answers.c.petition, ids, text="", claim_reason="", verdict="")
    strike(c, declined.c.petition, ids, reason="")
    for id in {int(it.row_id) for it in _files(c.connection, ids)}:
        erase_entry(c, petitions, id)
    for table in (compared, questions):
        c.connection.execute(table.delete().where(table.c.petition.in_(ids)))
    for path in (f"{records.PATH}/{it}" for it in ids):
        about = (notice.c.link == path) | notice.c.link.startswith(f"{path}/")
        c.connection.execute(notice.delete().where(about))
    enqueue(c.connection, OVERWRITE, {})


def _files(connection: Connection, ids: set[int]) -> Sequence[Row[Any]]:
    held = select(attachments).filter_by(table_name=petitions.name).order_by(attachments.c.id)
    return connection.execute(held.where(attachments.c.row_id.in_([*map(str, ids)]))).all()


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
