"""Everything a rehearsal needs before its hub starts: its session, sign-ins and links."""

import ssl
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

from msgspec import Struct

from db.engine import write
from hub.addresses import LOOPBACK
from hub.app.operations import create_session, enrol
from hub.auth import certificates, links, pairing, sessions
from hub.auth.audit import ActingUser
from hub.auth.certificates import CertificateFiles
from hub.auth.keys import write_private
from hub.auth.links import Purpose
from hub.auth.service import ClientInfo, Door
from hub.catalogue import text
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext
from hub.meeting.sitting.session import PlanSession
from hub.settings import Settings
from hub.web.users import cookie_name
from nghitruong.app.application import Application
from nghitruong.rehearsal.council import CHAIR, CLERK, TECHNICIAN, delegate_id, rehearsal_plan
from nghitruong.rehearsal.crowd import Address
from nghitruong.rehearsal.server import Orders

OUR_OWN = ActingUser(HUB_ACTOR, "")
EVERYWHERE = ("0.0.0.0", "::", "")


class Links(Struct, frozen=True, kw_only=True):
    """What real devices open: all tablets the same link, a hall display and a desk one each."""

    tablets: str
    display: str
    desk: str


class Prepared(NamedTuple):
    """A rehearsal that is ready to begin."""

    orders: Orders
    where: Address
    origin: str
    cookies: dict[str, dict[str, str]]
    desks: dict[str, dict[str, str]]
    links: Links
    now: int


def prepare(
    chosen: Settings, council: str, delegates: int, sittings: int, most: int, real_keys: Path
) -> Prepared:
    """Write the session into the folder, and sign in the simulated delegates, `most` at last."""
    certificate_of(chosen, real_keys)
    app = Application(chosen)
    try:
        now = app.clock.now()
        plan = rehearsal_plan(council, delegates, sittings, now, chosen.language)
        context = CommandContext(HUB_ACTOR, now)
        stored_session = create_session(
            app.engine, lambda ask: ask(context, PlanSession(plan=plan))
        )
        enrol(app.doors, stored_session.meeting, now)
        everybody = [delegate_id(number) for number in range(1, most + 1)]
        return Prepared(
            orders=_orders(chosen, authority_of(real_keys)),
            where=_address(chosen),
            origin=chosen.public_origins[0],
            cookies=_signed_in(app, everybody, Door.SEAT, now),
            desks=_signed_in(app, [CHAIR, CLERK], Door.DESK, now),
            links=_links(app, now),
            now=now,
        )
    finally:
        app.close()


def certificate_of(chosen: Settings, real_keys: Path) -> CertificateFiles | None:
    """Return the hub's certificate, by the authority that the hall's tablets trust already."""
    if not chosen.tls:
        return None
    issuer, hosts = authority_of(real_keys), chosen.allowed_origins.names
    now, keys = datetime.now(UTC), chosen.keys_dir
    if issuer is None:
        if authority_of(keys) is None:  # only shown here by an earlier rehearsal
            certificates.authority_file(keys).unlink(missing_ok=True)
        return certificates.ensure_server(keys, "Nghị Trường", hosts, now)
    pair = certificates.ensure_server_from(issuer, keys, hosts, now)
    # Ours to show; its key stays where it is, and one of an earlier rehearsal would not fit it.
    write_private(certificates.authority_file(keys), issuer.certificate.read_bytes())
    (keys / issuer.key.name).unlink(missing_ok=True)
    return pair


def authority_of(real_keys: Path) -> CertificateFiles | None:
    """Return the authority that the hall's tablets trust already, if there is one."""
    real = CertificateFiles(
        certificates.authority_file(real_keys), real_keys / f"{certificates.AUTHORITY}.key"
    )
    return real if real.certificate.exists() and real.key.exists() else None


def _orders(chosen: Settings, authority: CertificateFiles | None) -> Orders:
    return Orders(
        data=str(chosen.data_dir),
        host=chosen.host,
        port=chosen.port,
        language=chosen.language,
        authority=(str(authority.certificate), str(authority.key)) if authority else None,
    )


def _address(chosen: Settings) -> Address:
    host = "127.0.0.1" if chosen.host in (*EVERYWHERE, *LOOPBACK) else chosen.host
    trust = None
    if chosen.tls:
        authority = certificates.authority_file(chosen.keys_dir)
        trust = ssl.create_default_context(cafile=authority)
    scheme = "wss" if chosen.tls else "ws"
    return Address(f"{scheme}://{host}:{chosen.port}/live", chosen.public_origins[0], trust)


def _signed_in(
    app: Application, people: list[str], door: Door, now: int
) -> dict[str, dict[str, str]]:
    """Return the cookie of each, as if they had come in at a device of their own."""
    name = cookie_name(app.site, door)
    result: dict[str, dict[str, str]] = {}
    with write(app.engine) as connection:
        for person in people:
            visit = ClientInfo(device=f"rehearsal-{door}-{person}", address="127.0.0.1")
            came = sessions.create_session(connection, app.settings, person, door, visit, now)
            result[person] = {name: came.token}
    return result


def _links(app: Application, now: int) -> Links:
    origin, auth = app.settings.public_origins[0], app.doors
    name = text(app.settings.language, "rehearsal.display")
    wall = pairing.make_display(auth, name, HALL, now)

    def link(person: str, purpose: Purpose) -> str:
        return f"{origin}/in/{links.issue(auth, person, purpose, OUR_OWN, now, reusable=True)}"

    return Links(
        tablets=link(CLERK, Purpose.REHEARSAL),
        display=link(wall.id, Purpose.WALL),
        desk=link(TECHNICIAN, Purpose.DESK),
    )
