"""The page of one petition."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from office.deadlines.calculator import Deadlines, describe_deadline
from office.kit.acts import get_action_summary
from office.kit.files.attachments import Attachments
from office.kit.hooks import Slot
from office.kit.register.history import format_history
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.tables.cells import format_value
from office.outgoing.tables import outgoing
from office.petitions import store
from office.petitions.columns import COLUMNS
from office.petitions.evaluation.permissions import is_own
from office.petitions.likeness.lineage import family, is_free
from office.petitions.likeness.suggestions import suggest_for
from office.petitions.lists import late_by
from office.petitions.permissions import EVALUATE, KEEP, READ
from office.petitions.progress import life_of, step_of
from office.petitions.rules import UNCOUNTED, deadline_code
from office.petitions.sending.tables import transfers
from office.petitions.store import get_petition
from office.petitions.tables import answers, petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.petitions.progress import Step

FILES = Attachments(petitions, store.PATH, READ, KEEP)


def one(request: PageRequest) -> Response:
    """A merged petition shows its own words, and the `fate` of the one it went into."""
    with request.site.office.connect() as connection:
        row = get_petition(connection, request, READ)
        kin = family(connection, row["id"])
        fate = kin.into or row
        given = select(answers).filter_by(petition=fate["id"]).where(answers.c.state != "draft")
        values: dict[str, object] = {
            "answers": connection.execute(given.order_by(answers.c.id.desc())).all(),
            "counted": _counted(connection, request.user.language, fate),
            "dues": [],
            "letter": connection.execute(select(outgoing).filter_by(id=fate["transfer"])).first(),
            "story": format_history(connection, request, petitions, row["id"], COLUMNS.values()),
            "done": get_action_summary(connection, request, petitions),
        }
        if fate["due"]:
            values["dues"] = [Deadlines(connection).due("petition_publication", fate["due"])]
        decides = row["state"] not in UNCOUNTED and may(actor_of(request), KEEP, row)
        values["similar"] = decides and suggest_for(connection, request.site.auth.settings, row)
    values |= {"life": life_of(fate), "late": late_by(fate, localtime(request.now).date())}
    values |= {
        "step": step_of(row),
        "own": _may_take(request, row, step_of(row)),
        "free": is_free(row),
        "may_correct": may(actor_of(request), EVALUATE, fate)
        and not is_own(actor_of(request), fate),
    }
    values |= {"files": FILES.panel(request, row), "columns": COLUMNS, "written": format_value}
    values["sections"] = load_sections(request, Slot.PETITION, f"petition:{row['id']}")
    return render(request, "petitions/one.html", 200, row=row, fate=fate, kin=kin, **values)


def _may_take(request: PageRequest, row: RowMapping, step: Step | None) -> bool:
    name = step.name if step else ""
    action = {"evaluate": EVALUATE, "disputed": EVALUATE, "follow": READ}.get(name, KEEP)
    return may(actor_of(request), action, row)


def _counted(connection: Connection, language: str, row: RowMapping) -> str:
    """Say how the deadline came about, but name no rule that gives another day."""
    if not row["due"]:
        return ""
    received = connection.scalar(select(transfers.c.delivered_on).filter_by(id=row["transfer"]))
    if start := received or row["sent_on"]:
        due = Deadlines(connection).due(deadline_code(row["level"]), start)
        if due.day == row["due"]:
            said = {
                "start": format_value(start),
                "count": describe_deadline(language, due),
            }
            key = "petitions.due_from_receipt" if received else "petitions.due_counted"
            return text(language, key, **said, basis=due.rule.basis)
    return text(language, "petitions.due_of_letter" if row["transfer"] else "petitions.due_of_file")
