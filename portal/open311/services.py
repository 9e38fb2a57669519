"""Discovery, and the kinds of report as services."""

from hub.errors import UserError
from office.casework.feedback.intake import KINDS
from office.council.places.queries import gazetteer
from portal.kit.requests import PortalRequest
from portal.open311.formats import TYPES

PATH = "/open311/v2"
CHANGESET = "2026-12-26T00:00:00Z"  # change it with what discovery says


def discovery(request: PortalRequest) -> object:
    endpoint = {
        "specification": "http://wiki.open311.org/GeoReport_v2",
        "url": f"{request.settings.portal_url}{PATH}",
        "changeset": CHANGESET,
        "type": "production",
        "formats": list(TYPES.values()),
    }
    return {
        "changeset": CHANGESET,
        "contact": request.t("open311.contact", url=request.settings.portal_url),
        "key_service": request.t("open311.key_service"),
        "endpoints": [endpoint],
    }


def services(request: PortalRequest) -> object:
    return [
        {
            "service_code": kind,
            "service_name": request.t(f"feedback.kind_{kind}"),
            "description": request.t(f"open311.about_{kind}"),
            "metadata": True,
            "type": "realtime",
            "keywords": request.t(f"feedback.kind_{kind}").lower(),
            "group": request.t("kit.name"),
        }
        for kind in KINDS
    ]


def definition(request: PortalRequest) -> object:
    """Return a service's attributes. None is required, so an app that ignores them works."""
    kind = require_kind(request.path["code"])
    places = gazetteer(request.db).by_id.values()
    lists = {
        "emergency": {},
        "commune": {
            str(commune.id): commune.title for commune in places if commune.exists(request.today)
        },
        "consent": {value: request.t(f"open311.consent_{value}") for value in ("yes", "no")},
    }
    attributes = [
        {
            "variable": bool(values),
            "code": code,
            "datatype": "singlevaluelist" if values else "text",
            "required": False,
            "datatype_description": None,
            "order": order,
            "description": request.t(f"open311.attribute_{code}"),
            "values": [{"key": key, "name": name} for key, name in values.items()],
        }
        for order, (code, values) in enumerate(lists.items(), 1)
        if values or code == "emergency"
    ]
    return {"service_code": kind, "attributes": attributes}


def require_kind(code: str) -> str:
    if code not in KINDS:
        raise UserError("open311.no_service", code=code[:40])
    return code
