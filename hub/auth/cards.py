"""New cards and PINs for many people at once: printed first, in force only when they are stored."""

import secrets
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor

from msgspec import Struct, json
from sqlalchemy import Connection, select, update

from db.accounts import account
from db.engine import portions, write
from hub.auth import hashing
from hub.auth.accounts import CARD_DIGITS
from hub.auth.audit import Act, By, note
from hub.auth.doors import Doors
from hub.auth.keys import token_digest
from hub.meeting.base import Refused


class NewCard(Struct, frozen=True, kw_only=True):
    """What one person is about to get; empty is what stays as it is. It is stored nowhere."""

    person: str
    card: str = ""
    pin: str = ""


def make(doors: Doors, people: Iterable[str], *, card: bool, pin: bool) -> list[NewCard]:
    """Return fresh digits for each person; nothing of it is in force yet."""
    length = doors.settings.pin_length
    return [
        NewCard(
            person=person,
            card=_digits(CARD_DIGITS) if card else "",
            pin=_digits(length) if pin else "",
        )
        for person in people
    ]


class Earlier(Struct, frozen=True):
    """Whose card or PIN new ones would end, and a mark of just those; empty if nobody's."""

    people: frozenset[str]
    mark: str


def earlier(doors: Doors, made: list[NewCard]) -> Earlier:
    """Return what storing these would make worthless."""
    with doors.engine.connect() as connection:
        return _earlier(connection, doors, made)


def _earlier(connection: Connection, doors: Doors, made: list[NewCard]) -> Earlier:
    new = {one.person: one for one in made}
    held = select(account.c.person, account.c.card, account.c.pin)
    ended = sorted(
        (person, card, pin)
        for some in portions(new)
        for person, card, pin in connection.execute(held.where(account.c.person.in_(some)))
        if (card and new[person].card) or (pin and new[person].pin)
    )
    mark = doors.key.digest("cards", json.encode(ended)).hex() if ended else ""
    return Earlier(frozenset(one[0] for one in ended), mark)


def store(doors: Doors, made: list[NewCard], by: By, now: int, instead_of: str = "") -> None:
    """Put them in force, all or none; earlier ones end only if `instead_of` is their mark."""
    with ThreadPoolExecutor(2, "cards") as pool:
        hashes = list(pool.map(lambda new: _hash(doors, new), made))
    with write(doors.engine) as connection:
        if _earlier(connection, doors, made).mark != instead_of:
            raise Refused("doors.cards_meanwhile")
        for new, pin in zip(made, hashes, strict=True):
            values: dict[str, object] = {}
            if new.card:
                values["card"] = token_digest(new.card)
            if pin:
                values["pin"] = pin
            query = update(account).where(account.c.person == new.person).values(values)
            if not values or connection.execute(query).rowcount == 0:
                raise Refused("doors.nobody")
            acts = {Act.CARD_ISSUED: new.card, Act.PIN_ISSUED: pin}
            for act in (act for act, issued in acts.items() if issued):
                note(connection, act, by, new.person, now)
    for new in made:
        doors.accounts.forget(new.person)


def _hash(doors: Doors, new: NewCard) -> str:
    return hashing.hash_pin(doors.key, new.person, new.pin) if new.pin else ""


def _digits(length: int) -> str:
    return f"{secrets.randbelow(10**length):0{length}}"
