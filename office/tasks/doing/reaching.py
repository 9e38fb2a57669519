"""The office's page of a task's links: it mails, copies and revokes them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.forms import EmailField, Form
from office.kit.link_keys import DAYS
from office.kit.rendering import show
from office.kit.rights import actor_of, require
from office.kit.written import id_in
from office.petitions.sending.batches import address_of
from office.petitions.sending.flow import remember_address
from office.tasks import records, telling
from office.tasks.doing import links as linking
from office.tasks.doing.mailing import OUTBOX
from office.tasks.doing.tables import links, mails
from office.tasks.doing.visiting import ENTER
from office.tasks.rules import check_open

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.tasks.doing.holding import Values


class AddressForm(Form):
    address = EmailField("doing.address", width=6, required=True)


def reach_of(connection: Connection, task: Values, now: int) -> dict[str, Any]:
    """Return how the lead hears of a task: its accounts, its links and the last mail to each."""
    held = linking.unrevoked(connection, linking.of_lead(task))
    sent = select(mails).where(mails.c.link.in_([one.id for one in held])).order_by(mails.c.id)
    accounts = len(telling.people_of_lead(connection, task, now))
    last = {one.link: one for one in connection.execute(sent)}
    return {"accounts": accounts, "links": held, "mails": last}


def page(ask: Ask, form: AddressForm | None = None, url: str = "") -> Response:
    with ask.site.office.connect() as connection:
        task = _task(connection, ask)
        reach, known = reach_of(connection, task, ask.now), address_of(connection, task["body"])
        helping = [one["body"] for one in records.helpers_of(connection, task["id"])]
        reach["bodies"] = [records.read(connection, task["id"])["body"], *helping]
    form = form or AddressForm(ask.here.language, None, {"address": known})
    status = 400 if form.errors else 200
    return show(ask, "doing/link.html", status, task=task, form=form, url=url, days=DAYS, **reach)


def act(ask: Ask) -> Response:
    if chosen := {"mail": _mail, "copy": _copy, "revoke": _revoke}.get(ask.form.get("act", "")):
        return chosen(ask)
    raise Refused("doors.no_page")


def _task(connection: Connection, ask: Ask) -> Values:
    """Return the task as the lead's, or as that of the co-operating body which is asked for."""
    task = require(actor_of(ask), ENTER, records.read(connection, id_in(ask.path["id"])))
    if (name := ask.query.get("body") or task["body"]) == task["body"]:
        return task
    for one in records.helpers_of(connection, task["id"]):
        if one["body"] == name:
            return linking.as_helper(task, one)
    raise Refused("tasks.moved_on")


def _back(ask: Ask) -> Response:
    whose = urlencode({"body": ask.query["body"]}) if "body" in ask.query else ""
    return ask.go(f"{ask.here.path}?{whose}".removesuffix("?"))


def _grant(c: Change, task: Values, address: str) -> int:
    check_open(task["status"])
    return linking.grant(c.connection, task, address, c.by.actor)


def _mail(ask: Ask) -> Response:
    def work(c: Change) -> bool:
        task, address = _task(c.connection, ask), form.data["address"]
        if task["body"] != ask.form.get("body"):  # the address is the former lead's
            raise Refused("tasks.moved_on")
        remember_address(c, task["body"], address)
        link = _grant(c, task, address)
        OUTBOX.post(c.connection, link, "doing.notice_link", telling.facts_of(task), c.now)
        return True

    if not (form := AddressForm(ask.here.language, ask.form)).accepted():
        return page(ask, form)
    act_once(ask, work)
    return _back(ask)


def _copy(ask: Ask) -> Response:
    """Show a link once, for an office without a mail server. It is in no address and no log."""
    with change(ask.site.office, ask.by, ask.now) as c:
        key = linking.KEYS.new(c.connection, _grant(c, _task(c.connection, ask), ""), c.now)
    return page(ask, url=linking.KEYS.url(ask.site.doors.settings, key))


def _revoke(ask: Ask) -> Response:
    """Forget the address too, or the next notice would go to the same wrong hands."""
    with change(ask.site.office, ask.by, ask.now) as c:
        task, wanted = _task(c.connection, ask), links.c.id == id_in(ask.form.get("link", ""))
        for link in linking.unrevoked(c.connection, wanted, links.c.task == task["id"]):
            linking.mark(c.connection, wanted, revoked_at=c.now)
            if link.address == address_of(c.connection, link.body):
                remember_address(c, link.body, "")
    return _back(ask)
