"""What `test_visits.py` shares with other tests."""

from datetime import timedelta

from hub.clock import localtime
from office.casework.letters.reception import schedule
from office.casework.letters.reception.paths import DAYS, VISITS
from office.kit.changes import change
from tests.hub.auth.hall import SON, THE_HUB
from tests.office.backoffice import BackOffice
from tests.office.secretariat import Visitor


def plan(backoffice: BackOffice, ahead: int = 0) -> None:
    day = {"day": localtime(backoffice.now).date() + timedelta(days=ahead), "kind": "regular"}
    day |= {"starts": "07:30", "ends": "11:30", "place": "Trụ sở", "points": "", "note": ""}
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        new = schedule.NewDay(**day, person=SON, host="Cao Đình Quốc Sơn, Trưởng ban")
        schedule.plan(tx, new, "once", None)


def fill(clerk: Visitor, path: str, **typed: str) -> int:
    clerk.open(path)
    answer = clerk.fill_in(path, **typed)
    if answer.status_code == 303:
        clerk.follow(answer)
    return answer.status_code


def arrive(clerk: Visitor, day: int = 1, **typed: str) -> int:
    return fill(clerk, f"{DAYS}/{day}/arrival", **{"name": "Lê Thị Mận", "subject": "Đất"} | typed)


def turn(clerk: Visitor, visit: int, to: str) -> int:
    path = f"{VISITS}/{visit}"
    clerk.open(path)
    return clerk.send(f"{path}/turn?{to}").status_code


def hear(clerk: Visitor, visit: int, **typed: str) -> int:
    return fill(clerk, f"{VISITS}/{visit}/hearing", **typed)
