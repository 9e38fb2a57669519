"""The audit log's page and its export, which take the same filters."""

from collections.abc import Iterator
from itertools import islice
from urllib.parse import urlencode

from starlette.responses import Response

from hub.meeting.base import UserError
from hub.meeting.sitting.names import fold
from hub.web.requests import PageRequest
from office.admin.audit.entries import ACTIONS
from office.admin.audit.queries import LogFilter, find_position, read_log
from office.admin.audit.tracked import Category
from office.admin.audit.wording import Line, Wording
from office.admin.pages import LOG_PATH
from office.kit.log_export import export_log
from office.kit.periods import Period
from office.kit.rendering import render
from office.kit.tables.cells import tidy

PAGE_SIZE = 100
FILTERS = ("person", "from", "to", "action", "object")
ALL_CHANGES = "changes"
GROUPS = {category.value: (category,) for category in Category} | {
    ALL_CHANGES: (Category.ACCOUNT, Category.CONFIGURATION)
}
HEADINGS = (
    *("audit.number", "audit.when_zone", "doors.who", "doors.what", "audit.object", "audit.changes"),
    *("doors.detail", "doors.address", "audit.category", "audit.severity"),
)


def show(request: PageRequest) -> Response:
    filters = _filters(request)
    wording = _wording(request)
    error = None
    try:
        lines = list(islice(_lines(request, wording, filters), PAGE_SIZE + 1))
    except UserError as unreadable_day:
        lines, error = [], unreadable_day
    older = ""
    if len(lines) > PAGE_SIZE:
        older = f"{LOG_PATH}?{urlencode(filters | {'before': lines[PAGE_SIZE - 1].id})}"
    return render(
        request,
        "audit/log.html",
        refusal=error,
        lines=lines[:PAGE_SIZE],
        filters=filters,
        people=wording.people,
        actions=_action_choices(wording),
        older=older,
        export=f"{LOG_PATH}/export?{urlencode(filters)}",
    )


def export(request: PageRequest) -> Response:
    lines = _lines(request, _wording(request), _filters(request))
    rows = (
        [
            *(line.id, line.when, line.who, line.what, line.subject),
            *("\n".join(line.changes), "\n".join(line.details)),
            *(line.address, line.category, line.severity),
        ]
        for line in lines
    )
    return export_log(request, "doors.audit", HEADINGS, rows)


def _wording(request: PageRequest) -> Wording:
    return Wording(request.site.auth.engine, request.site.office, request.user.language)


def _filters(request: PageRequest) -> dict[str, str]:
    typed = {name: tidy(request.query.get(name, "")) for name in FILTERS}
    if request.query.get("view") == "admin":  # the address of the former administration log
        typed["action"] = typed["action"] or ALL_CHANGES
    return {name: value for name, value in typed.items() if value}


def _lines(request: PageRequest, wording: Wording, filters: dict[str, str]) -> Iterator[Line]:
    """Return the matching lines, or raise `UserError` for a day that can't be read."""
    live, office = request.site.auth.engine, request.site.office
    wanted = LogFilter(
        person=filters.get("person", ""),
        period=Period.parse(filters),
        actions=_actions(filters["action"]) if "action" in filters else None,
        before=find_position(live, office, request.query.get("before", "")),
    )
    lines = map(wording.line, read_log(live, office, wanted))
    if not (words := fold(filters.get("object", ""))):
        return lines
    return (
        line
        for line in lines
        if words in fold(" ".join((line.subject, *line.changes, *line.details)))
    )


def _actions(choice: str) -> list[str]:
    if choice not in GROUPS:
        return [choice]
    return [action for action, category in ACTIONS.items() if category in GROUPS[choice]]


def _action_choices(wording: Wording) -> dict[str, list[tuple[str, str]]]:
    """Return the actions and their labels, by category."""
    return {
        category: sorted(
            ((action, wording.action(action)) for action in _actions(category)),
            key=lambda choice: fold(choice[1]),
        )
        for category in Category
    }
