"""What `test_missed_deadlines.py` shares with other tests."""

from office.casework.tasks.kpi.figures import Figures as Sheet
from office.casework.tasks.kpi.rules import Period
from office.oversight.centre.figures import Figures as Centre
from office.oversight.centre.periods import Period as Month
from office.oversight.centre.rules import Count, Work
from tests.office.casework.tasks.workshop import DAY


def figures(shop, body):
    """Return a body's tasks on time and due, on which the centre and the sheet must agree."""
    due = shop.today - DAY
    with shop.house.office.connect() as connection:
        counts = Centre(connection, shop.today).by_body(Work.TASKS, Month.around(due))
        rows = Sheet(connection, Period(due.year), shop.today, "vi").rows("tasks")
    count = counts.get(body.body, Count())
    on_sheet = {row.label: (row.part, row.whole) for row in rows}.get(body.body, (0, 0))
    assert (count.on_time, count.due) == on_sheet
    return on_sheet
