"""A person's sign-ins, sign-in links and fixed tablets."""

from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import Any

from sqlalchemy import Connection, Row, literal, select

from hub.auth import devices, links, sessions
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import UserError
from hub.web.rendering import format_timestamp
from office.kit.changes import Change
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights.departures import has_left


def notice_outdated(connection: Connection, notice: Row[Any], now: int) -> bool:
    """Mail nothing about the office's work to somebody whose last post has run out since."""
    left = has_left(literal(notice.person), localtime(notice.at).date(), localtime(now).date())
    is_work = notice.link.startswith("/office") and not notice.key.startswith("units.")
    return bool(is_work and connection.scalar(select(left)))


def _sign_ins(_: Connection, departure: Departure) -> Iterator[Held]:
    request = departure.request
    t = partial(text, request.user.language)
    for session in sessions.of_person(request.site.auth, departure.person, request.now):
        if session.id != request.session.id:
            mark = t("doors.device_mark", mark=devices.short_id(session.device))
            title = f"{mark} · {t('doors.signed_in_at', at=format_timestamp(session.created_at))}"
            yield Held(id=session.id, title=title, lost=departure.keeps_nothing, otherwise="end")


def _sign_out(tx: Change, departure: Departure, session: str) -> None:
    with suppress(UserError):  # it has just ended
        sessions.revoke(departure.request.site.auth, session, tx.by, tx.now)


def _links(_: Connection, departure: Departure) -> Iterator[Held]:
    request = departure.request
    if count := links.count_valid(request.site.auth, departure.person, request.now):
        title = text(request.user.language, "accounts.held_link_count", count=count)
        yield Held(id="all", title=title, lost=departure.keeps_nothing, otherwise="end")


def _revoke_links(tx: Change, departure: Departure, _: str) -> None:
    links.revoke_links(departure.request.site.auth, departure.person, tx.by, tx.now)


def _tablets(_: Connection, departure: Departure) -> Iterator[Held]:
    request = departure.request
    for device in devices.tablets_of(request.site.auth, departure.person):
        title = text(request.user.language, "doors.device_mark", mark=devices.short_id(device))
        yield Held(id=device, title=title, lost=departure.keeps_nothing, otherwise="end")


def _unbind(tx: Change, departure: Departure, device: str) -> None:
    devices.bind(departure.request.site.auth, device, None, tx.by, tx.now)


HOLDINGS = (
    Holding(
        label="accounts.held_sign_ins",
        find=_sign_ins,
        end=_sign_out,
        ending="doors.end_session",
        is_access=True,
        on_devices=True,
    ),
    Holding(
        label="accounts.held_links", find=_links, end=_revoke_links, is_access=True, on_devices=True
    ),
    Holding(
        label="accounts.held_tablets",
        find=_tablets,
        end=_unbind,
        ending="accounts.held_unbind",
        is_access=True,
        on_devices=True,
    ),
)
