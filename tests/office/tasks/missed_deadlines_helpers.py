"""What `test_missed_deadlines.py` shares with other tests."""

from office.centre.figures import Figures as Centre
from office.centre.periods import Period as Month
from office.centre.rules import Count, Work
from office.tasks.kpi.figures import Figures as Sheet
from office.tasks.kpi.rules import Period
from tests.office.tasks.workshop import DAY


def figures(shop, body):
    """Return a body's tasks on time and due, on which the centre and the sheet must agree."""
    due = shop.today - DAY
    with shop.house.office.connect() as connection:
        counts = Centre(connection, shop.today).by_body(Work.TASKS, Month.around(due))
        lines = Sheet(connection, Period(due.year), shop.today, "vi").lines("tasks")
    count = counts.get(body.body, Count())
    on_sheet = {line.label: (line.part, line.whole) for line in lines}.get(body.body, (0, 0))
    assert (count.on_time, count.due) == on_sheet
    return on_sheet
