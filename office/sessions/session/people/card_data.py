"""What the hub hands to the process that prints cards."""

from msgspec import Struct


class PrintedCard(Struct, frozen=True, kw_only=True):
    """The text of one sign-in card and its PIN slip. An empty `card` or `pin` omits that half."""

    name: str
    number: str
    kind: str
    title: str
    card: str
    pin: str


class Printing(Struct, frozen=True, kw_only=True):
    council: str
    session: str
    language: str
    issued: str
    mark: str
    now: int


def print_cards(cards: list[PrintedCard], printing: Printing) -> bytes:
    """Return the cards as a PDF. The library is imported here, so only a child process loads it."""
    from office.sessions.session.people.cards import cards_pdf

    return cards_pdf(cards, printing)
