"""The page of a task."""

from datetime import date
from typing import Any

from sqlalchemy import Connection, literal, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import HUB_ACTOR
from hub.web.requests import PageRequest
from office.casework.tasks import store
from office.casework.tasks.detail import origin, rules
from office.casework.tasks.detail.history import task_history
from office.casework.tasks.detail.step_views import find_undoable_step
from office.casework.tasks.detail.steps import get_requested_task
from office.casework.tasks.doing.evidence import LETTERS, evidence_of
from office.casework.tasks.doing.link_views import describe_reach
from office.casework.tasks.erased import erased_titles
from office.casework.tasks.escalation.steps import load_escalation
from office.casework.tasks.links import body_link, list_link
from office.casework.tasks.merged_words import merged_words_of
from office.casework.tasks.permissions import (
    DECIDE_REFERRED,
    assigned_to,
    giver_has_left,
    may_decide,
)
from office.casework.tasks.reminders.absence import absence_warning
from office.casework.tasks.reminders.record import reminders_of
from office.casework.tasks.review.queries import review_of
from office.casework.tasks.rules import OPEN, UNDECIDED, ReportState
from office.casework.tasks.tables import Task, TaskExtension, TaskReport, extensions, reports, tasks
from office.council.roster.in_office import has_left_council, has_mandate
from office.kit.database.records import fetch_all
from office.kit.files.evidence import IMAGE_TYPES
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.rights.departures import has_left


def one(request: PageRequest) -> Response:
    language, person, done = (
        request.user.language,
        request.session.person,
        request.query.get("done", ""),
    )
    names = accounts.names(request.site.auth) | {HUB_ACTOR: text(language, "parts.the_system")}
    task = get_requested_task(request.db, request)
    query = select(tasks.c.id).where(tasks.c.id == task.id, assigned_to(actor_of(request)))
    values = _decisions(request, task) | {
        "helping": [helper.body for helper in store.helpers_of(request.db, task.id)],
        "merged_words": merged_words_of(request.db, task),
        "story": list(task_history(request.db, task.id, names, language)),
        "taken": find_undoable_step(request.db, done, person, task.id),
        "escalation": (escalation := load_escalation(request.db, task, request.today)),
        "review": review_of(request, task),
        "urging": escalation.next,
        "away": absence_warning(request.db, language, task.unit, task.person, task.due),
        "reach": describe_reach(request, task),
        "reminders": reminders_of(request.db, task.id, request.today),
        "giver_has_left": request.db.scalar(
            select(giver_has_left(request.today)).where(tasks.c.id == task.id)
        ),
        "person_has_left": _person_has_left(request.db, task, request.today),
        "works": request.db.scalar(query) is not None,
        "is_correctable": store.is_correctable(request.db, task),
    }
    values |= {
        "task": task,
        "sections": load_sections(request, Slot.TASK_ORIGIN, task.subject),
        "is_open": task.status in OPEN,
        "today": request.today,
        "names": names,
    }
    values |= {
        "heard": origin.place_in_record(task),
        "done": done,
        "undone": "undone" in request.query,
    }
    values |= {"body_link": body_link, "list_link": list_link, "pictures": IMAGE_TYPES}
    return render(request, "detail/task.html", 200, **values)


def _person_has_left(connection: Connection, task: Task, today: date) -> bool:
    """Return whether the person who is named for a task has left.

    A re-elected delegate who waits for new posts has not.
    """
    if not task.person or has_mandate(connection, task.person, today):
        return False
    person = literal(task.person)
    gone = has_left(person, task.given_on, today) | has_left_council(person, today)
    return bool(connection.scalar(select(gone)))


def _decisions(request: PageRequest, task: Task) -> dict[str, Any]:
    """Return the page's values for the task's reports and its requests for more time.

    They include which of these await the user's decision, the decisions `offered` on an open
    request, and the task's timeline.
    """
    sent = select(reports).filter_by(task=task.id).where(reports.c.state != ReportState.DRAFT)
    query = select(extensions).filter_by(task=task.id).order_by(extensions.c.id.desc())
    newest = sent.order_by(reports.c.day.desc(), reports.c.id.desc())
    handed_in = fetch_all(request.db, TaskReport, newest)
    requests = fetch_all(request.db, TaskExtension, query)
    undecided = next((row for row in requests if row.state in UNDECIDED), None)
    decides = may_decide(request.db, actor_of(request), task, request.today)
    leads = decides and may(actor_of(request), DECIDE_REFERRED, task)
    rights = {"decides": decides, "leads": leads}
    offered = rules.extension_steps(undecided.state, task.source, **rights) if undecided else ()
    waiting = [
        row for row in reversed(handed_in) if decides and _may_judge(row, request.session.person)
    ]
    return {
        "reports": handed_in,
        "files": evidence_of(request.db, [row.id for row in handed_in]),
        "requests": requests,
        "letters": LETTERS.of(request.db, [row.id for row in requests]),
        "request": undecided,
        "offered": offered,
        "erased": task.title in erased_titles(),
        "redates": rules.may_redate(task, request.today, asked=bool(requests)),
        "decides": decides,
        "waiting": waiting,
        "first": rules.comes_first(waiting, task.body, extension=bool(offered)),
        "timeline": rules.timeline(task, undecided.asked_due if undecided else None, request.today),
    }


def _may_judge(report: TaskReport, person: str) -> bool:
    """Return whether a report awaits its verdict, and is not this person's own."""
    is_own = report.owner == person and not report.on_paper
    return bool(report.state == ReportState.SENT and not is_own)
