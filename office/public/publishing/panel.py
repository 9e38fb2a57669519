"""What the panel that publishes a thing shows, and the hour typed into it."""

from datetime import datetime
from typing import Any

from sqlalchemy import select

from hub.auth import accounts
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from hub.web.requests import PageRequest
from office.kit.formats import to_iso_datetime
from office.kit.text import format_timestamp
from office.public.publishing.kinds import Kind, Offer
from office.public.publishing.status import PublicationStatus, list_heads
from office.public.publishing.tables import acts

PATH = "/office/publishing"
ONE = f"{PATH}/editions/{{kind}}/{{key}}"
FURTHEST = 366 * 86_400 * SECOND


def about(request: PageRequest, kind: Kind, offer: Offer) -> dict[str, Any]:
    """Return the values for the panel in `publishing/parts.html`: a thing's status and history.

    `offer` is the thing that could be published. `acts` are the latest 20 times that it was
    published, withdrawn or erased.
    """
    heads = list_heads(request.db, kind.name, offer.key)
    done = select(acts).filter_by(kind=kind.name, key=offer.key).order_by(acts.c.id.desc())
    return base_context(request) | {
        "kind": kind,
        "standing": PublicationStatus(offer, heads, request.now),
        "acts": request.db.execute(done.limit(20)).all(),
        "names": accounts.names(request.site.auth),
        "address": ONE.format(kind=kind.name, key=offer.key),
    }


def hour_of(request: PageRequest) -> int:
    """Return the moment from which a form asks to publish, or now if it names none.

    A half-filled or unlikely time is refused: a typing mistake must not lift an embargo.
    """
    day, hour = request.form.get("day", "").strip(), request.form.get("hour", "").strip()
    if not day and not hour:
        return request.now
    if not day or not hour:
        raise UserError("publishing.day_and_hour")
    typed = datetime.fromisoformat(to_iso_datetime(day, hour)).replace(tzinfo=HALL_ZONE)
    at = int(typed.timestamp()) * SECOND
    if not request.now < at < request.now + FURTHEST:
        raise UserError("publishing.hour_unlikely")
    return at


def base_context(request: PageRequest) -> dict[str, Any]:
    return {
        "portal": request.site.auth.settings.portal_url,
        "typed": request.form,
        "when": format_timestamp,
    }
