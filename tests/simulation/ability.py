"""Checks that work goes only to people who can do it, and that Today shows what has nobody.

It works out who cannot act from the tables, without the product's function.
"""

from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, text

from hub.auth import accounts
from tests.simulation.council import Council, opens
from tests.simulation.steps import Step

IN_BODY = "(SELECT kind IN ('standing', 'committee', 'group') FROM unit WHERE id = {})"
# Each selects an id, a person, the first day that they are needed, and whether as a delegate.
HELD = {
    "a deputyship": f"SELECT deputy.id, deputy.person, max(deputy.first_day, :today),"
    f" {IN_BODY.format('post.unit')} FROM deputy JOIN post ON post.id = deputy.post"
    " WHERE deputy.last_day >= :today AND coalesce(post.last_day, :today) >= :today",
    "a task": f"SELECT id, person, :today, {IN_BODY.format('task.unit')} FROM task"
    " WHERE person != '' AND status IN ('not_done', 'partly_done', 'unsatisfactory')",
    "a reception day": "SELECT id, person, day, 1 FROM reception_day"
    " WHERE day > :today AND NOT cancelled",
}
ON_DAY = "first_day <= :day AND (last_day IS NULL OR last_day >= :day)"
TODAY_LINES = 5


class Holding(NamedTuple):
    what: str
    id: int
    person: str
    day: str
    as_delegate: bool


def _holdings(connection: Connection, today: date) -> set[Holding]:
    return {
        Holding(what, *row)
        for what, query in HELD.items()
        for row in connection.execute(text(query), {"today": str(today)})
    }


def _why_unable(council: Council, connection: Connection, held: Holding, day: str) -> str:
    def people(table: str) -> set[str]:
        query = text(f"SELECT person FROM {table} WHERE {ON_DAY}")
        return set(connection.scalars(query, {"day": day}))

    everybody = accounts.list_accounts(council.server.app.doors)
    if any(account.closed and account.person == held.person for account in everybody):
        return "has a closed account"
    if held.as_delegate and held.person in people("suspension"):
        return "is suspended"
    serving = people("roster_mandate")
    if held.as_delegate and serving and held.person not in serving | people("post"):
        return "is no delegate"
    return ""


class Appointments:
    """Compares who holds what after each step with who held it before."""

    def __init__(self, council: Council) -> None:
        self._council = council
        self._known = {held[:3] for held in self._now()}

    def _now(self) -> set[Holding]:
        with self._council.server.office.connect() as connection:
            return _holdings(connection, self._council.clock.today)

    def check(self, step: Step) -> None:
        holdings = self._now()
        new = sorted(held for held in holdings if held[:3] not in self._known)
        self._known |= {held[:3] for held in holdings}  # an undo may bring an old one back
        with self._council.server.office.connect() as connection:
            for held in new:
                if why := _why_unable(self._council, connection, held, held.day):
                    detail = f"step {step.number} gave it to {held.person}, who {why} on {held.day}"
                    self._council.report(f"given to somebody who cannot act: {held.what}", detail)


def check_unattended(council: Council) -> None:
    """Whoever holds open work and cannot act today is on the administrator's Today."""
    today = council.clock.today
    with council.server.office.connect() as connection:
        stuck = {
            held.person: (held, why)
            for held in sorted(_holdings(connection, today))
            if (why := _why_unable(council, connection, held, str(today)))
        }
    if not stuck:
        return
    page = council.open(council.people.with_role("administrator")[0], "/office")
    links = [link for link in page.links() if link.endswith("/holdings")]
    for person, (held, why) in stuck.items() if opens(page) and len(links) < TODAY_LINES else ():
        if f"/office/people/{person}/holdings" not in links:
            detail = f"{person} {why} and still has {held.what}, which is on nobody's Today"
            council.report(f"left with somebody who cannot act: {held.what}", detail)
