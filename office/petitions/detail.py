"""The page of one petition."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from office.deadlines.counting import Deadlines, told
from office.kit.acts import done_by
from office.kit.files.attachments import Attachments
from office.kit.register.history import story_of
from office.kit.rendering import show
from office.kit.rights import actor_of, may, require
from office.kit.tables.cells import written
from office.kit.written import id_in
from office.outgoing.tables import outgoing
from office.petitions import records
from office.petitions.columns import COLUMNS
from office.petitions.likeness.lineage import family, is_free
from office.petitions.listing import late_by
from office.petitions.progress import life_of, step_of
from office.petitions.rights import EVALUATE, KEEP, READ
from office.petitions.rules import deadline_code
from office.petitions.tables import answers, petitions
from office.tasks.giving.given import given_for

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.rights import Policy
    from office.petitions.progress import Step

FILES = Attachments(petitions, records.PATH, READ, KEEP)


def asked_for(connection: Connection, ask: Ask, action: Policy) -> RowMapping:
    row = records.read(connection, id_in(ask.path["id"]))
    require(actor_of(ask), action, row)
    return row


def one(ask: Ask) -> Response:
    """A merged petition shows its own words, and the `fate` of the one it went into."""
    with ask.site.office.connect() as connection:
        row = asked_for(connection, ask, READ)
        kin = family(connection, row["id"])
        fate = kin.into or row
        given = select(answers).filter_by(petition=fate["id"]).where(answers.c.state != "draft")
        values: dict[str, object] = {
            "answers": connection.execute(given.order_by(answers.c.id.desc())).all(),
            "counted": _counted(connection, ask.here.language, fate),
            "letter": connection.execute(select(outgoing).filter_by(id=fate["transfer"])).first(),
            "story": story_of(connection, ask, petitions, row["id"], COLUMNS.values()),
            "done": done_by(connection, ask, petitions),
        }
    values |= {"life": life_of(fate), "late": late_by(fate, hall_time(ask.now).date())}
    values |= {"step": step_of(row), "own": _may_take(ask, row, step_of(row)), "free": is_free(row)}
    values |= {"files": FILES.panel(ask, row), "columns": COLUMNS, "written": written}
    values["given"] = given_for(ask, f"petition:{row['id']}")
    return show(ask, "petitions/one.html", 200, row=row, fate=fate, kin=kin, **values)


def _may_take(ask: Ask, row: RowMapping, step: Step | None) -> bool:
    name = step.name if step else ""
    action = {"evaluate": EVALUATE, "disputed": EVALUATE, "follow": READ}.get(name, KEEP)
    return may(actor_of(ask), action, row)


def _counted(connection: Connection, language: str, row: RowMapping) -> str:
    """Say how the deadline came about, but name no rule that gives another day."""
    if not row["due"]:
        return ""
    if row["sent_on"]:
        due = Deadlines(connection).due(deadline_code(row["level"]), row["sent_on"])
        if due.day == row["due"]:
            said = {"start": written(row["sent_on"]), "count": told(language, due)}
            return text(language, "petitions.due_counted", **said, basis=due.rule.basis)
    return text(language, "petitions.due_of_letter" if row["transfer"] else "petitions.due_of_file")
