"""The reminders that the demonstration's tasks have had, and one official's coming absence."""

from datetime import timedelta

from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.units import ASSISTANT, OFFICIAL
from office.casework.tasks.reminders import leave
from office.casework.tasks.reminders.reminders import Schedules
from office.casework.tasks.reminders.tables import reminded
from office.casework.tasks.store import IS_OPEN
from office.casework.tasks.tables import tasks
from office.kit.changes import change

DAY = timedelta(days=1)


def add_demo_reminders(site: Site) -> None:
    now = site.now()
    today = localtime(now).date()
    with change(site.office, ActingUser(OFFICIAL.person, ""), now) as tx:
        away = {"person": OFFICIAL.person, "name": OFFICIAL.name}
        standing_in = {"deputy": ASSISTANT.person, "deputy_name": ASSISTANT.name}
        leave.enter(tx, first_day=today, last_day=today + 6 * DAY, **away, **standing_in)
        steps = Schedules(tx.connection).steps_of(None)
        marks = [
            {"task": row.id, "due": row.due, "body": row.body, "step": step, "day": day}
            for row in tx.connection.execute(select(tasks).where(IS_OPEN))
            for step in steps
            if row.given_on < (day := row.due + step * DAY) < today
        ]
        tx.connection.execute(reminded.insert().values(reached=True), marks)
