"""The page of a year's programme of supervisions, as twelve months or as a list."""

from datetime import date

from sqlalchemy import ColumnElement, Connection, select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.council.workspace_sql import in_workspace
from office.kit.formats import parse_id
from office.kit.forms.fields import YEARS
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.oversight.supervision import store
from office.oversight.supervision.forms import ProgrammeForm
from office.oversight.supervision.permissions import PATH, managed_by
from office.oversight.supervision.progress import StatusText
from office.oversight.supervision.rules import COUNCIL, DELEGATE, share_of_year
from office.oversight.supervision.tables import programmes, supervisions
from office.oversight.supervision.year.views import overview

PARTS = (COUNCIL, "committee", "group", DELEGATE)


def page(request: PageRequest) -> Response:
    year = _year(request)
    results = store.load_statuses(
        request.db, request.today, _of_year(year, request.today), in_workspace(supervisions)
    )
    kept = set(request.db.scalars(select(supervisions.c.id).where(managed_by(actor_of(request)))))
    basis = _basis(request.db, year)
    bodies = None if for_delegation() else overview(request, year)
    every = [StatusText(request.user.language, status) for status in results]
    status_texts = [status_text for status_text in every if status_text.supervision.id in kept]
    values = {
        "parts": {
            part: [status_text for status_text in every if _part(status_text) == part]
            for part in PARTS
        },
        "running": sum(status.running for status in results),
        "late": sum(bool(status.days_late) for status in results),
        "first": min(filter(_needs_action, status_texts), key=_urgency, default=None),
        "slowest": max(
            status_texts, key=lambda status_text: status_text.status.days_late, default=None
        ),
        "share": lambda day: share_of_year(day, year),
        "bodies": bodies,
        "listed": request.query.get("view") == "list",
    }
    known = {"year": year, "basis": basis, "every": every, "today": request.today}
    return render(request, "supervision/year.html", 200, **values | known)


def _year(request: PageRequest) -> int:
    year = parse_id(request.query.get("year", ""))
    return year if year in YEARS else request.today.year


def _of_year(year: int, today: date) -> ColumnElement[bool]:
    """Return the condition that a supervision belongs to a year.

    Up to the present year, that includes all that earlier years have left open.
    """
    columns, first = supervisions.c, date(year, 1, 1)
    lasting = (columns.last_day >= first) | (columns.closed_on >= first)
    lasting = lasting | columns.closed_on.is_(None) if year <= today.year else lasting
    last = date(year, 12, 31)
    return ((columns.first_day <= last) | (columns.formed_on <= last)) & lasting


def _part(status_text: StatusText) -> str:
    kind = status_text.supervision.kind
    return kind if kind in PARTS else "committee"


def _needs_action(status_text: StatusText) -> bool:
    return status_text.next is not None and not status_text.next.waiting


def _urgency(status_text: StatusText) -> date:
    """Return the sort key that puts the most urgent supervision first.

    It is the deadline of the next paper. A concluded supervision comes first if no tasks were given
    from it yet, and otherwise last.
    """
    status = status_text.status
    if status.owed:
        return status.owed[1]
    return date.max if status.tasks.total else date.min


def _basis(connection: Connection, year: int) -> str | None:
    """Return the typed citation of the paper that adopted a year's programme, if there is one."""
    query = select(programmes.c[_basis_column()]).filter_by(id=year)
    citation: str | None = connection.scalar(query)
    return citation


def _basis_column() -> str:
    return "delegation_basis" if for_delegation() else "basis"


def edit(request: PageRequest) -> Response:
    year = _year(request)
    stored = {"basis": _basis(request.db, year)}
    form = ProgrammeForm(request.user.language, request.form or None, stored)

    def save(tx: Change) -> bool:
        values = {_basis_column(): form.data["basis"]}
        if tx.connection.scalar(select(programmes.c.id).filter_by(id=year)) is None:
            tx.insert(programmes, id=year, **{"basis": ""} | values)
        else:
            tx.update(programmes, year, **values)
        return True

    if request.form and form.accepted():
        run_idempotent(request, save)
        return request.redirect(f"{PATH}?year={year}")
    return render(request, "supervision/programme.html", form=form, year=year)
