"""The part of a clerk's page that mails, copies and revokes links, and shows their log."""

from collections.abc import Callable, Mapping
from typing import Any
from urllib.parse import urlencode

from msgspec import Struct
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.assignments.addresses import links_at, revoke_address
from office.casework.assignments.links import BodyLink, Links, link_holder
from office.casework.assignments.mail import QueuedMail
from office.casework.assignments.tables import events
from office.council.units.addresses import address_of, earlier_address, remember_address
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.database.records import Record, fetch_all, fetch_one
from office.kit.formats import parse_id
from office.kit.forms import EmailField, Form
from office.kit.link_keys import VALID_DAYS
from office.kit.notices.outbox import Outbox

EVENTS_PER_PAGE = 30


class AddressForm(Form):
    address = EmailField("assignments.recipient", width=6, required=True)


class LinkEvent(Record, frozen=True):
    id: int
    action: str
    actor: str
    at: int
    times: int
    body: str
    address: str


class LinkTarget(Struct, frozen=True, kw_only=True):
    subject: int
    body: str
    addressee: str  # the name under which the address is stored
    facts: Mapping[str, Any]  # for the mail
    is_open: bool  # new links may be granted


class LinkPanel(Struct, frozen=True):
    links: Links
    outbox: Outbox
    notice: str  # the key of the mail's subject
    target: Callable[[Connection, PageRequest], LinkTarget]  # also checks the user's rights
    # Takes the subject and the holder's name, and refuses a link that could not answer.
    check_holder: Callable[[Change, int, str], None] | None = None

    def deliveries(
        self, connection: Connection, subject: int, body: str, now: int
    ) -> dict[str, Any]:
        theirs = self.links.held_by(subject, body)
        links = self.links.list_active(connection, theirs)
        opening = self.links.open_now(connection, now, theirs) if links else []
        mails = self.outbox.table
        query = select(mails).where(mails.c.link.in_([link.id for link in links]))
        latest = {
            mail.link: mail
            for mail in fetch_all(connection, QueuedMail, query.order_by(mails.c.id))
        }
        return {"links": links, "open": {link.id for link in opening}, "mails": latest}

    def context(self, request: PageRequest) -> dict[str, Any]:
        table = self.links.table
        log = select(events, table.c.body, table.c.address).join(table, table.c.id == events.c.link)
        log = log.where(events.c.kind == self.links.kind).order_by(events.c.id.desc())
        if before := parse_id(request.query.get("before", "")):
            log = log.where(events.c.id < before)
        target = self.target(request.db, request)
        context = self.deliveries(request.db, target.subject, target.body, request.now)
        address = address_of(request.db, target.addressee)
        context["earlier"] = earlier_address(request.db, target.addressee)
        context["counts"] = {
            link.id: len(links_at(request.db, link.body, link.address)) for link in context["links"]
        }
        log = log.where(self.links.subject == target.subject).limit(EVENTS_PER_PAGE + 1)
        rows = fetch_all(request.db, LinkEvent, log)
        return context | {
            "target": target,
            "form": AddressForm(request.user.language, None, {"address": address}),
            "address": address,
            "remember": bool(request.form.get("remember")),
            "url": "",
            "days": VALID_DAYS,
            "query": _body_query(request),
            "events": rows[:EVENTS_PER_PAGE],
            "has_older": len(rows) > EVENTS_PER_PAGE,
            "names": accounts.names(request.site.auth),
        }

    def handle(
        self, request: PageRequest, page: Callable[[PageRequest, dict[str, Any]], Response]
    ) -> Response:
        """Answer a form of the panel. `page` renders the page with a given `context`."""
        match request.form.get("act"):
            case "mail":
                form = AddressForm(request.user.language, request.form)
                if not form.accepted():
                    return page(request, self.context(request) | {"form": form})
                run_idempotent(request, lambda tx: self._mail(tx, request, form.data["address"]))
            case "copy":  # shown once, and never in a redirect or a log
                url = self._copy(request)
                return page(request, self.context(request) | {"url": url})
            case "revoke" | "revoke_all":
                self._revoke(request)
            case _:
                raise NotFound
        return request.redirect(f"{request.user.path}?{_body_query(request)}".removesuffix("?"))

    def _open_target(self, tx: Change, request: PageRequest) -> LinkTarget:
        """Return the target, or refuse if it has closed or moved since the form was shown."""
        target = self.target(tx.connection, request)
        if not target.is_open or target.body != request.form.get("body"):
            raise UserError("assignments.moved_on")
        return target

    def _grant(self, tx: Change, request: PageRequest, target: LinkTarget, address: str) -> int:
        """Grant a link and return its id. `check_holder` may still refuse it."""
        link = self.links.grant(tx, target.subject, target.body, address)
        if self.check_holder:
            granted = fetch_one(
                tx.connection, BodyLink, select(self.links.table).filter_by(id=link)
            )
            self.check_holder(tx, target.subject, link_holder(request, granted).actor)
        return link

    def _mail(self, tx: Change, request: PageRequest, address: str) -> int:
        """Grant a link to an address and queue the mail with it."""
        target = self._open_target(tx, request)
        if request.form.get("remember"):
            remember_address(tx, target.addressee, address)
        link = self._grant(tx, request, target, address)
        self.outbox.post(tx.connection, link, self.notice, target.facts, tx.now)
        return link

    def _copy(self, request: PageRequest) -> str:
        with change(request.site.office, request.acting_user, request.now) as tx:
            target = self._open_target(tx, request)
            link = self._grant(tx, request, target, "")
            key = self.links.keys.new(tx.connection, link, tx.now)
        return self.links.keys.url(request.site.auth.settings, key)

    def _revoke(self, request: PageRequest) -> None:
        """Revoke the chosen link, and for "revoke_all" the other links at its address."""
        chosen = self.links.table.c.id == parse_id(request.form.get("link", ""))
        with change(request.site.office, request.acting_user, request.now) as tx:
            target = self.target(tx.connection, request)
            of_subject = self.links.subject == target.subject
            for link in self.links.list_active(tx.connection, chosen, of_subject):
                self.links.revoke(tx, link.id)
                if request.form["act"] == "revoke_all" and link.address:
                    _drop_address(tx, target, link.body, link.address)


def _drop_address(tx: Change, target: LinkTarget, body: str, address: str) -> None:
    """Revoke an address's other links, and keep later work from going to it."""
    revoke_address(tx, body, address)
    name = target.addressee if body == target.body else body
    if address == address_of(tx.connection, name):
        remember_address(tx, name, earlier_address(tx.connection, name))


def _body_query(request: PageRequest) -> str:
    return urlencode({"body": request.query["body"]}) if "body" in request.query else ""
