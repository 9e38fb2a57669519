"""One letter's page: its way to signature and number, its petitions, and its links."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.files.content import send_file
from office.kit.link_keys import DAYS
from office.kit.rendering import show
from office.kit.written import id_in
from office.outgoing import flow as papers
from office.petitions.answering import links as linking
from office.petitions.answering import mailing
from office.petitions.answering.tables import declined, links, mails
from office.petitions.answering.telling import locked_out, mailed_links, people_of
from office.petitions.sending import batches, flow
from office.petitions.sending.batches import PATH, Kind
from office.petitions.sending.pages import AddressForm
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def _asked(connection: Connection, ask: Ask) -> Row[Any]:
    if letter := batches.letter_of(connection, id_in(ask.path["id"])):
        return letter
    raise Refused("doors.no_page")


def page(ask: Ask, form: AddressForm | None = None, **more: Any) -> Response:
    with ask.site.office.connect() as connection:
        letter = _asked(connection, ask)
        rows = batches.named_in(connection, letter.id)
        held = linking.open_links(connection, links.c.paper == letter.id)
        theirs = select(mails).where(mails.c.link.in_([one.id for one in held]))
        values = {
            "mails": {one.link: one for one in connection.execute(theirs.order_by(mails.c.id))},
            "accounts": len(people := people_of(connection, letter.unit, ask.now)),
            "locked_out": locked_out(ask.site.doors, people),
            "signer": papers.next_signer(connection, letter.id),
            "mailed": bool(
                rows and ask.site.doors.settings.sends_mail and mailed_links(connection, rows)
            ),
            "declined": _declined(connection, letter),
        }
        known = {"address": batches.address_of(connection, letter.addressee)}
    unissued = letter.state in papers.UNISSUED
    outdated = [one for one in rows if unissued and batches.is_outdated(letter.kind, one)]
    values |= {"letter": letter, "rows": rows, "links": held, "unissued": unissued, "url": ""}
    form = form or AddressForm(ask.here.language, None, known)
    form.fields["address"].required = True
    status = 400 if more.get("refusal") or form.errors else 200
    return show(ask, "sending/letter.html", status, form=form, outdated=outdated, **values | more)


def _declined(connection: Connection, letter: Row[Any]) -> dict[int, Row[Any]]:
    """Return by petition why the body handed it back after this letter."""
    if letter.day is None:
        return {}
    since = select(declined).filter_by(body=letter.body).where(declined.c.day >= letter.day)
    own = since.join(petitions).where(petitions.c.transfer.is_distinct_from(letter.id))
    return {one.petition: one for one in connection.execute(own.order_by(declined.c.id.desc()))}


def file(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        letter, format = _asked(connection, ask), ask.path["format"]
    if not (digest := {"pdf": letter.pdf, "docx": letter.docx}.get(format)):
        raise Refused("doors.no_page")
    name = text(LANGUAGES[0], f"sending.name_{letter.kind}", body=letter.body)
    return send_file(ask, digest, f"{name}.{format}")


def act(ask: Ask) -> Response:
    try:
        if (step := STEPS.get(ask.form.get("act", ""))) is None:
            raise Refused("doors.no_page")
        return step(ask)
    except Refused as refusal:
        return page(ask, refusal=refusal)


def _withdraw(ask: Ask) -> Response:
    """Take back a letter that has no number; with one, it is annulled in the register."""
    why = text(LANGUAGES[0], "sending.withdrawn")

    def work(c: Change) -> bool:
        papers.give_back(c, _asked(c.connection, ask).id, why)
        return True

    act_once(ask, work)
    return ask.go(PATH)


def _issued(c: Change, ask: Ask) -> Row[Any]:
    letter = _asked(c.connection, ask)
    if (letter.state, letter.kind) != (papers.State.ISSUED, Kind.TRANSFER):
        raise Refused("outgoing.moved_on")
    return letter


def _mail(ask: Ask) -> Response:
    form = AddressForm(ask.here.language, ask.form)
    form.fields["address"].required = True

    def work(c: Change) -> bool:
        letter, address = _issued(c, ask), form.data["address"]
        flow.remember_address(c, letter.addressee, address)
        link = linking.grant(c, letter.id, letter.body, address)
        mailing.post(
            c.connection, link, "answering.notice_link", {"number": letter.notation}, c.now
        )
        return True

    if not form.accepted():
        return page(ask, form)
    act_once(ask, work)
    return ask.go(ask.here.path)


def _copy(ask: Ask) -> Response:
    """Show a link once, for an office without a mail server. It is in no address and no log."""
    with change(ask.site.office, ask.by, ask.now) as c:
        letter = _issued(c, ask)
        key = linking.KEYS.new(c.connection, linking.grant(c, letter.id, letter.body, ""), c.now)
    return page(ask, url=linking.KEYS.url(ask.site.doors.settings, key), days=DAYS)


def _revoke(ask: Ask) -> Response:
    """Forget the address too, or the next letter would go to the same wrong hands."""
    with change(ask.site.office, ask.by, ask.now) as c:
        letter, wanted = _asked(c.connection, ask), links.c.id == id_in(ask.form.get("link", ""))
        for link in linking.open_links(c.connection, wanted, links.c.paper == letter.id):
            c.update(links, link.id, revoked_at=c.now)
            if link.address == batches.address_of(c.connection, letter.addressee):
                flow.remember_address(c, letter.addressee, "")
    return ask.go(ask.here.path)


STEPS: dict[str, Callable[[Ask], Response]] = {
    "withdraw": _withdraw,
    "mail": _mail,
    "copy": _copy,
    "revoke": _revoke,
}
