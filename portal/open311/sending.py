"""Takes a report from an app. A `media_url` is kept as text and never fetched."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zlib import crc32

import msgspec

from hub.auth.limits import network
from hub.meeting.base import Refused
from office.centre.api_keys import keys
from office.feedback.identity import Contact
from office.feedback.receiving import Report
from office.feedback.rules import Channel, Point
from office.kit.forms.fields import phone_number
from office.kit.tables.cells import tidy
from office.kit.written import id_in
from office.maps.geojson import VIETNAM
from office.maps.reading import commune_at
from office.places.reading import commune_on, gazetteer
from portal.open311.reading import LONGEST, notice
from portal.open311.services import PATH, known_kind

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.places.rules import Commune
    from portal.kit.visit import Visit

LONGEST_LINE = 900


def send(visit: Visit) -> object:
    with visit.office.connect() as connection:
        limits = _limits(visit, connection)
        report = _report(visit, connection, limits[0][2] if limits else network(visit.address))
    case = visit.portal.intake.report(visit, report, visit.photos, limits)
    for form in ("", ".json", ".xml"):
        visit.portal.cache.forget(f"{PATH}/requests{form}")
    said = {"service_notice": notice(visit, case["code"]), "account_id": None}
    return [{"service_request_id": case["code"], **said}]


def _limits(visit: Visit, connection: Connection) -> list[tuple[str, int, str]]:
    """Without a key, the portal's own limits hold."""
    given = (visit.form.get("api_key"), visit.query.get("api_key"), visit.headers.get("x-api-key"))
    if not (secret := next(filter(None, given), "")):
        return []
    if not (key := keys.valid(connection, secret, keys.Purpose.OPEN311)):
        raise Refused("open311.bad_key")
    return [("open311", key["an_hour"], f"key {key['id']}")]


def _report(visit: Visit, connection: Connection, sender: str) -> Report:
    if not _line(visit, "service_code"):
        raise Refused("open311.service_missing")
    kind, said = known_kind(_line(visit, "service_code")), visit.form.get("description", "").strip()
    if len(said) > LONGEST:
        raise Refused("open311.too_long", most=LONGEST)
    at, address = _position(visit), _line(visit, "address_string")
    commune = _commune(visit, connection, at)
    if not (at or address or commune):
        raise Refused("open311.place_missing")
    return Report(
        key=_key(visit, sender),
        kind=kind,
        channel=Channel.OPEN311,
        commune=commune.id if commune else None,
        place=commune.title if commune else "",
        at=at,
        said=said,
        landmark="\n".join(filter(None, (address, _line(visit, "media_url")))),
        contact=_contact(visit),
        consents={"yes": True, "no": False}.get(_line(visit, "attribute[consent]")),
        language=visit.language,
    )


def _key(visit: Visit, sender: str) -> str:
    """The standard gives a request no id of its own, so the same words on one day are one case."""
    photos = [(len(it), crc32(it)) for it in visit.photos]
    said = msgspec.msgpack.encode((sender, visit.today, sorted(visit.form.items()), photos))
    return visit.portal.intake.seal.digest("open311", said).hex()[:48]


def _position(visit: Visit) -> Point | None:
    typed = _line(visit, "lat"), _line(visit, "long")
    if not any(typed):
        return None
    try:
        lat, lon = (float(it.replace(",", ".")) for it in typed)
    except ValueError:
        raise Refused("open311.bad_position") from None
    if VIETNAM.holds(lat, lon):  # swapped, and put right as in the import
        lat, lon = lon, lat
    if not (abs(lat) <= 90 and abs(lon) <= 180):
        raise Refused("open311.bad_position")
    return (lat, lon) if VIETNAM.holds(lon, lat) else None  # an app without a fix sends zeros


def _commune(visit: Visit, connection: Connection, at: Point | None) -> Commune | None:
    chosen = id_in(_line(visit, "attribute[commune]") or _line(visit, "address_id"))
    found = commune_on(connection, chosen, visit.today)
    found = found or commune_on(connection, at and commune_at(connection, at), visit.today)
    if found or not (address := _line(visit, "address_string")):
        return found
    places = gazetteer(connection)
    named = places.in_address(address, visit.today)
    return named and places.on(named, visit.today)


def _contact(visit: Visit) -> Contact:
    """A contact that can't be used does not cost the report."""
    name = f"{_line(visit, 'last_name')} {_line(visit, 'first_name')}".strip()[:200]
    email = _line(visit, "email")[:200]
    usable = email.count("@") == 1 and " " not in email
    return Contact(name=name, phone=phone_number(_line(visit, "phone")), email=email * usable)


def _line(visit: Visit, name: str) -> str:
    return tidy(visit.form.get(name, "")[:LONGEST_LINE])
