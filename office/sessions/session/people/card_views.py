"""Prints sign-in cards and PIN slips, and asks before it replaces earlier ones."""

from starlette.responses import Response

from hub.auth import accounts, cards
from hub.auth.accounts import Account
from hub.auth.cards import NewCard
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.people import Person
from hub.meeting.sitting import names
from hub.meeting.sitting.namesakes import with_apart
from hub.web.rendering import format_timestamp, translate_name
from hub.web.requests import PageRequest
from office.kit.download import download, make_file
from office.kit.holdings.handover import sign_out_devices
from office.kit.rendering import paper_mark, render
from office.sessions.session.access import SessionContext, get_session
from office.sessions.session.people.card_data import PrintedCard, Printing, print_cards
from office.sessions.session.people.rules import gets_card
from office.sessions.session.people.views import render_people

FIELDS = 1100  # one box for each person
# By the form's choice: whether a card, and whether a PIN, is issued.
WHAT = {"both": (True, True), "card": (True, False), "pin": (False, True)}


def issue(request: PageRequest) -> Response:
    """Download a PDF of new cards for the ticked people, and make those cards valid.

    The PDF is not stored. If earlier cards would stop working, ask for confirmation first.
    """
    context = get_session(request)
    card, pin = WHAT.get(request.form.get("what", ""), (False, False))
    known = _accounts(request)
    ticked = known.keys() & request.form_lists.get("person", [])
    chosen = [person for person in _people(context) if person.id in ticked]
    if not chosen or not (card or pin):
        return render_people(request, context, UserError("office.nobody_chosen"))
    new_cards = cards.generate(
        request.site.auth, [person.id for person in chosen], card=card, pin=pin
    )
    earlier = cards.find_replaced(request.site.auth, new_cards)
    # `mark` identifies the cards that would be replaced; a confirmation sends it back.
    if earlier.mark not in ("", request.form.get("instead_of")):
        return _ask_first(request, context, chosen, earlier)
    # Printed before it is in force: if printing failed, the earlier cards would still be good.
    sheets = _sheets(request, context, chosen, new_cards, known)
    cards.store(request.site.auth, new_cards, request.acting_user, request.now, earlier.mark)
    for person in chosen if "sign_out" in request.form else ():
        sign_out_devices(request, person.id)
    name = f"the-ky-hop-{context.number}.pdf" if request.user.language == "vi" else "cards.pdf"
    return download(request, sheets, name)


def _ask_first(
    request: PageRequest,
    context: SessionContext,
    chosen: list[Person],
    earlier: cards.ReplacedCards,
) -> Response:
    """Ask for confirmation, and name the people whose earlier cards would stop working.

    The confirmation applies to exactly those cards, so it can be used only once.
    """
    return render(
        request,
        "people/cards_again.html",
        409,
        held=context,
        page="cards",
        having=[person for person in chosen if person.id in earlier.people],
        lacking=[person for person in chosen if person.id not in earlier.people],
        instead_of=earlier.mark,
        what=request.form["what"],
        sign_out="sign_out" in request.form,
    )


def _sheets(
    request: PageRequest,
    context: SessionContext,
    people: list[Person],
    new_cards: list[NewCard],
    known: dict[str, Account],
) -> bytes:
    language, meeting = request.user.language, context.meeting
    now = request.site.sessions.hour(context.number)
    printing = Printing(
        council=meeting.session.council,
        session=meeting.session.name,
        language=language,
        issued=text(language, "office.issued_at", at=format_timestamp(now)),
        mark=paper_mark(meeting, language),
        now=now,
    )
    printed = [
        _printed(person, known[person.id], new, context, language)
        for person, new in zip(people, new_cards, strict=True)
    ]
    return make_file(print_cards, printed, printing)


def _printed(
    person: Person, account: Account, new: NewCard, context: SessionContext, language: str
) -> PrintedCard:
    kind = next((role for role in person.roles if role in ("delegate", "invitee", "behalf")), None)
    content = translate_name(language, "role", kind or next(iter(person.roles), "observer"))
    group = context.meeting.groups.get(person.group or "")
    title = "" if person.title.casefold() == content.casefold() else person.title  # not said twice
    return PrintedCard(
        name=with_apart(context.meeting, person.id, person.name),
        number=account.login.upper() if account.number is None else str(account.number),
        kind=content,
        title=title or (group.name if group else ""),
        card=new.card,
        pin=new.pin,
    )


def _people(context: SessionContext) -> list[Person]:
    people = (
        person for person in context.meeting.people.values() if gets_card(context.meeting, person)
    )
    return sorted(people, key=lambda person: names.sort_key(person.name))


def _accounts(request: PageRequest) -> dict[str, Account]:
    every = accounts.list_accounts(request.site.auth)
    return {account.person: account for account in every if not account.closed}
