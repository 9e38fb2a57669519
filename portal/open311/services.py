"""Discovery, and the kinds of report as services."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.feedback.receiving import KINDS
from office.places.reading import gazetteer
from portal.open311.formats import TYPES

if TYPE_CHECKING:
    from portal.kit.visit import Visit

PATH = "/open311/v2"
CHANGESET = "2026-12-26T00:00:00Z"  # change it with what discovery says


def discovery(visit: Visit) -> object:
    endpoint = {
        "specification": "http://wiki.open311.org/GeoReport_v2",
        "url": f"{visit.settings.portal_url}{PATH}",
        "changeset": CHANGESET,
        "type": "production",
        "formats": list(TYPES.values()),
    }
    return {
        "changeset": CHANGESET,
        "contact": visit.t("open311.contact", url=visit.settings.portal_url),
        "key_service": visit.t("open311.key_service"),
        "endpoints": [endpoint],
    }


def services(visit: Visit) -> object:
    return [
        {
            "service_code": kind,
            "service_name": visit.t(f"feedback.kind_{kind}"),
            "description": visit.t(f"open311.about_{kind}"),
            "metadata": True,
            "type": "realtime",
            "keywords": visit.t(f"feedback.kind_{kind}").lower(),
            "group": visit.t("kit.name"),
        }
        for kind in KINDS
    ]


def definition(visit: Visit) -> object:
    """No attribute is required, so an app that ignores them works."""
    kind = known_kind(visit.path["code"])
    with visit.office.connect() as connection:
        places = gazetteer(connection).by_id.values()
    lists = {
        "emergency": {},
        "commune": {str(it.id): it.title for it in places if it.exists(visit.today)},
        "consent": {it: visit.t(f"open311.consent_{it}") for it in ("yes", "no")},
    }
    attributes = [
        {
            "variable": bool(values),
            "code": code,
            "datatype": "singlevaluelist" if values else "text",
            "required": False,
            "datatype_description": None,
            "order": order,
            "description": visit.t(f"open311.attribute_{code}"),
            "values": [{"key": key, "name": name} for key, name in values.items()],
        }
        for order, (code, values) in enumerate(lists.items(), 1)
        if values or code == "emergency"
    ]
    return {"service_code": kind, "attributes": attributes}


def known_kind(code: str) -> str:
    if code not in KINDS:
        raise Refused("open311.no_service", code=code[:40])
    return code
