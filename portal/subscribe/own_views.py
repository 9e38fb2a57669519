"""The pages behind a subscriber's private link.

A GET changes nothing, because mail scanners open links.
"""

from weakref import WeakKeyDictionary

from sqlalchemy import Connection, select
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.meeting.base import SECOND
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.public.publishing.editions import stamp
from office.public.subscriptions import rules, store
from office.public.subscriptions.tables import Digest, Subscriber, digests
from office.public.subscriptions.timeline import Timelines
from office.public.subscriptions.topics import Directory
from portal.council.layout import render_page
from portal.council.paging import Paged
from portal.kit.portal import Portal
from portal.kit.requests import PortalRequest

FRESH = 10 * SECOND  # as long as other public pages are cached
OUTCOMES = ("confirmed", "stopped_one")
_cache: WeakKeyDictionary[Portal, tuple[object, Timelines]] = WeakKeyDictionary()


def show(request: PortalRequest, refusal: UserError | None = None) -> Response:
    outcome = request.query.get("done", "")
    if (subscriber := _subscriber(request)) is None:
        return _gone(request)
    subscriptions = _subscriptions(request, subscriber)
    return render_page(
        request,
        "subscribe/own.html",
        400 if refusal else 200,
        refusal=refusal,
        outcome=outcome if outcome in OUTCOMES else "",
        path=_own_path(request),
        channel=subscriber.channel,
        directory=Directory(request.db, request.now, request.language),
        pending=[subscription for subscription in subscriptions if subscription.since is None],
        followed=[subscription for subscription in subscriptions if subscription.since is not None],
        rules=rules,
    )


def change(request: PortalRequest) -> Response:
    """Confirm or stop subscriptions. It also answers a mail program's one-click stop (RFC 8058)."""
    subscriber = _subscriber(request)
    if subscriber is None:
        # Nothing was erased: the link may be cut short. A repeated stop is no error, though.
        return _gone(request, 404 if "confirm" in request.form else 200)
    try:
        with write(request.office) as connection:
            outcome = _apply(connection, request, subscriber.id)
            is_erased = store.get(connection, subscriber.id) is None
    except UserError as error:
        return show(request, error)
    if is_erased:
        return _stopped(request)
    return request.redirect(f"{_own_path(request)}?done={outcome}")


def digest(request: PortalRequest) -> Response:
    if (subscriber := _subscriber(request)) is None:
        return _gone(request)
    query = select(digests).filter_by(id=parse_id(request.path["digest"]))
    stored = fetch_first(request.db, Digest, query.filter_by(subscriber=subscriber.id))
    if stored is None:
        return show(request, UserError("subscribe.old_digest", count=rules.DIGEST_DAYS))
    subscriptions = _subscriptions(request, subscriber)
    version = stamp(request.db, request.now), stored.last_event, request.now // FRESH
    events = _timelines(request, version)[request.language].between(
        stored.first_event, stored.last_event, subscriptions
    )
    return render_page(
        request, "subscribe/digest.html", paged=Paged(request, events), path=_own_path(request)
    )


def _timelines(request: PortalRequest, version: object) -> Timelines:
    """Return the public events, cached while `version` stays the same.

    Many subscribers open their digest at the same hour.
    """
    cached = _cache.get(request.portal)
    if cached is None or cached[0] != version:
        cached = _cache[request.portal] = version, Timelines(request.office, request.now)
    return cached[1]


def _apply(connection: Connection, request: PortalRequest, subscriber: int) -> str:
    form = request.form
    if form.get("stop") == "all" or form.get("List-Unsubscribe") == "One-Click":
        store.erase(connection, [subscriber])
    elif "stop" in form:
        store.stop(connection, subscriber, parse_id(form["stop"]))
    elif "confirm" in form:
        chosen = set(map(parse_id, request.form_lists.get("chosen", [])))
        if not chosen:
            raise UserError("subscribe.choose_one")
        shown = set(map(parse_id, request.form_lists.get("shown", [])))
        store.confirm(
            connection, store.key_of(request.settings), subscriber, chosen, shown - chosen
        )
        return "confirmed"
    else:
        raise UserError("kit.unreadable")
    return "stopped_one"


def _subscriber(request: PortalRequest) -> Subscriber | None:
    return store.find_by_token(request.db, store.key_of(request.settings), request.path["token"])


def _subscriptions(request: PortalRequest, subscriber: Subscriber) -> list[store.Subscription]:
    key = store.key_of(request.settings)
    return store.subscriptions_of(request.db, key, [subscriber.id])[subscriber.id]


def _own_path(request: PortalRequest) -> str:
    return f"{store.PATH}/{request.path['token']}"


def _gone(request: PortalRequest, status: int = 404) -> Response:
    return render_page(request, "subscribe/ended.html", status, words="subscribe.gone")


def _stopped(request: PortalRequest) -> Response:
    return render_page(request, "subscribe/ended.html", words="subscribe.stopped")
