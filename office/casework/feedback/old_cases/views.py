"""The list of imported cases with their old codes and faults, and taking an import back."""

from sqlalchemy import true
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import store
from office.casework.feedback.old_cases.importer import IMPORTER, PATH
from office.casework.feedback.old_cases.operations import take_back
from office.casework.feedback.old_cases.tables import CaseOrigin, origins
from office.casework.feedback.permissions import SCREEN
from office.casework.feedback.rules import format_code
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change, revisions
from office.kit.database.records import get_or_404
from office.kit.formats import parse_id
from office.kit.jobs.display import recent_jobs
from office.kit.lists import Exporter, ListColumn, Listing, ListPage
from office.kit.rendering import render


class _CodeColumn(ListColumn):
    def show(self, value: str, language: str) -> str:
        return format_code(value)


_SOUNDNESS = {value: f"old_cases.{value}" for value in ("sound", "faulty")}
_RECEIVED = ListColumn("received_on", "old_cases.received")
COLUMNS = (
    _CodeColumn("code", "old_cases.code"),
    ListColumn("reference", "old_cases.reference"),
    _RECEIVED,
    ListColumn("file", "old_cases.file"),
    ListColumn("line", "old_cases.line"),
    ListColumn("faults", "old_cases.faults"),
)
LISTING = Listing(
    path=PATH,
    table=origins,
    columns=COLUMNS,
    filters=(ListColumn("soundness", "old_cases.faults", _SOUNDNESS), _RECEIVED),
    views={"old_cases.faulty": "soundness=faulty"},
    sort="-id",
)
EXPORTER = Exporter("old_cases.exporting", "old_cases.title", LISTING, COLUMNS, SCREEN)


def list_page(request: PageRequest, error: UserError | None = None) -> Response:
    values = {
        "jobs": recent_jobs(request.db, request, [IMPORTER.job, EXPORTER.job]),
        "list": ListPage(request.db, request, LISTING, true()),
        "done": get_action_summary(request.db, request, origins),
        "drafts": IMPORTER.waiting(request.db, request),
    }
    return render(request, "old_cases/list.html", importer=IMPORTER, refusal=error, **values)


def redirect_to_case(request: PageRequest) -> Response:
    origin = get_or_404(request.db, CaseOrigin, parse_id(request.path["origin"]))
    return request.redirect(f"{store.PATH}/{origin.feedback}")


def undo(request: PageRequest) -> Response:
    """Undo one of the visitor's own imports."""

    def work(tx: Change) -> bool:
        for change_id in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            if not any(
                revision.table == origins.name for revision in revisions(tx.connection, change_id)
            ):
                raise UserError("data.not_yours")
            take_back(tx, change_id)
        return True

    try:
        run_idempotent(request, work)
    except UserError as error:
        return list_page(request, error)
    return request.redirect(f"{PATH}?done={submission_key(request)}")
