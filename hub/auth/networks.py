"""What may be done from which network: a delegate's sign-in, and administration."""

from sqlalchemy import select

from db.accounts import device
from db.sessions import session
from hub.addresses import in_networks
from hub.auth import devices
from hub.auth.limits import address_key
from hub.auth.service import DAY, AuthService, ClientInfo, Door
from hub.errors import UserError
from hub.settings import Settings

PRIVATE_NETWORKS = (
    "10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 169.254.0.0/16, 127.0.0.0/8, "
    "fc00::/7, fe80::/10, ::1"
)
ADDRESS_KEPT = 90 * DAY  # a display stays paired for longer than its address stays the hall's


def may_administer(settings: Settings, address: str) -> bool:
    """Return whether the administrator's role counts at this address."""
    return not settings.admin_networks or in_networks(address, settings.admin_networks)


def needs_enrolment(auth: AuthService, address: str, now: int) -> bool:
    """Return whether a delegate at this address needs an enrolled device."""
    settings = auth.settings
    return (
        settings.has_security_level
        and not in_networks(address, settings.council_networks or PRIVATE_NETWORKS)
        and not _is_hall(auth, address, now)
    )


def check_device(auth: AuthService, person: str, client: ClientInfo, now: int) -> None:
    """Raise UserError for a device outside that is neither a desk nor bound to the person."""
    if not needs_enrolment(auth, client.address, now):
        return
    enrolled = device.c.desk | (device.c.bound_to == person)
    with auth.engine.connect() as connection:
        if connection.scalar(select(device.c.id).where(device.c.id == client.device, enrolled)):
            return
    if not auth.addresses.take(address_key(client.address), now):
        raise UserError("doors.too_many")
    devices.record_seen(auth, client, now)  # so that the Office finds its mark
    error = UserError("doors.not_enrolled", mark=devices.short_id(client.device))
    raise devices.record_refusal(auth, person, client, error, now)


def _is_hall(auth: AuthService, address: str, now: int) -> bool:
    """Return whether a display or a meeting's desk signed in from this address.

    A hall that reaches its hub over the Internet must vote even if its address has changed.
    """
    at_desk = (session.c.door == Door.DESK) & session.c.device.in_(
        select(device.c.id).where(device.c.desk)
    )
    query = select(session.c.address).where(
        (session.c.door == Door.WALL) | at_desk | session.c.desk_of.is_not(None),
        session.c.ended_at.is_(None),
        session.c.expires_at > now,
        session.c.seen_at > now - ADDRESS_KEPT,
    )
    with auth.engine.connect() as connection:
        halls = set(map(address_key, connection.scalars(query)))
    return bool(address) and address_key(address) in halls
