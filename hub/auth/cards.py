"""Issue cards and PINs in bulk. They are printed first, and become valid when stored."""

import secrets
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor

from msgspec import Struct, json
from sqlalchemy import Connection, select, update

from db.accounts import account
from db.engine import chunked, write
from hub.auth import hashers
from hub.auth.accounts import CARD_DIGITS
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.keys import token_digest
from hub.auth.service import AuthService
from hub.errors import UserError


class NewCard(Struct, frozen=True, kw_only=True):
    """One person's new card and PIN in plain text, never stored. Empty means unchanged."""

    person: str
    card: str = ""
    pin: str = ""


def generate(auth: AuthService, people: Iterable[str], *, card: bool, pin: bool) -> list[NewCard]:
    """Generate digits for each person, without storing them."""
    length = auth.settings.pin_length
    return [
        NewCard(
            person=person,
            card=_digits(CARD_DIGITS) if card else "",
            pin=_digits(length) if pin else "",
        )
        for person in people
    ]


class ReplacedCards(Struct, frozen=True):
    """The people whose card or PIN would be replaced, and a digest of those credentials."""

    people: frozenset[str]
    mark: str


def find_replaced(auth: AuthService, cards: list[NewCard]) -> ReplacedCards:
    """Return the existing credentials that these would replace."""
    with auth.engine.connect() as connection:
        return _find_replaced(connection, auth, cards)


def _find_replaced(
    connection: Connection, auth: AuthService, cards: list[NewCard]
) -> ReplacedCards:
    new = {entry.person: entry for entry in cards}
    query = select(account.c.person, account.c.card, account.c.pin)
    replaced = sorted(
        (person, card, pin)
        for chunk in chunked(new)
        for person, card, pin in connection.execute(query.where(account.c.person.in_(chunk)))
        if (card and new[person].card) or (pin and new[person].pin)
    )
    digest = auth.key.digest("cards", json.encode(replaced)).hex() if replaced else ""
    return ReplacedCards(frozenset(entry[0] for entry in replaced), digest)


def store(
    auth: AuthService, cards: list[NewCard], acting_user: ActingUser, now: int, instead_of: str = ""
) -> None:
    """Store all cards or none. `instead_of` must be the digest of the credentials they replace."""
    with ThreadPoolExecutor(2, "cards") as pool:
        hashes = list(pool.map(lambda new: _hash(auth, new), cards))
    with write(auth.engine) as connection:
        if _find_replaced(connection, auth, cards).mark != instead_of:
            raise UserError("doors.cards_meanwhile")
        for new, pin in zip(cards, hashes, strict=True):
            values: dict[str, object] = {}
            if new.card:
                values["card"] = token_digest(new.card)
            if pin:
                values["pin"] = pin
            query = update(account).where(account.c.person == new.person).values(values)
            if not values or connection.execute(query).rowcount == 0:
                raise UserError("doors.nobody")
            actions = {AuditAction.CARD_ISSUED: new.card, AuditAction.PIN_ISSUED: pin}
            for action in (action for action, issued in actions.items() if issued):
                record_audit(connection, action, acting_user, new.person, now)
    for new in cards:
        auth.accounts.reset(new.person)


def _hash(auth: AuthService, new: NewCard) -> str:
    return hashers.hash_pin(auth.key, new.person, new.pin) if new.pin else ""


def _digits(length: int) -> str:
    return f"{secrets.randbelow(10**length):0{length}}"
