"""Lists what a leaver holds, asks who takes each thing, and hands it over or ends it.

A form with the field `review` is interrupted by that page, and sent again with the choices.
Without the field, the defaults apply at once.
"""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from functools import partial
from typing import NamedTuple

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.changes import Change, change
from office.kit.fingerprints import fingerprint_of
from office.kit.holdings import HOLDINGS, Departure, Held, Holding
from office.kit.holdings.departure import departure_of
from office.kit.registry import implementations_of
from office.kit.rendering import render
from office.kit.slice import Handler

FIELDS = 400  # of a form that may come back with the choices
LISTED_SINGLY = 20  # in a longer list, things with the same choices share one
REVIEW, REVIEWED, CHOICE = "review", "reviewed", "held:"
END, KEEP, TO = "end", "keep", "to:"


class ChoiceRow(NamedTuple):
    field: str
    things: Sequence[Held]
    options: dict[str, str]
    chosen: str


class HoldingRows(NamedTuple):
    holding: Holding
    rows: list[ChoiceRow]


class ReviewNeeded(Exception):
    """Rolls a change back, to show first what its person holds."""

    def __init__(self, departure: Departure, listings: list[HoldingRows]) -> None:
        super().__init__()
        self.departure = departure
        self.listings = listings


def holdings() -> list[Holding]:
    """Return all kinds of holding, those that give access last.

    Modules that are off count too, because their work is back once they are on.
    """
    declared = (holding for listed in implementations_of(HOLDINGS) for holding in listed)
    return sorted(declared, key=lambda holding: (holding.is_access, holding.on_devices))


def with_review(handler: Handler) -> Handler:
    """Wrap a form's handler so that `ReviewNeeded` shows the review page.

    Use it for every handler that calls `review` or `leave_posts`.
    """

    def reviewed(request: PageRequest) -> Response:
        try:
            return handler(request)
        except ReviewNeeded as needed:
            error = UserError("holdings.changed") if REVIEWED in request.form else None
            return render_listings(needed.departure, needed.listings, error)

    return reviewed


def leave_posts(
    tx: Change,
    person: str,
    day: date,
    *,
    roles: frozenset[Role] | None = None,
    closing: bool = False,
) -> None:
    """Hand over a person's work after a form's change has ended their posts before `day`.

    The hand-over is a change of its own, so undoing the form's change does not undo it.
    """
    if tx.request:
        departure = departure_of(
            tx.connection, tx.request, person, day=day, roles=roles, closing=closing
        )
        review(tx.connection, departure)
        tx.follow_ups.append(partial(hand_over, departure=departure))


def review(connection: Connection, departure: Departure, *, everything: bool = False) -> None:
    """Raise ReviewNeeded if the form asks for the page, or its choices are out of date."""
    form = departure.request.form
    if REVIEW not in form and REVIEWED not in form:
        return
    listings = list_holdings(connection, departure, everything=everything)
    to_choose = [listing for listing in listings if _can_act(listing.holding)]
    if REVIEWED in form:
        is_needed = not is_answered(departure.request, to_choose)
    else:
        is_needed = bool(to_choose) or departure.closing
    if is_needed:
        raise ReviewNeeded(departure, listings)


def hand_over(tx: Change, departure: Departure, *, everything: bool = False) -> None:
    """Carry out the form's choices, and the default for whatever has none."""
    for holding in filter(_can_act, holdings()):
        for thing in _find(tx.connection, departure, holding, everything):
            _apply(tx, departure, holding, thing, _choice(departure, holding, thing))


def list_work(connection: Connection, departure: Departure, *, propose: bool) -> list[HoldingRows]:
    """Return the rows for the work that somebody loses, for one form about several leavers.

    Every row has the option to decide later, which is preselected unless `propose` is set. Things
    on devices are left out, because they end with the account.
    """
    return [
        HoldingRows(
            holding,
            [
                _for_shared_form(departure, row, propose)
                for row in _rows(departure, holding, things)
            ],
        )
        for holding in holdings()
        if _can_act(holding) and not holding.on_devices
        if (things := _find(connection, departure, holding, everything=False))
    ]


def _for_shared_form(departure: Departure, row: ChoiceRow, propose: bool) -> ChoiceRow:
    request, field = departure.request, f"{row.field}@{departure.person}"
    options = {KEEP: text(request.user.language, "holdings.later")} | row.options
    chosen = request.form.get(field, "")
    if chosen not in options:
        chosen = row.chosen if propose and row.chosen in options else KEEP
    return ChoiceRow(field, row.things, options, chosen)


def is_answered(request: PageRequest, listings: Sequence[HoldingRows]) -> bool:
    rows = (row for listing in listings for row in listing.rows)
    return all(request.form.get(row.field) in row.options for row in rows)


def choices_of(listings: Sequence[HoldingRows]) -> dict[str, str]:
    return {
        _fields(holding, thing)[0]: row.chosen
        for holding, rows in listings
        for row in rows
        for thing in row.things
    }


def carry_out(tx: Change, departure: Departure, listings: Sequence[HoldingRows]) -> None:
    """Carry out the choices in `listings` for the things that the person still holds.

    Another leaver's choice in the same form may already have settled some.
    """
    choices = choices_of(listings)
    for holding, _ in listings:
        for thing in _find(tx.connection, departure, holding, everything=False):
            _apply(tx, departure, holding, thing, choices.get(_fields(holding, thing)[0], KEEP))


def _apply(tx: Change, departure: Departure, holding: Holding, thing: Held, choice: str) -> None:
    """End a thing or hand it over, as the choice says. Any other choice keeps it."""
    if choice == END and holding.end:
        holding.end(tx, departure, thing.id)
    elif choice.startswith(TO) and holding.hand_over:
        holding.hand_over(tx, departure, thing.id, choice.removeprefix(TO))


def sign_out_devices(request: PageRequest, person: str) -> None:
    """End whatever a lost device of this person could still use."""
    with change(request.site.office, request.acting_user, request.now) as tx:
        departure = departure_of(tx.connection, request, person)
        _end(tx, departure, [kind for kind in holdings() if kind.on_devices], everything=True)


def end_access(tx: Change, departure: Departure) -> None:
    """End the permits and links that are still somebody's, and leave their work alone."""
    _end(tx, departure, [kind for kind in holdings() if kind.is_access], everything=False)


def _end(tx: Change, departure: Departure, kinds: Sequence[Holding], *, everything: bool) -> None:
    for holding in kinds:
        if holding.end:
            for thing in _find(tx.connection, departure, holding, everything):
                holding.end(tx, departure, thing.id)


def list_holdings(
    connection: Connection, departure: Departure, *, everything: bool = False
) -> list[HoldingRows]:
    return [
        HoldingRows(holding, list(_rows(departure, holding, things)))
        for holding in holdings()
        if (things := _find(connection, departure, holding, everything))
    ]


def render_listings(
    departure: Departure, listings: list[HoldingRows], error: UserError | None = None
) -> Response:
    request = departure.request
    dropped = ("token", "ask", "workspace", REVIEW, REVIEWED)
    return render(
        request,
        "holdings/page.html",
        409 if error else 200,
        refusal=error,
        departure=departure,
        listings=listings,
        is_later=_is_later(departure),
        fields={
            name: values
            for name, values in request.form_lists.items()
            if name not in dropped and not name.startswith(CHOICE)
        },
    )


def _can_act(holding: Holding) -> bool:
    return bool(holding.hand_over or holding.end)


def _is_later(departure: Departure) -> bool:
    """Return whether the hand-over waits for a later day.

    Somebody whose last day is today hands over now.
    """
    return departure.day > departure.request.today + timedelta(days=1)


def _keeps_for_now(departure: Departure) -> bool:
    """Return whether things stay with the person by default: on suspension, or until later."""
    return departure.suspended or _is_later(departure)


def _find(
    connection: Connection, departure: Departure, holding: Holding, everything: bool
) -> list[Held]:
    if departure.work_only and holding.is_access and not everything:
        return []
    return [thing for thing in holding.find(connection, departure) if thing.lost or everything]


def _rows(departure: Departure, holding: Holding, things: Sequence[Held]) -> Iterator[ChoiceRow]:
    """Yield a row for each thing. In a long list, things with the same choices share a row."""
    by_field: dict[str, list[Held]] = {}
    for thing in things:
        own, shared = _fields(holding, thing)
        by_field.setdefault(own if len(things) <= LISTED_SINGLY else shared, []).append(thing)
    for field, alike in by_field.items():
        options = _options(departure, holding, alike[0])
        yield ChoiceRow(field, alike, options, _choice(departure, holding, alike[0]))


def _fields(holding: Holding, thing: Held) -> tuple[str, str]:
    alike = fingerprint_of((thing.lost, list(thing.receivers), thing.heir, thing.otherwise))
    return f"{CHOICE}{holding.label}:{thing.id}", f"{CHOICE}{holding.label}:all:{alike}"


def _options(departure: Departure, holding: Holding, thing: Held) -> dict[str, str]:
    t = partial(text, departure.request.user.language)
    options = {}
    if not thing.lost or _keeps_for_now(departure):
        options[KEEP] = t("holdings.keep")
    elif holding.unowned:
        options[KEEP] = t(holding.unowned)
    if holding.end:
        options[END] = t(holding.ending)
    for person in thing.receivers:
        key = "holdings.to_unready" if person in departure.without_password else "holdings.to"
        options[TO + person] = t(key, name=departure.names[person], login=person)
    return options


def _choice(departure: Departure, holding: Holding, thing: Held) -> str:
    """Return the form's choice for a thing if that is still offered, or else the default."""
    form = departure.request.form
    chosen = next((form[field] for field in _fields(holding, thing) if field in form), None)
    if chosen and chosen in _options(departure, holding, thing):
        return chosen
    if not thing.lost or _keeps_for_now(departure):
        return KEEP
    return TO + thing.heir if thing.heir else thing.otherwise
