"""The page of a task."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import literal, select

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import HUB_ACTOR
from office.kit.files.evidence import IMAGE_TYPES
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.rights.departures import has_left
from office.roster.in_office import has_left_council, has_mandate
from office.tasks import store
from office.tasks.detail import origin, rules
from office.tasks.detail.history import task_history
from office.tasks.detail.step_views import just_taken
from office.tasks.detail.steps import get_task
from office.tasks.doing.evidence import LETTERS, evidence_of
from office.tasks.doing.link_views import reach_of
from office.tasks.erased import erased_titles
from office.tasks.escalation.steps import ladder_of
from office.tasks.links import body_link, list_link
from office.tasks.permissions import DECIDE_REFERRED, assigned_to, giver_has_left, may_decide
from office.tasks.reminders.absence import warning
from office.tasks.reminders.record import reminders_of
from office.tasks.review.queries import review_of
from office.tasks.rules import OPEN, UNDECIDED, ReportState
from office.tasks.tables import extensions, reports, tasks

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest


def one(request: PageRequest) -> Response:
    language, person, done = (
        request.user.language,
        request.session.person,
        request.query.get("done", ""),
    )
    names = accounts.names(request.site.auth) | {HUB_ACTOR: text(language, "parts.the_system")}
    with request.site.office.connect() as connection:
        task = get_task(connection, request)
        query = select(tasks.c.id).where(tasks.c.id == task["id"], assigned_to(actor_of(request)))
        values = _decisions(connection, request, task) | {
            "helping": [helper["body"] for helper in store.helpers_of(connection, task["id"])],
            "story": list(task_history(connection, task["id"], names, language)),
            "taken": just_taken(connection, done, person, task["id"]),
            "ladder": (ladder := ladder_of(connection, task, request.today)),
            "review": review_of(connection, request, task),
            "urging": ladder.next,
            "away": warning(connection, language, task["unit"], task["person"], task["due"]),
            "reach": reach_of(connection, request, task),
            "reminders": reminders_of(connection, task["id"], request.today),
            "giver_has_left": connection.scalar(
                select(giver_has_left(request.today)).where(tasks.c.id == task["id"])
            ),
            "person_has_left": _person_has_left(connection, task, request.today),
            "works": connection.scalar(query) is not None,
            "is_correctable": store.is_correctable(connection, task),
        }
    values |= {
        "task": task,
        "sections": load_sections(request, Slot.TASK_ORIGIN, task["subject"]),
        "is_open": task["status"] in OPEN,
        "today": request.today,
        "names": names,
    }
    values |= {
        "heard": origin.in_the_record(task),
        "done": done,
        "undone": "undone" in request.query,
    }
    values |= {"body_link": body_link, "list_link": list_link, "pictures": IMAGE_TYPES}
    return render(request, "detail/task.html", 200, **values)


def _person_has_left(connection: Connection, task: RowMapping, today: date) -> bool:
    """A re-elected delegate who waits for new posts has not left."""
    if not task["person"] or has_mandate(connection, task["person"], today):
        return False
    person = literal(task["person"])
    gone = has_left(person, task["given_on"], today) | has_left_council(person, today)
    return bool(connection.scalar(select(gone)))


def _decisions(
    connection: Connection, page_request: PageRequest, task: RowMapping
) -> dict[str, Any]:
    sent = select(reports).filter_by(task=task["id"]).where(reports.c.state != ReportState.DRAFT)
    query = select(extensions).filter_by(task=task["id"]).order_by(extensions.c.id.desc())
    newest = sent.order_by(reports.c.day.desc(), reports.c.id.desc())
    rows, requests = (connection.execute(entry).mappings().all() for entry in (newest, query))
    request = next((row for row in requests if row["state"] in UNDECIDED), None)
    decides = may_decide(connection, actor_of(page_request), task, page_request.today)
    leads = decides and may(actor_of(page_request), DECIDE_REFERRED, task)
    rights = {"decides": decides, "leads": leads}
    offered = rules.extension_steps(request["state"], task["source"], **rights) if request else ()
    waiting = [
        row for row in reversed(rows) if decides and _may_judge(row, page_request.session.person)
    ]
    return {
        "reports": rows,
        "files": evidence_of(connection, [row["id"] for row in rows]),
        "requests": requests,
        "letters": LETTERS.of(connection, [row["id"] for row in requests]),
        "request": request,
        "offered": offered,
        "erased": task["title"] in erased_titles(),
        "redates": rules.may_redate(task, page_request.today, asked=bool(requests)),
        "decides": decides,
        "waiting": waiting,
        "first": rules.comes_first(waiting, task["body"], extension=bool(offered)),
        "line": rules.life_line(
            task, request["asked_due"] if request else None, page_request.today
        ),
    }


def _may_judge(report: RowMapping, person: str) -> bool:
    own = report["owner"] == person and not report["on_paper"]
    return bool(report["state"] == ReportState.SENT and not own)
