"""Takes a report from an app. A `media_url` is kept as text and never fetched."""

from zlib import crc32

import msgspec

from hub.auth.limits import address_key
from hub.errors import UserError
from hub.web.typed_text import within
from office.casework.feedback.identity import Contact
from office.casework.feedback.intake import Report
from office.casework.feedback.rules import Channel
from office.council.maps.geojson import VIETNAM
from office.council.maps.queries import commune_at
from office.council.maps.shapes import Point
from office.council.places.queries import commune_on, gazetteer
from office.council.places.rules import Commune
from office.kit.formats import parse_id
from office.kit.forms.fields import normalize_email, normalize_phone
from office.kit.tabular.cells import tidy
from office.oversight.centre.api_keys import keys
from portal.kit.requests import PortalRequest
from portal.open311.serializers import LONGEST, notice
from portal.open311.services import PATH, require_kind

LONGEST_LINE = 900


def send(request: PortalRequest) -> object:
    limits = _limits(request)
    report = _report(request, limits[0][2] if limits else address_key(request.address))
    case = request.portal.intake.report(request, report, request.photos, limits)
    for form in ("", ".json", ".xml"):
        request.portal.cache.forget(f"{PATH}/requests{form}")
    follow = notice(request, case.code, request.settings.portal_url)
    fields = {"service_notice": follow, "account_id": None}
    return [{"service_request_id": case.code, **fields}]


def _limits(request: PortalRequest) -> list[tuple[str, int, str]]:
    """Return the rate limit of the request's API key, as its name, hourly count and client.

    Without a key the list is empty, and the portal's usual limits apply. Refuse an invalid key.
    """
    given = (
        request.form.get("api_key"),
        request.query.get("api_key"),
        request.headers.get("x-api-key"),
    )
    if not (secret := next(filter(None, given), "")):
        return []
    if not (key := keys.find_valid(request.db, secret, keys.Purpose.OPEN311)):
        raise UserError("open311.bad_key")
    return [("open311", key.an_hour, f"key {key.id}")]


def _report(request: PortalRequest, sender: str) -> Report:
    """Read and check the form. `sender` identifies the API key or the client's address."""
    if not _line(request, "service_code"):
        raise UserError("open311.service_missing")
    kind = require_kind(_line(request, "service_code"))
    text = request.form.get("description", "").strip()
    if len(text) > LONGEST:
        raise UserError("open311.too_long", most=LONGEST)
    at, address = _position(request), _line(request, "address_string")
    commune = _commune(request, at)
    if not (at or address or commune):
        raise UserError("open311.place_missing")
    consent = _line(request, "attribute[consent]").casefold()
    return Report(
        key=_key(request, sender),
        kind=kind,
        channel=Channel.OPEN311,
        commune=commune.id if commune else None,
        place=commune.title if commune else "",
        at=at,
        said=text,
        landmark="\n".join(filter(None, (address, _line(request, "media_url")))),
        contact=_contact(request),
        consents=consent == "yes" if consent else None,
        language=request.language,
    )


def _key(request: PortalRequest, sender: str) -> str:
    """Return a key for the report that is derived from its sender, day and content.

    The standard gives a request no id of its own, so the same words on one day are one case.
    """
    photos = [(len(photo), crc32(photo)) for photo in request.photos]
    content = msgspec.msgpack.encode((sender, request.today, sorted(request.form.items()), photos))
    return request.portal.intake.seal.digest("open311", content).hex()[:48]


def _position(request: PortalRequest) -> Point | None:
    """Return the reported position, or None if it is missing or outside Vietnam."""
    typed = _line(request, "lat"), _line(request, "long")
    if not any(typed):
        return None
    try:
        lat, lon = (float(value.replace(",", ".")) for value in typed)
    except ValueError:
        raise UserError("open311.bad_position") from None
    if VIETNAM.holds(lat, lon):  # swapped, and put right as in the import
        lat, lon = lon, lat
    if not (abs(lat) <= 90 and abs(lon) <= 180):
        raise UserError("open311.bad_position")
    return (lat, lon) if VIETNAM.holds(lon, lat) else None  # an app without a fix sends zeros


def _commune(request: PortalRequest, at: Point | None) -> Commune | None:
    """Return the commune that was chosen, or else that of the position or the address."""
    chosen = parse_id(_line(request, "attribute[commune]") or _line(request, "address_id"))
    commune = commune_on(request.db, chosen, request.today)
    commune = commune or commune_on(request.db, at and commune_at(request.db, at), request.today)
    if commune or not (address := _line(request, "address_string")):
        return commune
    places = gazetteer(request.db)
    named = places.in_address(address, request.today)
    return named and places.on(named, request.today)


def _contact(request: PortalRequest) -> Contact:
    """Return the sender's contact. A phone or e-mail that can't be used is dropped, not refused."""
    name = f"{_line(request, 'last_name')} {_line(request, 'first_name')}".strip()
    email = normalize_email(_line(request, "email"))
    return Contact(name=name, phone=normalize_phone(_line(request, "phone")), email=email)


def _line(request: PortalRequest, name: str) -> str:
    """Return a form field as one tidied line. Refuse one that exceeds `LONGEST_LINE`."""
    return within(tidy(request.form.get(name, "")), LONGEST_LINE)
