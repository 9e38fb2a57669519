"""A person's deadlines as a calendar that a telephone subscribes to, at a secret address."""

from __future__ import annotations

from base64 import urlsafe_b64encode
from datetime import timedelta
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from sqlalchemy import func, select

from hub.auth import accounts
from hub.auth.keys import new_token, token_digest
from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Refused
from hub.web.links import picture
from hub.web.visit import roles_held
from office.kit.acts import act_once
from office.kit.calendar_file import Appointment, as_calendar
from office.kit.download import download
from office.kit.rendering import show
from office.kit.rights import Actor, actor, actor_of
from office.tasks.records import IS_OPEN
from office.tasks.records import PATH as TASKS
from office.tasks.reminders.rights import reads_all, task_home
from office.tasks.reminders.tables import feeds
from office.tasks.rights import given_to
from office.tasks.tables import extensions, tasks
from office.tasks.telling import facts_of

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = f"{TASKS}/feed"
SECRET_PATH = "/calendar/{key}/tasks.ics"
MOST, OVERDUE_FOR = 500, timedelta(days=90)


def page(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = connection.execute(select(feeds).filter_by(person=ask.session.person)).first()
    url = ""
    if row and _digest(key := _key(ask, row.seed)) == row.digest:  # unless the hub's key was lost
        url = ask.origin + SECRET_PATH.format(key=key)
    webcal = urlsplit(url)._replace(scheme="webcal").geturl()
    shown = {"url": url, "webcal": webcal, "picture": url and picture(webcal)}
    return show(ask, "reminders/feed.html", 200, revoked="revoked" in ask.query, **shown)


def save(ask: Ask) -> Response:
    """Close the present address and, unless that is all, make a new one."""
    person, revoke = ask.session.person, "revoke" in ask.form

    def work(c: Change) -> bool:
        c.connection.execute(feeds.delete().filter_by(person=person))
        if not revoke:
            seed = new_token()
            made = {"seed": seed, "digest": _digest(_key(ask, seed)), "made_at": ask.now}
            c.connection.execute(feeds.insert().values(person=person, **made))
        return True

    act_once(ask, work)
    return ask.go(f"{PATH}?revoked" if revoke else PATH)


def own_file(ask: Ask) -> Response:
    return _calendar(ask, actor_of(ask), ask.here.language)


def subscribed(ask: Ask) -> Response:
    """Rights are read each time. A wrong key, a revoked one and a closed account look alike."""
    owner = select(feeds.c.person).filter_by(digest=_digest(ask.path["key"]))
    with ask.site.office.connect() as connection:
        person = connection.scalar(owner)
        if person is None or (account := accounts.find(ask.site.doors, person)).closed:
            raise Refused("doors.no_page")
        who = actor(connection, person, ask.now, roles_held(ask.site, person))
    return _calendar(ask, who, account.language or LANGUAGES[0])


def _calendar(ask: Ask, who: Actor, language: str) -> Response:
    theirs = given_to(who) | (tasks.c.owner == who.person) if reads_all(who) else given_to(who)
    moved = select(func.count(extensions.c.granted_due)).where(extensions.c.task == tasks.c.id)
    columns = tasks.c["id", "code", "title", "body", "due"]
    found = select(*columns, moved.scalar_subquery().label("moved")).where(theirs, IS_OPEN)
    found = found.where(tasks.c.due >= ask.today - OVERDUE_FOR).order_by(tasks.c.due, tasks.c.id)
    with ask.site.office.connect() as connection:
        rows = connection.execute(found.limit(MOST)).mappings().all()
    home = ask.origin + task_home(who)
    events = (_event(row, home, language, ask.now) for row in rows)
    name = text(language, "reminders.calendar_name")
    return download(ask, as_calendar("Tasks", events, name=name), "han-viec.ics")


def _event(task: RowMapping, home: str, language: str, now: int) -> Appointment:
    day = task["due"].isoformat()
    return Appointment(
        uid=f"task-{task['id']}@{urlsplit(home).hostname}",
        sequence=task["moved"],
        changed_at=now,
        summary=text(language, "reminders.event", **facts_of(task)),
        starts=day,
        ends=day,
        place=task["body"],
        link=f"{home}/{task['id']}",
    )


def _key(ask: Ask, seed: str) -> str:
    """It can be shown again for a second telephone, yet a copy of the database opens nothing."""
    made = ask.site.doors.key.digest("task feed", seed.encode())
    return urlsafe_b64encode(made).decode().rstrip("=")


def _digest(key: str) -> str:
    return token_digest(key).hex()
