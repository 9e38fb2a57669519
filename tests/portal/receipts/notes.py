"""A small track with a form of its own, on which the parts that all forms share are tested."""

from functools import partial

from starlette.responses import HTMLResponse

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.rendering import error_message
from office.public.submissions.tracks import Status, Step, Track
from portal.application import pages
from portal.council.errors import render_error_page
from portal.kit import forms
from portal.kit.app import PortalApp
from portal.kit.page import Page
from portal.kit.rendering import status_of, templates
from portal.kit.staticfiles import static_url
from portal.receipts.rendering import receipt
from tests.portal.sending import send_form

FORM = """
{% import "kit/form.html" as form with context %}
{% from "kit/parts.html" import size_link, told with context %}
<!doctype html><html lang="vi"><meta charset="utf-8"><title>Note</title>
<meta name="viewport" content="width=device-width,initial-scale=1">
<link rel="stylesheet" href="{{ file("council/portal.css") }}">{{ form.head() }}
<main class="in"><h1>Note</h1><p>{{ size_link("/") }}</p>{{ told(refusal) }}
<form class="form" method="post" action="note" enctype="multipart/form-data">
{{ form.guard(key) }}{{ form.text("Text") }}{{ form.contact() }}{{ form.files() }}
<button class="key">Send</button></form></main></html>
"""


def status(connection, settings, row, language, now):
    received = Step(localtime(row.at).date(), text(language, "lookup.letter_received"))
    return Status("Đã trả lời" if row.closed_at else "Đã nhận", [received], "Xin chờ.")


def erase(tx, settings, submission):
    return ["lookup.letter_private"]


NOTE = Track(name="note", words="submissions.report", status=status, erase=erase, kept_days=30)
SECRET_NOTE = Track(
    name="secret_note", words="submissions.report", status=status, erase=erase, confidential=True
)


def show(request, error=None):
    html = (
        templates()
        .from_string(FORM)
        .render(
            visit=request,
            t=request.t,
            file=static_url,
            figure=str,
            reason=partial(error_message, request.language),
            refusal=error,
            key=forms.form_key(request),
        )
    )
    return HTMLResponse(html, status_of(error) if error else 200)


def send(request):
    def record(tx, submission):
        if request.form.get("closed"):
            raise UserError("kit.not_taking")

    track, series = request.form.get("track", NOTE.name), bool(request.form.get("series"))
    try:
        content, files = forms.read_content(request), forms.read_files(request)
        made = request.portal.intake.submit(request, track, content, record, files, series=series)
    except UserError as error:
        return show(request, error)
    return receipt(request, made)


def serve_notes(public, **settings):
    public.app.close()
    public.rebuilt(**settings)
    routes = [*pages(), Page("/note", show, send, photos=True)]
    public.app = PortalApp(public.portal, routes, render_error_page)


def send_note(guest, files=None, **fields):
    guest.open("/note")
    return send_form(guest, "note", files, **{"text": "Đường hỏng"} | fields)
