"""What `test_morning.py` shares with other tests."""

from tests.hub.web.guests import where
from tests.office.secretariat import Secretariat, Visitor

DESKS = "/office/desks"


def signs_in(machine: Visitor, person: str, pin: str) -> str:
    machine.open("/sign-in")
    machine.send("/sign-in/number", number=person)
    return machine.follow(machine.send("/sign-in/pin", pin=pin))


def a_desk(office: Secretariat) -> Visitor:
    """Return the technician's own machine, made a desk."""
    machine = office.visitor("T1")
    machine.open("/office/devices")
    assert where(machine.send(f"{DESKS}/make")) == "/sign-in"
    machine.browser.cookies.delete("nt-desk")
    return machine
