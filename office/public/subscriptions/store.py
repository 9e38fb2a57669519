"""Reads and writes subscribers. Addresses and topics are sealed, which means encrypted.

A subscription is pending until its owner confirms it by the link in an invitation.
"""

import hmac
from collections import defaultdict
from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import NamedTuple

from msgspec import Struct, json
from sqlalchemy import Connection, exists, func, select

from hub.auth.keys import Key
from hub.auth.service import DAY
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.kit.citizen_words import Whose, erase_rows
from office.kit.database.records import fetch_first, fetch_one
from office.kit.files.encryption import key_for
from office.kit.formats import parse_id
from office.kit.forms.fields import normalize_email
from office.kit.zalo import consent
from office.public.subscriptions import rules
from office.public.subscriptions.tables import Channel, Subscriber, subscribers, subscriptions
from office.public.subscriptions.timeline import last_event
from office.public.subscriptions.topics import Topic

PATH = "/subscribe"
ZALO_PREFIX = "subscriber:"
BLOCK = 128  # bytes; the length of a row must not tell the length of an address
PENDING = subscriptions.c.since.is_(None)
_HAS_SUBSCRIPTION = exists().where(subscriptions.c.subscriber == subscribers.c.id)
IS_CONFIRMED = _HAS_SUBSCRIPTION.where(~PENDING)


class Subscription(NamedTuple):
    id: int
    topic: Topic
    since: int | None  # none until it is confirmed


class Request(Struct, frozen=True, kw_only=True):
    """A form that asks to follow some topics. Nobody knows yet who owns the address."""

    form_key: str
    address: str
    topics: Sequence[Topic]
    language: str


def key_of(settings: Settings) -> Key:
    """Return the encryption key that seals addresses and topics, and signs private links."""
    return key_for(settings, "subscriptions")


def channel_of(address: str) -> Channel:
    return Channel.MAIL if "@" in address else Channel.ZALO


def channels(connection: Connection, settings: Settings) -> list[Channel]:
    has_zalo = settings.uses_zalo and consent.has_account(connection)
    return [Channel.MAIL] * settings.sends_mail + [Channel.ZALO] * has_zalo


def parse_address(raw_value: str) -> str:
    """Return a normalized e-mail address or mobile number, or ""."""
    typed = raw_value.strip()
    return (normalize_email(typed) or consent.mobile_number(typed)) if len(typed) <= 200 else ""


def zalo_recipient(subscriber: int) -> str:
    """Return the name under which Zalo's queue and consents know a subscriber."""
    return f"{ZALO_PREFIX}{subscriber}"


def read_address(key: Key, subscriber: Subscriber) -> str:
    """Return a subscriber's address unsealed. Raise `UserError` if it has another key."""
    try:
        return key.unseal(subscriber.address).decode().rstrip()
    except ValueError as error:
        raise UserError("letters.other_key") from error


def get(connection: Connection, subscriber: int) -> Subscriber | None:
    return fetch_first(connection, Subscriber, select(subscribers).filter_by(id=subscriber))


def find_by_address(connection: Connection, key: Key, address: str) -> Subscriber | None:
    hashes = [each.digest("address", address.encode()) for each in key.with_fallbacks]
    query = select(subscribers).where(subscribers.c.address_hash.in_(hashes))
    return fetch_first(connection, Subscriber, query)


def path_of(key: Key, subscriber: Subscriber) -> str:
    """Return the private page on which a subscriber confirms and stops."""
    return f"{PATH}/{_token(key, subscriber)}"


def find_by_token(connection: Connection, key: Key, token: str) -> Subscriber | None:
    subscriber = get(connection, parse_id(token.partition("-")[0]))
    if subscriber is None or not token.isascii():
        return None
    is_valid = (hmac.compare_digest(token, _token(each, subscriber)) for each in key.with_fallbacks)
    return subscriber if any(is_valid) else None


def _token(key: Key, subscriber: Subscriber) -> str:
    """Return the token of a subscriber's private link: the id and a keyed digest."""
    # Not of the id alone: after a restore, an id may be given to somebody else.
    return f"{subscriber.id}-{key.digest('link', subscriber.address).hex()[:32]}"


def subscriptions_of(
    connection: Connection, key: Key, ids: Collection[int]
) -> dict[int, list[Subscription]]:
    """Return the subscriptions of some subscribers, oldest first."""
    query = select(subscriptions).where(subscriptions.c.subscriber.in_(ids))
    result = defaultdict(list)
    for row in connection.execute(query.order_by(subscriptions.c.id)):
        with suppress(ValueError):  # sealed with a key that is lost
            topic = Topic(row.kind, key.unseal(row.key).decode().rstrip())
            result[row.subscriber].append(Subscription(row.id, topic, row.since))
    return result


def is_repeated(connection: Connection, key: Key, request: Request) -> bool:
    """Return whether this very form was stored before."""
    query = select(subscriptions.c.id).filter_by(request_hash=_request_hash(key, request))
    return connection.scalar(query.limit(1)) is not None


def add_request(connection: Connection, settings: Settings, request: Request, now: int) -> bool:
    """Store unconfirmed subscriptions. Return whether an invitation to confirm them now waits.

    Nothing that the sender can observe depends on what the address follows already.
    """
    key = key_of(settings)
    if is_repeated(connection, key, request):
        return False
    pending = connection.execute(select(func.count()).where(PENDING)).scalar_one()
    if pending >= rules.MAX_PENDING_IN_ALL:
        raise UserError("kit.busy")
    subscriber = find_by_address(connection, key, request.address) or _add_subscriber(
        connection, key, request, now
    )
    existing = subscriptions_of(connection, key, [subscriber.id])[subscriber.id]
    others = [
        subscription.id
        for subscription in existing
        if subscription.since is None and subscription.topic not in request.topics
    ]
    kept = others[::-1][: rules.MAX_PENDING - len(request.topics)]
    replaced = subscriptions.delete().filter_by(subscriber=subscriber.id)
    connection.execute(replaced.where(PENDING, subscriptions.c.id.not_in(kept)))
    row = {"subscriber": subscriber.id, "request_hash": _request_hash(key, request), "at": now}
    rows = [row | {"kind": topic.kind, "key": _seal(key, topic.key)} for topic in request.topics]
    connection.execute(subscriptions.insert(), rows)
    if not _may_invite(connection, subscriber, now):
        return False
    if subscriber.channel == Channel.ZALO:
        consent.agree(connection, settings, zalo_recipient(subscriber.id), request.address, now)
    invitations = subscriber.invitations + 1
    update(connection, subscriber.id, invitations=invitations, invited_at=now, invite_at=0)
    return True


def _add_subscriber(connection: Connection, key: Key, request: Request, now: int) -> Subscriber:
    """Store the request's address as a new subscriber, with the hashes by which it is found."""
    added = subscribers.insert().values(
        channel=channel_of(request.address),
        address=_seal(key, request.address),
        address_hash=key.digest("address", request.address.encode()),
        mailbox_hash=key.digest("mailbox", rules.mailbox_of(request.address).encode()),
        language=request.language,
        checked_on=localtime(now).date(),
    )
    return fetch_one(connection, Subscriber, added.returning(subscribers))


def _may_invite(connection: Connection, subscriber: Subscriber, now: int) -> bool:
    """Return whether another invitation may go to the mailbox, under any of its spellings."""
    query = select(func.sum(subscribers.c.invitations), func.max(subscribers.c.invited_at))
    unanswered, last_at = connection.execute(
        query.filter_by(mailbox_hash=subscriber.mailbox_hash)
    ).one()
    return rules.may_invite(unanswered, last_at, now)


def confirm(
    connection: Connection,
    key: Key,
    subscriber: int,
    chosen: Collection[int],
    declined: Collection[int] = (),
) -> None:
    """Start some unconfirmed subscriptions and drop others. Those asked for meanwhile stay."""
    existing = subscriptions_of(connection, key, [subscriber])[subscriber]
    if not any(subscription.id in chosen for subscription in existing):
        raise UserError("subscriptions.changed")
    followed = {subscription.topic for subscription in existing if subscription.since is not None}
    new = [
        subscription.id
        for subscription in existing
        if subscription.id in chosen and subscription.topic not in followed
    ]
    if len(followed) + len(new) > rules.MAX_SUBSCRIPTIONS:
        raise UserError("subscriptions.too_many", count=rules.MAX_SUBSCRIPTIONS)
    started = subscriptions.update().where(subscriptions.c.id.in_(new))
    connection.execute(started.values(since=last_event(connection)))
    answered = subscriptions.c.id.in_([*chosen, *declined])
    connection.execute(
        subscriptions.delete().filter_by(subscriber=subscriber).where(PENDING, answered)
    )
    update(connection, subscriber, invitations=0, invite_at=None, failures=0)


def stop(connection: Connection, subscriber: int, subscription: int) -> None:
    """End one subscription. The address is erased with the last."""
    connection.execute(subscriptions.delete().filter_by(id=subscription, subscriber=subscriber))
    if not connection.scalar(select(subscriptions.c.id).filter_by(subscriber=subscriber).limit(1)):
        erase(connection, [subscriber])


def update(connection: Connection, subscriber: int, **values: object) -> None:
    connection.execute(subscribers.update().filter_by(id=subscriber).values(values))


def erase(connection: Connection, ids: Sequence[int]) -> None:
    """Erase addresses, with what they follow and whatever waits to be sent to them."""
    consent.stop(connection, map(zalo_recipient, ids))
    erase_rows(connection, Whose.SUBSCRIBER, ids)


def expire_requests(connection: Connection, now: int) -> Sequence[int]:
    """Drop old unconfirmed subscriptions. Return the subscribers that should be erased."""
    old = now - rules.UNCONFIRMED_DAYS * DAY
    connection.execute(subscriptions.delete().where(PENDING, subscriptions.c.at < old))
    invited = subscribers.update().where(
        subscribers.c.invitations > 0, subscribers.c.invited_at < old
    )
    connection.execute(invited.values(invitations=0, invite_at=None))
    unreachable = subscribers.c.failures >= rules.MAX_FAILURES
    return connection.scalars(
        select(subscribers.c.id).where(~_HAS_SUBSCRIPTION | unreachable)
    ).all()


def _seal(key: Key, value: str) -> bytes:
    """Encrypt a text, padded to whole blocks so that its length does not show."""
    line = value.encode()
    return key.seal(line + b" " * (-len(line) % BLOCK))


def _request_hash(key: Key, request: Request) -> bytes:
    """Return the hash by which a form that is sent twice is recognised."""
    return key.digest("request", json.encode(request))
