"""The form: one cached page with all steps for the script, and a plain one with its own key."""

from __future__ import annotations

import json
import secrets
from typing import TYPE_CHECKING

from starlette.responses import JSONResponse

from hub.catalogue import catalogue
from office.feedback import switches
from office.feedback.receiving import KINDS, LONGEST_WORDS
from office.kit.written import id_in
from office.maps.reading import commune_at, has_map, villages_of
from office.places.reading import commune_names
from portal.following.rules import point_in
from portal.kit.rendering import show, status_of
from portal.kit.work import KEY

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.base import Refused
    from portal.kit.visit import Visit

SCRIPTS = ("importing", "view", "photo", "pictures", "place", "outbox", "sent", "report")
SPOKEN = (  # by the scripts
    *("no_picture", "covered", "uncovered", "small", "photo_label", "shrinking", "near_facts"),
    "near_rounded",
    *("list_question", "list_about", "locating", "here", "accuracy", "on_map", "map_how", "no_map"),
    *("need_place", "need_kind", "bad_telephone", "load", "sending", "not_sent", "written_at"),
    *("kept", "not_kept", "discard_sure", "full", "map_coming", "no_position"),
    *("no_photo", "map_touch"),
)
FIELD_OF = {
    "phone.need_place": "landmark",
    "phone.need_kind": "kind",
    "phone.too_long": "said",
    "phone.bad_telephone": "telephone",
}
_FIELDS = {"kinds": KINDS, "longest": LONGEST_WORDS}


def start(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        values = {
            "switches": switches.read(connection),
            "names": commune_names(connection),
            "mapped": has_map(connection),
        }
    words = {it: catalogue(visit.language)[f"phone.{it}"] for it in SPOKEN}
    values |= {"scripts": SCRIPTS, "words": json.dumps(words, ensure_ascii=False)}
    return show(visit, "phone/start.html", 200, **values, **_FIELDS)


def plain(visit: Visit, refusal: Refused | None = None) -> Response:
    """It asks for the commune first, so that it can list the villages."""
    asked, key = visit.form or visit.query, visit.form.get("key", "")
    with visit.office.connect() as connection:
        if not (refusal or switches.takes_reports(connection)):
            return visit.go("/feedback")
        names = commune_names(connection)
        commune = next(iter(names)) if len(names) == 1 else id_in(asked.get("commune", ""))
        listed = villages_of(connection, commune)
    values: dict[str, object] = {"names": names, "commune": commune, "villages": listed}
    values["choosing"] = len(names) > 1 and "commune" not in asked and not refusal
    values["key"] = key if KEY.fullmatch(key) else secrets.token_hex(16)
    values["errors"] = _beside_its_field(visit, refusal)
    status = status_of(refusal) if refusal else 200
    return show(visit, "phone/plain.html", status, refusal=refusal, **values, **_FIELDS)


def commune_here(visit: Visit) -> Response:
    at = point_in(visit.query)
    with visit.office.connect() as connection:
        return JSONResponse({"commune": at and commune_at(connection, at)})


def villages(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        return JSONResponse(villages_of(connection, id_in(visit.path["commune"])))


def _beside_its_field(visit: Visit, refusal: Refused | None) -> dict[str, str]:
    if refusal is None or refusal.reason not in FIELD_OF:
        return {}
    return {FIELD_OF[refusal.reason]: visit.t(refusal.reason, count=LONGEST_WORDS)}
