"""The clerk's page: counts, sending now, and erasing an address on request."""

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, func, select
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.jobs.queue import run_now
from office.kit.rendering import render
from office.kit.zalo.tables import consents
from office.public.subscriptions import rules, store
from office.public.subscriptions.jobs import SEND
from office.public.subscriptions.planning import IS_OPEN, check_again
from office.public.subscriptions.sending import is_mail_used_up
from office.public.subscriptions.tables import Channel, State, digests, subscribers, subscriptions
from office.public.subscriptions.topics import Kind

PATH = "/office/subscriptions"
OUTCOMES = ("erased", "started")


class Counts(Struct, frozen=True, kw_only=True):
    confirmed: int
    unconfirmed: int
    sent: int
    waiting: int
    failed: int
    unreachable: int


def counts(connection: Connection, channel: Channel) -> Counts:
    """Count one channel's subscribers and digests by state. `waiting` includes invitations."""

    def count(*where: ColumnElement[bool], of_digests: bool = False) -> int:
        source = digests.join(subscribers) if of_digests else subscribers
        query = select(func.count()).select_from(source).where(subscribers.c.channel == channel)
        return connection.execute(query.where(*where)).scalar_one()

    refused = select(consents.c.recipient).where(consents.c.refused)
    recipient = store.ZALO_PREFIX + subscribers.c.id.cast(consents.c.recipient.type)
    return Counts(
        confirmed=count(store.IS_CONFIRMED),
        unconfirmed=count(~store.IS_CONFIRMED),
        sent=count(digests.c.state == State.SENT, of_digests=True),
        waiting=count(IS_OPEN, of_digests=True) + count(subscribers.c.invite_at >= 0),
        failed=count(digests.c.state == State.FAILED, of_digests=True),
        unreachable=count((subscribers.c.failures > 0) | recipient.in_(refused)),
    )


def counts_by_kind(connection: Connection) -> dict[str, int]:
    query = select(subscriptions.c.kind, func.count()).where(~store.PENDING)
    return {row[0]: row[1] for row in connection.execute(query.group_by(subscriptions.c.kind))}


def overview(request: PageRequest, refusal: UserError | None = None) -> Response:
    settings, outcome = request.site.auth.settings, request.query.get("done", "")
    return render(
        request,
        "subscriptions/overview.html",
        refusal=refusal,
        outcome=outcome if outcome in OUTCOMES else "",
        typed=request.form.get("address", ""),
        channels=store.channels(request.db, settings),
        counts={channel: counts(request.db, channel) for channel in Channel},
        kinds=dict.fromkeys(Kind, 0) | counts_by_kind(request.db),
        form_url=settings.portal_url + store.PATH,
        mail_held=is_mail_used_up(request.db, settings, request.now, rules.DIGEST_MAIL_SHARE),
        rules=rules,
    )


def erase(request: PageRequest) -> Response:
    """Erase the address that the clerk has typed, with all that it follows."""
    address = store.parse_address(request.form.get("address", ""))
    if not address:
        return overview(request, UserError("subscriptions.bad_address"))
    key = store.key_of(request.site.auth.settings)
    with write(request.site.office) as connection:
        if subscriber := store.find_by_address(connection, key, address):
            store.erase(connection, [subscriber.id])
    if subscriber is None:
        return overview(request, UserError("subscriptions.not_stored"))
    return request.redirect(f"{PATH}?done=erased")


def send_now(request: PageRequest) -> Response:
    with write(request.site.office) as connection:
        check_again(connection, request.today)
        run_now(connection, SEND)
    return request.redirect(f"{PATH}?done=started")
