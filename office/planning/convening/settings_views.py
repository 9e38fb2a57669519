"""The council's settings for notices: its days, its reminders and its own template."""

import io
from collections.abc import Mapping
from typing import Any

import msgspec
from msgspec.structs import asdict
from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.rules.time_limits import BY_CODE, citation_of
from hub.web.download import safe_name
from hub.web.requests import PageRequest, Upload
from office.kit.changes import Change, change
from office.kit.download import download, make_file
from office.kit.files.content import save_file, send_file
from office.kit.rendering import render
from office.planning.convening.forms import CustomsForm
from office.planning.convening.paper import check_template, usual_template
from office.planning.convening.placeholders import NAMES
from office.planning.convening.queries import load_notice_settings
from office.planning.convening.tables import settings

PATH = "/office/convening"
TEMPLATE_LIMIT = 2 << 20  # it goes to every delegate


def index(
    request: PageRequest, form: CustomsForm | None = None, refusal: UserError | None = None
) -> Response:
    customs = load_notice_settings(request.db)
    form = form or CustomsForm(request.user.language, None, asdict(customs))
    values: dict[str, Any] = {
        "customs": customs,
        "form": form,
        "slots": NAMES,
        "saved": "saved" in request.query,
    }
    law = BY_CODE["session_documents"]
    values["law"] = {"days": law.days, "basis": citation_of(law, request.user.language)}
    return render(request, "convening/customs.html", refusal=refusal, **values)


def save(request: PageRequest) -> Response:
    with change(request.site.office, request.acting_user, request.now) as tx:
        form = CustomsForm(
            request.user.language, request.form, asdict(load_notice_settings(tx.connection))
        )
        if form.accepted():
            _save_settings(tx, form.data)
            return request.redirect(f"{PATH}?saved")
    return index(request, form)


def template(request: PageRequest) -> Response:
    """Download the template in use, so that it can be changed in Word."""
    customs = load_notice_settings(request.db)
    if customs.template:
        return send_file(request, customs.template, customs.template_name)
    result = make_file(usual_template, request.site.auth.settings.language)
    return download(request, result, "mau-giay-trieu-tap.docx")


def replace_template(request: PageRequest) -> Response:
    """Save an uploaded template, or go back to the built-in one."""
    try:
        usual = {"template": None, "template_name": "", "excerpt": ()}
        chosen = usual if "usual" in request.form else _store_template(request, request.upload)
    except UserError as error:
        return index(request, refusal=error)
    with change(request.site.office, request.acting_user, request.now) as tx:
        _save_settings(tx, chosen)
    return request.redirect(f"{PATH}?saved")


def _store_template(request: PageRequest, upload: Upload | None) -> Mapping[str, object]:
    """Check and store an uploaded template, and return the settings that refer to it."""
    if upload is None or not upload.content:
        raise UserError("convening.template_missing")
    if len(upload.content) > TEMPLATE_LIMIT:
        raise UserError("convening.template_large", limit=TEMPLATE_LIMIT >> 20)
    verdict = msgspec.json.decode(make_file(check_template, upload.content, request.user.language))
    if "reason" in verdict:
        raise UserError(verdict["reason"], **verdict["values"])
    digest = save_file(
        request.site.office, request.site.auth.settings, io.BytesIO(upload.content), request.now
    )
    name = safe_name(upload.name.removesuffix(".docx") + ".docx")
    return {"template": digest, "template_name": name, "excerpt": verdict["excerpt"]}


def _save_settings(tx: Change, values: Mapping[str, object]) -> None:
    """Change these settings and keep the others."""
    row = msgspec.to_builtins(
        {**asdict(load_notice_settings(tx.connection)), **values, "days_unchosen": None}
    )
    tx.update_or_insert(settings, {}, **row)
