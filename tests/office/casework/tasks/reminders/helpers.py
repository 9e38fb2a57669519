"""What `test_reminders.py` shares with other tests."""

from datetime import datetime, time

from db.engine import write
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.casework.assignments.reminders import remind
from office.casework.tasks.reminders.reminders import REMINDERS
from office.kit.notices.tables import notice
from tests.office.casework.tasks.workshop import DAY, Workshop


def moment(shop: Workshop, day: int, hour: int = 0) -> int:
    local = datetime.combine(shop.today + day * DAY, time(hour, 5), HALL_ZONE)
    return int(local.timestamp()) * SECOND


def live(shop: Workshop, *some: int) -> list[int]:
    """Let the job run twice on each of these days; return those on which it told somebody."""
    told = []
    for day in some:
        before = shop.house.rows(notice, "id", "key")
        for hour in (0, 9):
            with write(shop.house.office) as connection:
                remind(connection, REMINDERS, moment(shop, day, hour))
        new = set(shop.house.rows(notice, "id", "key")) - set(before)
        told += [day for _, key in new if key.startswith("reminders.")]
    return told
