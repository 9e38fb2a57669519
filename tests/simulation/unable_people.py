"""Plays a rare case: deputies are suspended or closed, and then the term changes."""

from datetime import timedelta

from sqlalchemy import text

from hub.auth.service import DAY
from tests.office.council.roster.lists import ROSTER, submit
from tests.simulation.checks import audit
from tests.simulation.council import Council
from tests.simulation.steps import Step
from tests.simulation.terms import visitor_for
from tests.simulation.year import Year

HEAD, SUSPENDED, CLOSED = "DB001", "DB002", "DB003"  # all of the first group
POST = text(
    "SELECT post.id FROM post JOIN unit ON unit.id = post.unit"
    " WHERE kind = 'group' AND person = :person"
)


def play(council: Council) -> None:
    year, today = Year(council, 0), council.clock.today
    admin = visitor_for(council, council.people.with_role("administrator")[0])
    with council.server.office.connect() as connection:
        naming = f"/office/units/posts/{connection.scalar(POST, {'person': HEAD})}/deputies/new"
    first, last = (f"{day:%d/%m/%Y}" for day in (today, today + timedelta(days=30)))

    def check(number: int, kind: str = "night", after: int = 0) -> None:
        year.take(Step(number=number, kind=kind, now=council.clock.now + after))
        audit(council, verifies=False)

    assert submit(admin, naming, person=CLOSED, first_day=first, last_day=last)
    assert submit(admin, f"{ROSTER}/2/suspensions/new", day=first, paper="12", review=None)
    submit(admin, naming, person=SUSPENDED, first_day=first, last_day=last)
    check(1)
    assert submit(admin, f"{ROSTER}/3/suspensions/new", day=first, paper="13", review=None)
    check(2)
    admin.open(f"/office/people/{CLOSED}")
    admin.follow(admin.fill_in(f"/office/people/{CLOSED}/close", review=None))
    check(3)
    check(4, "term", DAY)
    with council.server.office.connect() as connection:
        assert connection.scalar(text("SELECT count(*) FROM roster_term")) == 2
