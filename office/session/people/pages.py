"""The pages of a session's people: the list, one person, the end of a mandate."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.auth import accounts
from hub.meeting.base import Refused
from hub.meeting.conditions import begun
from hub.meeting.people import Role
from hub.meeting.sitting.membership import STAFF, AddPerson, ChangePerson, without_mandate
from office.kit.form_marks import mark_of
from office.kit.rendering import show
from office.session.matching.rules import spelt
from office.session.people import rules
from office.session.visiting import Held, do, held, refuse_changed

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.people import Person
    from hub.web.asking import Ask


def people(ask: Ask) -> Response:
    """Show everybody by given name, or those who were asked for."""
    return _people(ask, held(ask))


def add(ask: Ask) -> Response:
    """Let somebody take part; an account is made by itself."""
    found = held(ask)
    person = rules.written(ask.form, ask.ticked.get("role", []), None)
    try:
        if person.id not in found.meeting.people:
            _refuse_anothers_account(ask, person)
        do(ask, found, AddPerson(person=person, reason=ask.form.get("reason", "")))
    except Refused as refusal:
        return _people(ask, found, refusal)
    return ask.go(f"{found.path}/people/{person.id}")


def one(ask: Ask) -> Response:
    """Show one person with the form to correct what is known of them."""
    found = held(ask)
    return _one(ask, found, _known(ask, found))


def change(ask: Ask) -> Response:
    """Correct what is known of somebody; what another has changed meanwhile is not undone."""
    found = held(ask)
    known = _known(ask, found)
    return _change(ask, found, known, rules.written(ask.form, ask.ticked.get("role", []), known))


def end_mandate(ask: Ask) -> Response:
    """End a delegate's mandate: N is smaller from the next vote on."""
    found = held(ask)
    known = _known(ask, found)
    return _change(ask, found, known, without_mandate(known))


def _change(ask: Ask, found: Held, known: Person, wanted: Person) -> Response:
    try:
        refuse_changed(ask, known)
        if wanted.name != known.name:
            _refuse_handing_on(ask, known, wanted)
        reason = ask.form.get("reason", "")
        do(ask, found, ChangePerson(was=known, person=wanted, reason=reason))
    except Refused as refusal:
        return _one(ask, found, known, refusal)
    return ask.go(f"{found.path}/people/{known.id}?saved")


def _refuse_anothers_account(ask: Ask, person: Person) -> None:
    """Refuse an id that somebody had in another session: their PIN would open this tablet."""
    holder = accounts.names(ask.site.doors).get(person.id, person.name)
    if spelt(holder) != spelt(person.name):
        raise Refused("office.id_of_another", id=person.id, name=holder)


def _refuse_handing_on(ask: Ask, known: Person, wanted: Person) -> None:
    """Ask before a name is typed over that of somebody who can sign in."""
    theirs = (one for one in accounts.every(ask.site.doors) if one.person == known.id)
    signs_in = any(one.has_pin or one.has_password for one in theirs)
    if signs_in and spelt(known.name) != spelt(wanted.name) and "same" not in ask.form:
        raise Refused("office.renamed_or_another", name=known.name)


def _known(ask: Ask, found: Held) -> Person:
    known = found.meeting.people.get(ask.path["person"])
    if known is None:
        raise Refused("unknown_person")
    return known


def _people(ask: Ask, found: Held, refusal: Refused | None = None) -> Response:
    asked, kind = ask.query.get("q", "").strip()[:60], ask.query.get("kind", "")
    kind = kind if kind in rules.KINDS else "everybody"
    return show(
        ask,
        "people/list.html",
        400 if refusal else 200,
        held=found,
        page="people",
        refusal=refusal,
        people=rules.listed(found.meeting, asked, kind),
        asked=asked,
        kind=kind,
        kinds=rules.KINDS,
        accounts={account.person: account for account in accounts.every(ask.site.doors)},
        person=None,
        **_choices(ask, found, None),
    )


def _one(ask: Ask, found: Held, person: Person, refusal: Refused | None = None) -> Response:
    accounted = {account.person: account for account in accounts.every(ask.site.doors)}
    return show(
        ask,
        "people/person.html",
        400 if refusal else 200,
        held=found,
        page="people",
        refusal=refusal,
        person=person,
        account=accounted.get(person.id),
        seen=mark_of(person),
        saved="saved" in ask.query,
        presides=[
            room.name for room in found.meeting.rooms.values() if room.presiding == person.id
        ],
        **_choices(ask, found, person),
    )


def _choices(ask: Ask, found: Held, person: Person | None) -> dict[str, object]:
    """Return what the form has to choose from, and what was typed into it."""
    meeting = found.meeting
    shown_person = person
    if ask.form and "name" in ask.form:
        shown_person = rules.written(ask.form, ask.ticked.get("role", []), person)
    return {
        "written": shown_person,
        "given": rules.GIVEN,
        "staff": STAFF,
        "administrator": Role.ADMINISTRATOR in found.roles,
        "groups": [(group.id, group.name) for group in meeting.groups.values()],
        "rooms": [(room.id, room.name) for room in meeting.rooms.values()],
        "seats": [(seat, seat) for seat in rules.free_seats(meeting, person)],
        "delegates": [
            (delegate.id, f"{delegate.name} ({delegate.id})")
            for delegate in rules.listed(meeting, "", "delegates")
        ],
        "open": begun(meeting),
    }
