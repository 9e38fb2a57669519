"""The form for reporting a problem on site, in two versions.

With JavaScript, it is one cached page with all steps. Without, it is a plain form that is not
cached, because it holds the secret key of the new report.
"""

import json
import secrets

from starlette.responses import JSONResponse, Response

from hub.catalogue import catalogue
from hub.errors import UserError
from office.casework.feedback import switches
from office.casework.feedback.intake import KINDS, LONGEST_WORDS
from office.council.maps.queries import commune_at, has_map, villages_of
from office.council.places.queries import commune_names
from office.kit.formats import parse_id
from office.public.citizen_inbox.queries import takes_submissions
from portal.following.rules import point_in
from portal.kit.proof_of_work import KEY
from portal.kit.rendering import render, status_of
from portal.kit.requests import PortalRequest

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


def start(request: PortalRequest) -> Response:
    values = {
        "switches": switches.read(request.db),
        "names": commune_names(request.db),
        "takes_documents": takes_submissions(request.db),
        "mapped": has_map(request.db),
    }
    words = {value: catalogue(request.language)[f"phone.{value}"] for value in SPOKEN}
    values |= {"scripts": SCRIPTS, "words": json.dumps(words, ensure_ascii=False)}
    return render(request, "phone/start.html", 200, **values, **_FIELDS)


def form_without_script(request: PortalRequest, error: UserError | None = None) -> Response:
    """Show the plain form. It asks for the commune first, so that it can list the villages."""
    asked, key = request.form or request.query, request.form.get("key", "")
    if not (error or switches.takes_reports(request.db)):
        return request.redirect("/feedback")
    names = commune_names(request.db)
    commune = next(iter(names)) if len(names) == 1 else parse_id(asked.get("commune", ""))
    values: dict[str, object] = {
        "names": names,
        "commune": commune,
        "villages": villages_of(request.db, commune),
        "takes_documents": takes_submissions(request.db),
    }
    values["choosing"] = len(names) > 1 and "commune" not in asked and not error
    values["key"] = key if KEY.fullmatch(key) else secrets.token_hex(16)
    values["errors"] = _beside_its_field(request, error)
    status = status_of(error) if error else 200
    return render(request, "phone/plain.html", status, refusal=error, **values, **_FIELDS)


def commune_here(request: PortalRequest) -> Response:
    at = point_in(request.query)
    return JSONResponse({"commune": at and commune_at(request.db, at)})


def villages(request: PortalRequest) -> Response:
    return JSONResponse(villages_of(request.db, parse_id(request.path["commune"])))


def _beside_its_field(request: PortalRequest, error: UserError | None) -> dict[str, str]:
    """Return an error's message under the name of the field that it is about."""
    if error is None or error.reason not in FIELD_OF:
        return {}
    return {FIELD_OF[error.reason]: request.t(error.reason, count=LONGEST_WORDS)}
