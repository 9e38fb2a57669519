"""Somebody shows card and PIN at another's desk; nobody is signed in or out by it."""

from db.engine import write
from hub.auth import accounts, devices, hashing, sign_in
from hub.auth.audit import Act, By, note
from hub.auth.doors import Doors, Visit


def prove(doors: Doors, card: str, pin: str, desk: str, visit: Visit, now: int) -> str:
    """Return whose card and PIN these are; a wrong PIN counts as it does at every door."""
    person = sign_in.call(doors, card, visit, now).person
    devices.admit(doors, person, visit, now)
    with doors.engine.connect() as connection:
        stored = accounts.row_of(connection, person)["pin"]
    fits = hashing.pin_fits(doors.key, person, stored, pin)
    with write(doors.engine) as connection:
        if fits:
            devices.right(connection, doors, person, visit)
            note(connection, Act.PROVEN, By(person, visit.address), person, now, desk=desk)
            return person
        refusal = devices.wrong(connection, person, visit, "doors.wrong_pin", now)
    raise refusal  # only now: the wrong try must be committed
