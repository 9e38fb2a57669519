"""The clerk keeps the delegates' e-mail addresses: typed one by one, or pasted from a sheet."""

from collections.abc import Mapping, Sequence

from starlette.responses import Response

from hub.web.asking import Ask
from office.kit.changes import Change, change
from office.kit.form_marks import mark_of
from office.kit.forms import EmailField, Form
from office.kit.notices.mail import mailbox_of
from office.kit.notices.tables import mailbox
from office.kit.rendering import show
from office.members.letters import addresses
from office.members.rules import ADDRESS, Delegate, is_heading, owner_of, roster_of
from office.session.visiting import Held, held


class AddressForm(Form):
    address = EmailField("notices.address")


def front(ask: Ask) -> Response:
    return _page(ask, held(ask), {}, [])


def save(ask: Ask) -> Response:
    """Keep every address that can be read, and show the rest again."""
    found = held(ask)
    roster = roster_of(found.meeting)
    pasted, strays = _pasted(ask.form.get("pasted", ""), roster)
    wrong = {}
    with change(ask.site.office, ask.by, ask.now) as c:
        for person, typed in (_changed(ask.form, roster) | pasted).items():
            form = AddressForm(ask.here.language, {"address": typed})
            if form.accepted():
                keep_address(c, person, form.address.data, ask.site.doors.settings.language)
            else:
                wrong[person] = typed, form.address.errors[0]
    return _page(ask, found, wrong, strays) if wrong or strays else ask.go(f"{ask.here.path}?saved")


def keep_address(c: Change, person: str, address: str, language: str) -> None:
    if box := mailbox_of(c.connection, person):
        c.update(mailbox, box.id, address=address)
    else:
        c.insert(mailbox, person=person, address=address, language=language, muted="")


def _changed(form: Mapping[str, str], roster: Sequence[Delegate]) -> dict[str, str]:
    """Return only what was typed over, so that a colleague's other changes stay."""
    typed = {one.id: form[f"to:{one.id}"] for one in roster if f"to:{one.id}" in form}
    return {who: it for who, it in typed.items() if mark_of(it) != form.get(f"was:{who}")}


def _pasted(lines: str, roster: Sequence[Delegate]) -> tuple[dict[str, str], list[str]]:
    found, strays = {}, []
    for line in filter(str.strip, lines.splitlines()):
        given, owner = dict.fromkeys(ADDRESS.findall(line)), owner_of(line, roster)
        if given and owner:
            found[owner.id] = "; ".join(given)  # of several, the clerk has to choose one
        elif owner or not is_heading(line):
            strays.append(line)
    return found, strays


def _page(ask: Ask, found: Held, wrong: dict[str, tuple[str, str]], strays: list[str]) -> Response:
    with ask.site.office.connect() as connection:
        known = addresses(connection)
    roster = sorted(roster_of(found.meeting), key=lambda one: one.id in known)
    values = {"roster": roster, "known": known, "wrong": wrong, "strays": strays}
    status = 400 if wrong or strays else 200
    saved = "saved" in ask.query
    return show(ask, "members/addresses.html", status, held=found, saved=saved, **values)
