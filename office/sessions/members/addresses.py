"""The page on which a clerk keeps the delegates' e-mail addresses, typed or pasted from a sheet."""

from collections.abc import Mapping, Sequence
from urllib.parse import urlencode

from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.roster.contacts import keep_address, protected_people
from office.kit.changes import change
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.forms import EmailField, Form
from office.kit.rendering import render
from office.kit.roles import ORGANIZERS
from office.sessions.members.mail import addresses
from office.sessions.members.rules import ADDRESS, Delegate, is_heading, owner_of, roster_of
from office.sessions.session.access import get_session, get_session_by_number
from office.sessions.session.membership.queries import council_on

PATH = "/office/roster/contacts"


class AddressForm(Form):
    address = EmailField("notices.address")


def index(request: PageRequest) -> Response:
    return _page(request, _delegates(request), {}, [])


def from_session(request: PageRequest) -> Response:
    """Redirect from a session to the council's list.

    A user who is secretary of that session only is shown the list there instead.
    """
    if not request.user.may(ORGANIZERS):
        return index(request)
    return request.redirect(f"{PATH}?session={get_session(request).number}")


def save(request: PageRequest) -> Response:
    """Save every valid address, and show the invalid ones and the unmatched lines again."""
    roster = _delegates(request)
    language = request.user.language
    pasted, unmatched = _pasted(request.form.get("pasted", ""), roster)
    typed = _changed(request.form, roster) | pasted
    protected = protected_people(request, typed)
    errors = {}
    with change(request.site.office, request.acting_user, request.now) as tx:
        for person, raw_value in typed.items():
            form = AddressForm(language, {"address": raw_value})
            if person in protected:
                errors[person] = raw_value, text(language, "roster.contact_protected")
            elif form.accepted():
                keep_address(tx, person, form.address.data, request.site.auth.settings.language)
            else:
                errors[person] = raw_value, form.address.errors[0]
    if errors or unmatched:
        return _page(request, roster, errors, unmatched)
    return request.redirect(f"{request.user.path}?{urlencode({**request.query, 'saved': 1})}")


def _delegates(request: PageRequest) -> list[Delegate]:
    if "session" in request.path:
        return roster_of(get_session(request).meeting)
    if number := parse_id(request.query.get("session", "")):
        return roster_of(get_session_by_number(request, number).meeting)
    return roster_of(council_on(request.db, request.site, request.today))


def _changed(form: Mapping[str, str], roster: Sequence[Delegate]) -> dict[str, str]:
    """Return the addresses that the clerk edited, so that a colleague's other changes stay."""
    typed = {
        delegate.id: form[f"to:{delegate.id}"] for delegate in roster if f"to:{delegate.id}" in form
    }
    return {
        person: value
        for person, value in typed.items()
        if fingerprint_of(value) != form.get(f"was:{person}")
    }


def _pasted(lines: str, roster: Sequence[Delegate]) -> tuple[dict[str, str], list[str]]:
    """Return the pasted addresses by delegate, and the lines that matched nobody."""
    result, unmatched = {}, []
    for line in filter(str.strip, lines.splitlines()):
        given, owner = dict.fromkeys(ADDRESS.findall(line)), owner_of(line, roster)
        if given and owner:
            result[owner.id] = "; ".join(given)  # of several, the clerk has to choose one
        elif owner or not is_heading(line):
            unmatched.append(line)
    return result, unmatched


def _page(
    request: PageRequest,
    roster: list[Delegate],
    wrong: dict[str, tuple[str, str]],
    unmatched: list[str],
) -> Response:
    """Render the list. `wrong` maps a delegate to the rejected text and its error."""
    known = addresses(request.db)
    count = len(wrong) + len(unmatched)
    return render(
        request,
        "members/addresses.html",
        refusal=UserError("members.partly_saved", count=count) if count else None,
        roster=sorted(roster, key=lambda delegate: delegate.id in known),
        known=known,
        wrong=wrong,
        strays=unmatched,
        number=parse_id(request.path.get("session") or request.query.get("session", "")),
        saved="saved" in request.query,
    )
