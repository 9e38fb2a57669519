"""The page of one petition.

The template calls the petition whose progress it shows `fate`, and the linked petitions `kin`.
"""

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.petitions import enclosures, store
from office.casework.petitions.columns import COLUMNS
from office.casework.petitions.evaluation.operations import answers_to
from office.casework.petitions.evaluation.permissions import is_own
from office.casework.petitions.likeness.lineage import family, is_free
from office.casework.petitions.likeness.suggestions import suggest_for
from office.casework.petitions.permissions import EVALUATE, KEEP, READ
from office.casework.petitions.progress import Step, next_step_of, stages_of
from office.casework.petitions.rules import UNCOUNTED, deadline_code
from office.casework.petitions.sending.tables import transfers
from office.casework.petitions.store import get_petition, late_by
from office.casework.petitions.tables import Petition, petitions
from office.council.deadlines.calculator import describe_deadline, load_deadlines
from office.kit.acts import get_action_summary
from office.kit.changes import change
from office.kit.files.attachments import Attachments
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.register.history import format_history
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.tabular.cells import format_value

FILES = Attachments(petitions, store.PATH, READ, KEEP)


def petition_page(request: PageRequest) -> Response:
    """Show a petition. A merged one has its own text, but the progress of the one it went into."""
    actor = actor_of(request)
    petition = get_petition(request.db, request, READ)
    relatives = family(request.db, petition.id)
    head = relatives.into or petition
    values: dict[str, object] = {
        "answers": answers_to(request.db, head.id),
        "counted": _explain_deadline(request.db, request.user.language, head),
        "dues": [],
        "matter_files": enclosures.list_files(request.db, petition),
        "letter": store.find_transfer_paper(request.db, head),
        "story": format_history(request, petitions, petition.id, COLUMNS.values()),
        "done": get_action_summary(request.db, request, petitions),
    }
    if head.due:
        values["dues"] = [load_deadlines(request.db).due("petition_publication", head.due)]
    decides = petition.state not in UNCOUNTED and may(actor, KEEP, petition)
    values["similar"] = decides and suggest_for(request.db, request.site.auth.settings, petition)
    values |= {"life": stages_of(head), "late": late_by(head, localtime(request.now).date())}
    values |= {
        "step": next_step_of(petition),
        "own": _may_take(request, petition, next_step_of(petition)),
        "free": is_free(petition),
        "may_correct": may(actor, EVALUATE, head) and not is_own(actor, head),
    }
    values |= {"files": FILES.panel(request, petition), "columns": COLUMNS, "written": format_value}
    values["sections"] = load_sections(request, Slot.PETITION, f"petition:{petition.id}")
    return render(
        request, "petitions/one.html", 200, row=petition, fate=head, kin=relatives, **values
    )


def enclose(request: PageRequest) -> Response:
    file, enclosed = parse_id(request.form.get("file", "")), request.form.get("act") == "enclose"
    with change(request.site.office, request.acting_user, request.now) as tx:
        petition = get_petition(tx.connection, request, KEEP)
        enclosures.choose(tx, petition, file, enclosed=enclosed)
    return request.redirect(f"{store.PATH}/{petition.id}#enclosures")


def _may_take(request: PageRequest, petition: Petition, step: Step | None) -> bool:
    name = step.name if step else ""
    action = {"evaluate": EVALUATE, "disputed": EVALUATE, "follow": READ}.get(name, KEEP)
    return may(actor_of(request), action, petition)


def _explain_deadline(connection: Connection, language: str, petition: Petition) -> str:
    """Return a sentence on how the answer's deadline was counted, or "" if there is none.

    It cites the legal rule only if that rule gives the stored day. Otherwise it says that the day
    comes from the letter of transfer or from the imported file.
    """
    if not petition.due:
        return ""
    received = connection.scalar(select(transfers.c.delivered_on).filter_by(id=petition.transfer))
    if start := received or petition.sent_on:
        due = load_deadlines(connection).due(deadline_code(petition.level), start)
        if due.day == petition.due:
            facts = {
                "start": format_value(start),
                "count": describe_deadline(language, due),
            }
            key = "petitions.due_from_receipt" if received else "petitions.due_counted"
            return text(language, key, **facts, basis=due.rule.basis)
    return text(
        language, "petitions.due_of_letter" if petition.transfer else "petitions.due_of_file"
    )
