"""What `test_security_level.py` shares with other tests."""

from hub.auth.service import Door
from tests.hub.auth.hall import PASSWORD

POLL = {"sec-fetch-mode": "cors"}


def is_signed_in(guest, door=Door.DESK, headers=POLL):
    return guest.browser.get(f"/signed-in?door={door}", headers=headers).status_code == 200


def sign_in(house, person, password=PASSWORD):
    house.later(30)
    guest = house.guest()
    guest.open("/sign-in/staff")
    guest.send("/sign-in/staff", login=person, password=password, code=house.code())
    return guest
