"""The clerk's page: counts, sending now, and erasing an address on request."""

from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.jobs.queue import run_now
from office.kit.rendering import render
from office.subscriptions import queries, rules, store
from office.subscriptions.jobs import SEND
from office.subscriptions.planning import check_again
from office.subscriptions.sending import is_mail_used_up
from office.subscriptions.subjects import Kind
from office.subscriptions.tables import Channel

PATH = "/office/subscriptions"
OUTCOMES = ("erased", "started")


def overview(request: PageRequest, refusal: UserError | None = None) -> Response:
    settings, outcome = request.site.auth.settings, request.query.get("done", "")
    with request.site.office.connect() as connection:
        return render(
            request,
            "subscriptions/overview.html",
            refusal=refusal,
            outcome=outcome if outcome in OUTCOMES else "",
            typed=request.form.get("address", ""),
            channels=store.channels(connection, settings),
            counts={channel: queries.counts(connection, channel) for channel in Channel},
            kinds=dict.fromkeys(Kind, 0) | queries.counts_by_kind(connection),
            form_url=settings.portal_url + store.PATH,
            mail_held=is_mail_used_up(connection, settings, request.now, rules.DIGEST_MAIL_SHARE),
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
    """Check at once for news for all who have had no digest today."""
    with write(request.site.office) as connection:
        check_again(connection, request.today)
        run_now(connection, SEND)
    return request.redirect(f"{PATH}?done=started")
