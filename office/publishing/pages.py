"""The overview of what is public, and the keys that publish and withdraw any kind of thing."""

from __future__ import annotations

from collections import Counter
from datetime import datetime
from typing import TYPE_CHECKING, Any

from msgspec import to_builtins
from sqlalchemy import select

from hub.auth import accounts
from hub.clock import hall_time
from hub.meeting.base import SECOND, Refused
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.changes import change
from office.kit.rendering import show
from office.kit.tables.words import plain
from office.kit.written import id_in, iso_time
from office.privacy.detection import confirmation_token
from office.publishing import editions
from office.publishing.kinds import kinds
from office.publishing.outcomes.public_texts import withdraw_corrected
from office.publishing.secrecy import refuse_secrets
from office.publishing.standing import IN_ORDER, SHAPES, Standing, standings
from office.publishing.tables import acts

if TYPE_CHECKING:
    from collections.abc import Container, Iterator, Mapping

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.publishing.kinds import Kind, Offer

PATH = "/office/publishing"
ONE = f"{PATH}/editions/{{kind}}/{{key}}"
A_PAGE = 50
FURTHEST = 366 * 86_400 * SECOND


def overview(ask: Ask, refusal: Refused | None = None) -> Response:
    kind, wanted, words = _listed(ask), ask.query.get("state", ""), ask.query.get("q", "")
    every, bare = _standings(ask, kind), plain(words)
    rows = [it for it in every if wanted in ("", it.state) and bare in plain(it.offer.title)]
    if flagged_only := bool(ask.query.get("flagged")):
        rows = [it for it in rows if it.offer.flagged]
    last = max(1, -(-len(rows) // A_PAGE))
    page = min(id_in(ask.query.get("page", "")) or 1, last)
    counts = Counter(one.state for one in every)
    return show(
        ask, "publishing/overview.html", 400 if refusal else 200, refusal=refusal,
        kinds=kinds().values(), kind=kind, rows=rows[(page - 1) * A_PAGE : page * A_PAGE],
        counts={state: counts[state] for state in SHAPES if counts[state] or state == wanted},
        wanted=wanted, words=words, page=page, last=last, total=len(rows),
        chosen=ask.ticked.get("chosen", ()), flagged_only=flagged_only, **_common(ask),
    )  # fmt: skip


def publish_chosen(ask: Ask) -> Response:
    """Free texts are shown in full before they are published."""
    kind = _listed(ask)
    chosen, confirmed, reviewed = (_ticked(ask, it) for it in ("chosen", "confirmed", "reviewed"))
    offers = [it for it in kind.offers(ask) if it.draft and it.key in (reviewed or chosen)]
    if not reviewed and any(it.texts for it in offers):
        return _review(ask, kind, offers)
    try:
        _publish(ask, kind, offers, chosen | confirmed, confirmed)
    except Refused as refusal:
        return _review(ask, kind, offers, refusal) if reviewed else overview(ask, refusal)
    return ask.go(f"{PATH}?kind={kind.name}")


def _ticked(ask: Ask, name: str) -> dict[str, str]:
    """Return by key the digest of what the clerk saw."""
    values = (value.partition(":") for value in ask.ticked.get(name, ()))
    return {key: digest for digest, _, key in values}


def _review(ask: Ask, kind: Kind, offers: list[Offer], refusal: Refused | None = None) -> Response:
    flagged_first = sorted(offers, key=lambda it: not (it.flagged or it.has_outdated_edits))
    return show(
        ask, "publishing/review.html", 400 if refusal else 200, refusal=refusal, kind=kind,
        offers=flagged_first, chosen=ask.ticked.get("chosen", ()), **_common(ask),
    )  # fmt: skip


def one(ask: Ask, refusal: Refused | None = None) -> Response:
    kind, offer = requested_offer(ask)
    if offer.page:
        return ask.go(offer.page)
    with ask.site.office.connect() as connection:
        values = about(connection, ask, kind, offer)
    content = offer.draft.content if offer.draft else None
    values |= {"it": content, "texts": list(dict.fromkeys(texts_in(to_builtins(content))))}
    return show(ask, "publishing/one.html", 400 if refusal else 200, refusal=refusal, **values)


def publish(ask: Ask) -> Response:
    kind, key = _kind(ask.path["kind"]), ask.path["key"]
    offers, token = [it for it in kind.offers(ask) if it.key == key], ask.form.get("confirmed")
    confirmed = [it.key for it in offers if token == confirmation_token(it.texts)]
    try:
        _publish(ask, kind, offers, {key: ask.form.get("seen", "")}, confirmed)
    except Refused as refusal:
        return one(ask, refusal)
    return ask.go(ONE.format(kind=kind.name, key=key))


def withdraw(ask: Ask) -> Response:
    kind, offer = requested_offer(ask)
    act = editions.call_off if "waiting" in ask.form else editions.withdraw
    with change(ask.site.office, ask.by, ask.now) as c:
        act(c, kind.name, offer.key)
    return ask.go(offer.page or f"{PATH}?kind={kind.name}")


def about(connection: Connection, ask: Ask, kind: Kind, offer: Offer) -> dict[str, Any]:
    """Return what the macros of `publishing/parts.html` need."""
    heads = connection.execute(IN_ORDER.where(editions.named(kind.name, offer.key))).all()
    done = select(acts).filter_by(kind=kind.name, key=offer.key).order_by(acts.c.id.desc())
    return _common(ask) | {
        "kind": kind,
        "standing": Standing(offer, heads, ask.now),
        "acts": connection.execute(done.limit(20)).all(),
        "names": accounts.names(ask.site.doors),
        "address": ONE.format(kind=kind.name, key=offer.key),
    }


def hour_of(ask: Ask) -> int:
    """Return the moment that a form names, or now. A slip of the pen must not lift an embargo."""
    day, hour = ask.form.get("day", "").strip(), ask.form.get("hour", "").strip()
    if not day and not hour:
        return ask.now
    if not day or not hour:
        raise Refused("publishing.day_and_hour")
    typed = datetime.fromisoformat(iso_time(day, hour)).replace(tzinfo=HALL_ZONE)
    at = int(typed.timestamp()) * SECOND
    if not ask.now < at < ask.now + FURTHEST:
        raise Refused("publishing.hour_unlikely")
    return at


def texts_in(content: object) -> Iterator[str]:
    """Yield every text in decoded JSON."""
    if isinstance(content, str) and content:
        yield content
    elif isinstance(content, dict | list | tuple):
        for part in content.values() if isinstance(content, dict) else content:
            yield from texts_in(part)


def _publish(
    ask: Ask, kind: Kind, offers: list[Offer], seen: Mapping[str, str], confirmed: Container[str]
) -> None:
    """Publish all or none of some things, each only as the clerk has seen it."""
    if not seen:
        raise Refused("publishing.none_chosen")
    by_key, at = {it.key: it for it in offers if it.key in seen}, hour_of(ask)
    if any(it.has_outdated_edits for it in by_key.values()):
        raise Refused("publishing.edits_outdated")
    if any(key not in confirmed and it.flagged for key, it in by_key.items()):
        raise Refused("privacy.unconfirmed")
    with change(ask.site.office, ask.by, ask.now) as c:
        for key, digest in seen.items():
            if key not in by_key or (draft := by_key[key].draft) is None or draft.digest != digest:
                raise Refused("publishing.changed_meanwhile")
            refuse_secrets(c.connection, draft)
            withdraw_corrected(c, kind.name, by_key[key])
            editions.publish(c, kind.name, key, draft, at)


def _common(ask: Ask) -> dict[str, Any]:
    return {"portal": ask.site.doors.settings.portal_url, "typed": ask.form, "when": _when}


def _when(at: int) -> str:
    return f"{hall_time(at):%H:%M %d/%m/%Y}"


def _standings(ask: Ask, kind: Kind) -> list[Standing]:
    offers = list(kind.offers(ask))
    with ask.site.office.connect() as connection:
        return standings(connection, kind.name, offers, ask.now)


def requested_offer(ask: Ask) -> tuple[Kind, Offer]:
    kind = _kind(ask.path["kind"])
    for found in _standings(ask, kind):
        if found.offer.key == ask.path["key"]:
            return kind, found.offer
    raise Refused("doors.no_page")


def _listed(ask: Ask) -> Kind:
    return _kind(ask.query.get("kind") or next(iter(kinds())))


def _kind(name: str) -> Kind:
    if name not in kinds():
        raise Refused("doors.no_page")
    return kinds()[name]
