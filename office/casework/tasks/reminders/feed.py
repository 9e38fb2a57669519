"""A person's deadlines as a calendar that a telephone subscribes to, at a secret address."""

from datetime import timedelta

from sqlalchemy import func, select
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from office.casework.tasks.notifications import facts_of
from office.casework.tasks.permissions import assigned_to
from office.casework.tasks.reminders.permissions import reads_all, task_home
from office.casework.tasks.reminders.tables import feeds
from office.casework.tasks.store import IS_OPEN, TaskSummary
from office.casework.tasks.store import PATH as TASKS
from office.casework.tasks.tables import extensions, tasks
from office.kit.calendar_ids import CalendarIds
from office.kit.database.records import fetch_all
from office.kit.download import download
from office.kit.ical import Appointment, build_calendar
from office.kit.rendering import render
from office.kit.rights import Actor, actor, actor_of
from office.kit.subscriptions import Subscriptions

PATH = f"{TASKS}/feed"
SECRET_PATH = "/calendar/{key}/tasks.ics"
MOST, OVERDUE_FOR = 500, timedelta(days=90)
FEEDS = Subscriptions(feeds, "task feed", SECRET_PATH)


class _Deadline(TaskSummary, frozen=True):
    moved: int  # how often more time was granted


def page(request: PageRequest) -> Response:
    shown = FEEDS.context(request)
    return render(request, "reminders/feed.html", 200, revoked="revoked" in request.query, **shown)


def save(request: PageRequest) -> Response:
    FEEDS.save(request)
    return request.redirect(f"{PATH}?revoked" if "revoke" in request.form else PATH)


def my_calendar(request: PageRequest) -> Response:
    return _calendar(request, actor_of(request), request.user.language)


def subscribed(request: PageRequest) -> Response:
    """Send the calendar at a secret address, with its owner's present rights."""
    account = FEEDS.owner(request)
    person = account.person
    roles = request.site.roles_today(person) | account.standing
    who = actor(request.db, person, request.now, roles)
    return _calendar(request, who, account.language or LANGUAGES[0])


def _calendar(request: PageRequest, who: Actor, language: str) -> Response:
    """Send the deadlines of the open tasks that somebody works on or has given."""
    theirs = (
        assigned_to(who) | (tasks.c.owner == who.person) if reads_all(who) else assigned_to(who)
    )
    moved = select(func.count(extensions.c.granted_due)).where(extensions.c.task == tasks.c.id)
    columns = tasks.c["id", "code", "title", "body", "due"]
    query = select(*columns, moved.scalar_subquery().label("moved")).where(theirs, IS_OPEN)
    query = query.where(tasks.c.due >= request.today - OVERDUE_FOR).order_by(
        tasks.c.due, tasks.c.id
    )
    rows = fetch_all(request.db, _Deadline, query.limit(MOST))
    ids = CalendarIds(request.db, request.site.auth.settings)
    home = request.origin + task_home(who)
    events = (_event(row, ids, home, language, request.now) for row in rows)
    name = text(language, "reminders.calendar_name")
    return download(request, build_calendar("Tasks", events, name=name), "han-viec.ics")


def _event(task: _Deadline, ids: CalendarIds, home: str, language: str, now: int) -> Appointment:
    day = task.due.isoformat()
    return Appointment(
        uid=ids.of(f"task-{task.id}"),
        sequence=task.moved,
        changed_at=now,
        summary=text(language, "reminders.event", **facts_of(task)),
        starts=day,
        ends=day,
        place=task.body,
        link=f"{home}/{task.id}",
    )
