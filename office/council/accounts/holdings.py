"""Finds and ends the duties, sign-ins, sign-in links and tablets of a person who leaves."""

from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from urllib.parse import quote

from sqlalchemy import Connection, literal, select

from hub.auth import accounts, devices, links, sessions
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import DUTIES, LEADERS
from hub.web.rendering import format_timestamp
from office.council.accounts.management import role_names
from office.kit.changes import Change
from office.kit.holdings import Departure, Held, Holding
from office.kit.notices.tables import Notice
from office.kit.rights.departures import has_left

BY_MANDATE = LEADERS | {Role.DELEGATE}


def notice_outdated(connection: Connection, notice: Notice, now: int) -> bool:
    """Return whether a notice is about office work, and its person has left their last post."""
    left = has_left(literal(notice.person), localtime(notice.at).date(), localtime(now).date())
    is_work = notice.link.startswith("/office") and not notice.key.startswith("units.")
    return bool(is_work and connection.scalar(select(left)))


def _duties(_: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the duties that end when somebody leaves the staff. Only administrators see them."""
    request = departure.request
    if departure.leaves_staff and Role.ADMINISTRATOR in request.user.roles:
        for role in sorted(accounts.standing_roles(request.site.auth, departure.person) & DUTIES):
            title = text(request.user.language, f"doors.role_{role}")
            yield Held(id=role, title=title, lost=True, otherwise="end")


def _end_duty(tx: Change, departure: Departure, role: str) -> None:
    auth, person = departure.request.site.auth, departure.person
    roles = accounts.standing_roles(auth, person) - {Role(role)}
    accounts.set_standing(auth, person, roles, tx.by, tx.now)


def _session_roles(_: Connection, departure: Departure) -> Iterator[Held]:
    """Yield each session that gives the person a role of its own, with the roles."""
    request, person = departure.request, departure.person
    schedule = request.site.sessions.schedule()
    for number in (number for number in schedule.order if number not in schedule.private):
        if roles := schedule.listed_roles(person, number) - BY_MANDATE:
            yield Held(
                id=str(number),
                title=f"{schedule.names[number]} · {role_names(request, roles)}",
                path=f"/office/sessions/{number}/people/{quote(person)}",
                lost=departure.closing,
            )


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
    Holding(label="accounts.held_duties", find=_duties, end=_end_duty, unowned="holdings.keep"),
    Holding(label="accounts.held_roles", find=_session_roles, unowned="accounts.held_role_stays"),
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
