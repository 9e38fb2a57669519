"""The pages on which the office gives the portal its council's look."""

import io
from functools import partial

from msgspec import structs
from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.council.profile import LOOK_PAGE, current_profile
from office.kit.council.store import save
from office.kit.files.content import save_file, send_file
from office.kit.forms import Form
from office.kit.forms.views import render_form, save_form
from office.kit.processes import apart
from office.public.publishing.look.forms import PortalForm
from office.public.publishing.look.public import Look, look_of

EMBLEM = f"{LOOK_PAGE}/emblem"
EMBLEM_SIDE = 96  # pixels: twice what the header shows


def look_page(request: PageRequest) -> Response:
    try:
        chosen = _chosen_emblem(request)
    except UserError as error:
        return _render_page(request, refusal=error)
    if save_form(request, partial(_form, request), partial(_save_form, **chosen)):
        return request.redirect(f"{LOOK_PAGE}?saved")
    return _render_page(request, again=bool(chosen.get("emblem")))


def _render_page(request: PageRequest, **values: object) -> Response:
    form, values["look"] = _form(request, request.db), look_of(request.db)
    outcome = "look.saved" if "saved" in request.query else "look.public"
    portal = request.site.auth.settings.portal_url
    return render_form(request, form, "look/page.html", outcome=outcome, portal=portal, **values)


def _stored(look: Look) -> dict[str, object]:
    return structs.asdict(look) | {"size": "commune" if look.small else "province"}


def _form(request: PageRequest, connection: Connection) -> Form:
    """Build the form, without the fields that the profile fixes."""
    form = PortalForm(request.user.language, request.form or None, _stored(look_of(connection)))
    if current_profile().level:
        del form["name"], form["size"]
    return form


def _save_form(tx: Change, form: Form, /, **more: object) -> int:
    """Store the form's values and the columns in `more`. The size is stored as the flag `small`."""
    values = dict(form.data) | more
    if size := values.pop("size", ""):
        values["small"] = size == "commune"
    return save(tx, **values)


def emblem(request: PageRequest) -> Response:
    """Send the stored emblem, or redirect to the page if there is none."""
    digest = look_of(request.db).emblem
    return (
        send_file(request, digest, "emblem.png", inline=True)
        if digest
        else request.redirect(LOOK_PAGE)
    )


def _chosen_emblem(request: PageRequest) -> dict[str, str | None]:
    """Store an uploaded emblem, and return the column value to save; nothing for no change.

    A file field that was left alone sends a file without a name.
    """
    if not (request.upload and request.upload.name):
        return {"emblem": None} if "remove" in request.form else {}
    png = io.BytesIO(apart(bytes, _shrunk, request.upload.content))
    return {"emblem": save_file(request.site.office, request.site.auth.settings, png, request.now)}


def _shrunk(content: bytes) -> bytes:
    """Return an uploaded picture as a small PNG, or raise UserError if it is no picture."""
    from office.text.official.pictures import icon

    if png := icon(content, EMBLEM_SIDE):
        return png
    raise UserError("look.no_picture")
