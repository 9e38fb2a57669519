"""The page that prints cards: whom they are for, what ends with them, and the sheets themselves."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.auth import accounts, cards
from hub.catalogue import text
from hub.meeting.base import Refused
from hub.meeting.sitting import names
from hub.meeting.sitting.namesakes import with_apart
from hub.web.rendering import moment, named
from office.kit.download import download, make_file
from office.kit.rendering import paper_mark, show
from office.session.people.printing import PrintedCard, Printing, print_cards
from office.session.people.rules import gets_card
from office.session.start.rules import has_both
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.auth.accounts import Account
    from hub.auth.cards import NewCard
    from hub.meeting.people import Person
    from hub.web.asking import Ask

FIELDS = 1100  # one box for each person
WHAT = {"both": (True, True), "card": (True, False), "pin": (False, True)}


def front(ask: Ask) -> Response:
    """Show everybody who needs a card; those without one are ticked."""
    return _front(ask, held(ask))


def issue(ask: Ask) -> Response:
    """Print new cards and put them in force; the sheets are kept nowhere."""
    found = held(ask)
    card, pin = WHAT.get(ask.form.get("what", ""), (False, False))
    known = _accounts(ask)
    ticked = known.keys() & ask.ticked.get("person", [])
    chosen = [person for person in _people(found) if person.id in ticked]
    if not chosen or not (card or pin):
        return _front(ask, found, Refused("office.nobody_chosen"))
    made = cards.make(ask.site.doors, [one.id for one in chosen], card=card, pin=pin)
    earlier = cards.earlier(ask.site.doors, made)
    if earlier.mark not in ("", ask.form.get("instead_of")):
        return _ask_first(ask, found, chosen, earlier)
    # Printed before it is in force: if printing failed, the earlier cards would still be good.
    sheets = _sheets(ask, found, chosen, made, known)
    cards.store(ask.site.doors, made, ask.by, ask.now, earlier.mark)
    name = f"the-ky-hop-{found.number}.pdf" if ask.here.language == "vi" else "cards.pdf"
    return download(ask, sheets, name)


def _ask_first(ask: Ask, found: Held, chosen: list[Person], earlier: cards.Earlier) -> Response:
    """Name whose cards would be worthless; the answer is good for these very cards, so once."""
    return show(
        ask,
        "people/cards_again.html",
        409,
        held=found,
        page="cards",
        having=[one for one in chosen if one.id in earlier.people],
        lacking=[one for one in chosen if one.id not in earlier.people],
        instead_of=earlier.mark,
        what=ask.form["what"],
    )


def _sheets(
    ask: Ask,
    found: Held,
    people: list[Person],
    made: list[NewCard],
    known: dict[str, Account],
) -> bytes:
    language, meeting = ask.here.language, found.meeting
    now = ask.site.sessions.hour(found.number)
    printing = Printing(
        council=meeting.session.council,
        session=meeting.session.name,
        language=language,
        issued=text(language, "office.issued_at", at=moment(now)),
        mark=paper_mark(meeting, language),
        now=now,
    )
    printed = [
        _printed(person, known[person.id], new, found, language)
        for person, new in zip(people, made, strict=True)
    ]
    return make_file(print_cards, printed, printing)


def _printed(
    person: Person, account: Account, new: NewCard, found: Held, language: str
) -> PrintedCard:
    kind = next((role for role in person.roles if role in ("delegate", "invitee", "behalf")), None)
    said = named(language, "role", kind or next(iter(person.roles), "observer"))
    group = found.meeting.groups.get(person.group or "")
    title = "" if person.title.casefold() == said.casefold() else person.title  # not said twice
    return PrintedCard(
        name=with_apart(found.meeting, person.id, person.name),
        number=account.login.upper() if account.number is None else str(account.number),
        kind=said,
        title=title or (group.name if group else ""),
        card=new.card,
        pin=new.pin,
    )


def _front(ask: Ask, found: Held, refusal: Refused | None = None) -> Response:
    known = _accounts(ask)
    people = [person for person in _people(found) if person.id in known]
    ready = {person.id for person in people if has_both(known, person.id)}
    given = ask.ticked.get("person", []) if ask.form else []
    only = ask.query.get("person", "")
    ticked = set(given) or ({only} if only else {one.id for one in people} - ready)
    return show(
        ask,
        "people/cards.html",
        400 if refusal else 200,
        held=found,
        page="cards",
        refusal=refusal,
        people=people,
        accounts=known,
        ready=ready,
        ticked=ticked,
        what=ask.form.get("what", "both"),
        kinds=tuple(WHAT),
    )


def _people(found: Held) -> list[Person]:
    people = (
        person for person in found.meeting.people.values() if gets_card(found.meeting, person)
    )
    return sorted(people, key=lambda person: names.sort_key(person.name))


def _accounts(ask: Ask) -> dict[str, Account]:
    every = accounts.every(ask.site.doors)
    return {account.person: account for account in every if not account.closed}
