"""The reminders that the demonstration's tasks have had, and one official's coming absence."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth.audit import By
from hub.clock import hall_time
from office.kit.changes import change
from office.tasks.records import IS_OPEN
from office.tasks.reminders import leave
from office.tasks.reminders.reminding import Schedules
from office.tasks.reminders.tables import reminded
from office.tasks.tables import tasks
from office.units.demo import ASSISTANT, OFFICIAL

if TYPE_CHECKING:
    from hub.web.visit import Site

DAY = timedelta(days=1)


def add_demo_reminders(site: Site) -> None:
    now = site.now()
    today = hall_time(now).date()
    with change(site.office, By(OFFICIAL.person, ""), now) as c:
        away = {"person": OFFICIAL.person, "name": OFFICIAL.name}
        standing_in = {"deputy": ASSISTANT.person, "deputy_name": ASSISTANT.name}
        leave.enter(c, first_day=today, last_day=today + 6 * DAY, **away, **standing_in)
        steps = Schedules(c.connection).steps_of(None)
        marks = [
            {"task": it.id, "due": it.due, "body": it.body, "step": step, "day": day}
            for it in c.connection.execute(select(tasks).where(IS_OPEN))
            for step in steps
            if it.given_on < (day := it.due + step * DAY) < today
        ]
        c.connection.execute(reminded.insert().values(reached=True), marks)
