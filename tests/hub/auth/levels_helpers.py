"""What `test_levels.py` shares with other tests."""

from hub.auth import links, sign_in
from hub.auth.totp import Enrolment
from tests.hub.auth.hall import PASSWORD, SECRET, THE_HUB, at


def set_password(hall, person, password):
    token = links.issue(hall.doors, person, links.Purpose.SET_UP, THE_HUB, hall.now)
    links.set_up(hall.doors, token, password, Enrolment(SECRET, 1), at("set-up"), hall.now)


def log_in(hall, person, password=PASSWORD, device="pc", **options):
    hall.later(30)
    client = at(device)
    return sign_in.by_password(
        hall.doors, person, password, hall.code(), client, hall.now, **options
    )
