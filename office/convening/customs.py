"""The council's settings for notices: its days, its reminders and its own template."""

import io
from collections.abc import Mapping

import msgspec
from msgspec.structs import asdict
from sqlalchemy import select
from starlette.responses import Response

from hub.meeting.base import Refused
from hub.web.asking import Ask, Upload
from hub.web.download import safe_name
from office.convening.forms import CustomsForm
from office.convening.paper import usual_template, verdict_on
from office.convening.placeholders import NAMES
from office.convening.records import customs_of
from office.convening.tables import settings
from office.kit.changes import Change, change
from office.kit.download import download, make_file
from office.kit.files.content import save_file, send_file
from office.kit.rendering import show

PATH = "/office/convening"
TEMPLATE_LIMIT = 2 << 20  # it goes to every delegate


def front(ask: Ask, form: CustomsForm | None = None, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        customs = customs_of(connection)
    form = form or CustomsForm(ask.here.language, None, asdict(customs))
    values = {"customs": customs, "form": form, "slots": NAMES, "saved": "saved" in ask.query}
    status = 400 if refusal or form.errors else 200
    return show(ask, "convening/customs.html", status, refusal=refusal, **values)


def save(ask: Ask) -> Response:
    with change(ask.site.office, ask.by, ask.now) as c:
        form = CustomsForm(ask.here.language, ask.form, asdict(customs_of(c.connection)))
        if form.accepted():
            _keep(c, form.data)
            return ask.go(f"{PATH}?saved")
    return front(ask, form)


def template(ask: Ask) -> Response:
    """Hand out the template in use, to be changed in Word."""
    with ask.site.office.connect() as connection:
        customs = customs_of(connection)
    if customs.template:
        return send_file(ask, customs.template, customs.template_name)
    made = make_file(usual_template, ask.site.doors.settings.language)
    return download(ask, made, "mau-giay-trieu-tap.docx")


def replace_template(ask: Ask) -> Response:
    """Take the council's template, or go back to the built-in one."""
    try:
        usual = {"template": None, "template_name": "", "excerpt": ()}
        chosen = usual if "usual" in ask.form else _taken(ask, ask.upload)
    except Refused as refusal:
        return front(ask, refusal=refusal)
    with change(ask.site.office, ask.by, ask.now) as c:
        _keep(c, chosen)
    return ask.go(f"{PATH}?saved")


def _taken(ask: Ask, upload: Upload | None) -> Mapping[str, object]:
    if upload is None or not upload.content:
        raise Refused("convening.template_missing")
    if len(upload.content) > TEMPLATE_LIMIT:
        raise Refused("convening.template_large", limit=TEMPLATE_LIMIT >> 20)
    verdict = msgspec.json.decode(make_file(verdict_on, upload.content, ask.here.language))
    if "reason" in verdict:
        raise Refused(verdict["reason"], **verdict["values"])
    digest = save_file(
        ask.site.office, ask.site.doors.settings, io.BytesIO(upload.content), ask.now
    )
    name = safe_name(upload.name.removesuffix(".docx") + ".docx")
    return {"template": digest, "template_name": name, "excerpt": verdict["excerpt"]}


def _keep(c: Change, values: Mapping[str, object]) -> None:
    row = msgspec.to_builtins({**asdict(customs_of(c.connection)), **values})
    if id := c.connection.scalar(select(settings.c.id)):
        c.update(settings, id, **row)
    else:
        c.insert(settings, **row)
