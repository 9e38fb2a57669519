"""Changes the term as a clerk does: a third of the delegates leave, and two have namesakes."""

import random
from datetime import date

from lxml import html

from office.council.roster.queries import delegates_on, list_terms
from office.council.roster.rules import Delegate
from tests.office.council.roster.lists import ROSTER, preview, submit
from tests.office.secretariat import Visitor
from tests.simulation.council import Council
from tests.simulation.people import Person

NUMERALS = "XI", "XII", "XIII", "XIV", "XV", "XVI"
YOUNG = date(1999, 2, 1)  # the namesakes' birthday
HEADING = "Mã đại biểu;Họ và tên;Ngày sinh;Chức vụ;Tổ đại biểu"


def visitor_for(council: Council, person: Person) -> Visitor:
    council.people.keep_signed_in(person)
    visitor = Visitor(council.server.origin)
    visitor.browser.close()
    visitor.browser = person.browser
    return visitor


def change_term(council: Council, chance: random.Random) -> None:
    """Begin a term today, import its list, and check that each person is who the list meant."""
    today = council.clock.today
    with council.server.office.connect() as connection:
        terms, before = list_terms(connection), list(delegates_on(connection, today).values())
    clerk = visitor_for(council, council.people.with_role("administrator")[0])
    if len(before) < 6 or terms[0].first_day >= today:
        return
    name = next(it for it in NUMERALS if it not in {term.name for term in terms})
    years, first_day = f"{today.year}-{today.year + 5}", f"{today:%d/%m/%Y}"
    if not submit(clerk, f"{ROSTER}/terms/new", name=name, years=years, first_day=first_day):
        return  # somebody has entered a change for a later day
    leavers = chance.sample(before, len(before) // 3)
    stayers = [delegate for delegate in before if delegate not in leavers]
    namesakes = [
        Delegate(person="", name=leaver.name, born=str(YOUNG), positions=leaver.positions)
        for leaver in leavers[:2]
    ]
    _import(clerk, [*stayers, *namesakes], today)
    with council.server.office.connect() as connection:
        after = delegates_on(connection, today)
    if joined := [leaver for leaver in leavers if leaver.person in after]:
        council.report("joined: a newcomer and a leaver", f"{joined[0].name} has the leaver's card")
    if lost := [stayer for stayer in stayers if stayer.person not in after]:
        council.report("parted: a re-elected delegate", f"{lost[0].name} has lost their card")


def _import(clerk: Visitor, listed: list[Delegate], day: date) -> None:
    """Keep what the page proposes, and answer truthfully where it proposes nothing."""
    meant = {f"T{number:03}": delegate for number, delegate in enumerate(listed, start=1)}
    lines = (
        f'{row};{it.name};{"/".join(reversed(it.born.split("-")))};"{it.title}";{it.group}'
        for row, it in meant.items()
    )
    path = preview(clerk, "\n".join([HEADING, *lines]), str(day))
    for _ in range(3):
        radios = html.fromstring(clerk.page).xpath("//input[starts-with(@name, 'who-')]")
        asked = {radio.name for radio in radios} - {radio.name for radio in radios if radio.checked}
        answers = {name: meant[name.removeprefix("who-")].person for name in asked}
        answer = clerk.fill_in(path, **answers)
        assert answer.status_code == 303, clerk.refusal()
        if "/import" not in clerk.follow(answer):
            return
    raise AssertionError(f"the list is not saved: {clerk.refusal()}")
