"""The editor's page, and the requests that its script makes."""

from functools import partial

from sqlalchemy import Connection
from starlette.responses import JSONResponse, Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.forms import ChoiceField, Form, Invalid, LongTextField, TextField
from office.kit.forms.views import render_form, save_form
from office.kit.processes import apart
from office.kit.shortcuts import or_404
from office.kit.word_text.gaps import gaps_in
from office.public.news import markup, operations
from office.public.news.photos import Resized, read_photos, resize, save_photo
from office.public.news.public import CATEGORIES, NEWS, PAGES
from office.public.news.queries import PATH, get_draft
from office.public.news.tables import ArticleText

LONGEST_SOURCE = 2_000_000  # Word's HTML is mostly styles
LONGEST_BODY = 200_000


class BodyField(LongTextField):
    longest = LONGEST_SOURCE

    def tidy(self, raw_value: str) -> str:
        return raw_value.strip()

    def parse(self, raw_value: str) -> str:
        html = markup.clean(raw_value)
        if len(html) > LONGEST_BODY:
            raise Invalid(self, "news.too_long")
        return html


class PageForm(Form):
    title = TextField("news.field_title", required=True, width=6)
    summary = TextField("news.field_summary", width=6, longest=400)
    body = BodyField("news.field_body", required=True)


class ArticleForm(Form):
    title = TextField("news.field_title", required=True, width=4)
    category = ChoiceField(
        "news.field_category",
        {name: f"news.category_{name}" for name in CATEGORIES},
        default="other",
        width=2,
    )
    summary = TextField("news.field_summary", width=6, longest=400)
    body = BodyField("news.field_body", required=True)


FORMS = {NEWS: ArticleForm, PAGES: PageForm}


def new(request: PageRequest) -> Response:
    kind = PAGES if request.query.get("kind") == PAGES else NEWS
    build = partial(FORMS[kind], request.user.language, request.form or None)

    def save(tx: Change, form: Form) -> int:
        return operations.create(
            tx.connection, kind, tx.now, ArticleText(**form.data), editor=tx.by.actor
        )

    if id := save_form(request, lambda _: build(), save):
        return request.redirect(f"{PATH}/{id}")
    action = f"{PATH}/new?kind={kind}"
    return render_form(request, build(), "news/edit.html", action=action, kind=kind, draft=None)


def edit(request: PageRequest) -> Response:
    id = parse_id(request.path["id"])

    def build(connection: Connection) -> Form:
        draft = get_draft(connection, id)
        return FORMS[draft.kind](request.user.language, request.form or None, draft.as_dict())

    def save(tx: Change, form: Form) -> int:
        operations.edit(tx, get_draft(tx.connection, id), ArticleText(**form.data))
        return id

    if save_form(request, build, save):
        return request.redirect(f"{PATH}/{id}")
    form, draft = build(request.db), get_draft(request.db, id)
    action = f"{PATH}/{id}/edit"
    return render_form(request, form, "news/edit.html", action=action, kind=draft.kind, draft=draft)


def paste(request: PageRequest) -> Response:
    """Return pasted HTML cleaned for the editor, with a message about what was left out."""
    source = request.form.get("html", "")
    if len(source) > LONGEST_SOURCE:
        return refuse_as_json(request, UserError("news.too_long"))
    html, messages = markup.clean(source), []
    if dropped := markup.foreign_pictures(source):
        messages.append(text(request.user.language, "news.pictures_dropped", count=dropped))
    if places := "; ".join(gap for line in markup.lines(html) for gap in gaps_in(line)):
        messages.append(text(request.user.language, "news.gaps", places=places))
    return JSONResponse({"result": html, "message": " ".join(messages)})


def add_photo(request: PageRequest) -> Response:
    try:
        resized = apart(Resized, resize, request.upload.content if request.upload else b"")
        file = save_photo(request.site.office, request.site.auth.settings, resized, request.now)
    except UserError as error:
        return refuse_as_json(request, error)
    return JSONResponse({"result": f"{markup.PHOTOS}/{file}.jpg", "message": ""})


def photo(request: PageRequest) -> Response:
    """Send an uploaded photo. No other stored file is served here."""
    file = request.path["file"].replace("\0", "")
    or_404(read_photos(request.db, {file: ""}).get(file))
    return send_file(request, file, "photo.jpg", inline=True)


def refuse_as_json(request: PageRequest, error: UserError) -> Response:
    """Return an error in the form that the editor's script shows."""
    message = text(request.user.language, error.reason, **error.values)
    return JSONResponse({"result": None, "message": message}, 400)
