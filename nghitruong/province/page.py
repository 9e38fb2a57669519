"""The technician's page. It shows how the councils are, and nothing that they hold."""

from __future__ import annotations

import shutil
from collections import Counter
from functools import cache, partial, wraps
from hmac import compare_digest
from typing import TYPE_CHECKING

import msgspec
from jinja2 import ChoiceLoader, PackageLoader
from starlette.applications import Starlette
from starlette.datastructures import UploadFile
from starlette.middleware import Middleware
from starlette.responses import HTMLResponse, RedirectResponse, Response
from starlette.routing import Mount, Route

from hub.auth.keys import token_digest
from hub.catalogue import LANGUAGES, text
from hub.meeting.base import UserError
from hub.record.question_tables import as_csv
from hub.settings import Settings
from hub.web.rendering import create_environment, format_timestamp, static_url
from hub.web.routes import BaseStaticFiles
from hub.web.security import BodyLimitMiddleware, SecurityHeadersMiddleware, TrustedOriginMiddleware
from nghitruong.province import actions, moving, releases
from nghitruong.province.commands import log_file
from nghitruong.province.settings import PAGE_HOST
from nghitruong.province.sign_in import SESSION_SECONDS
from nghitruong.province.status import province_status

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from jinja2 import Environment
    from starlette.requests import Request

    from nghitruong.province.province import Province
    from nghitruong.province.sign_in import SignIn

    Handler = Callable[["TechnicianPage", Request], Awaitable[Response]]

LANGUAGE_COOKIE = "nt-language"


@cache
def templates() -> Environment:
    loaders = [PackageLoader("nghitruong.province"), PackageLoader("hub.web")]
    return create_environment(ChoiceLoader(loaders))


def render(template: str, language: str, status: int = 200, /, **values: object) -> Response:
    page = templates().get_template(f"province/{template}")
    shared = {"t": partial(text, language), "file": static_url, "moment": format_timestamp}
    return HTMLResponse(page.render(values, language=language, **shared), status)


def signed_in(handler: Handler) -> Handler:
    @wraps(handler)
    async def guarded(page: TechnicianPage, request: Request) -> Response:
        if not page.sign_in.sessions.is_valid(page.session(request)):
            return page.message(request, "province.sign_in_first", 403)
        if request.method == "POST":
            sent = str((await request.form(max_files=1)).get("token", ""))
            if not compare_digest(sent.encode(), page.form_token(request).encode()):
                return page.message(request, "province.sign_in_first", 403)
        try:
            return await handler(page, request)
        finally:
            await request.close()

    return guarded


class TechnicianPage:
    def __init__(self, province: Province, sign_in: SignIn) -> None:
        self.province = province
        self.sign_in = sign_in
        self._secure = province.settings.scheme == "https"
        self._cookie = "__Host-nt-province" if self._secure else "nt-province"

    def application(self) -> Starlette:
        origin = self.province.settings.origin(PAGE_HOST)
        settings = Settings(origins=(origin,), language=self.province.settings.language)
        return Starlette(
            routes=[
                Route("/", self.overview),
                Route("/act", self.act, methods=["POST"]),
                Route("/progress", self.progress),
                Route("/links.csv", self.links),
                Route("/out", self.leave, methods=["POST"]),
                Route("/in/{link}", self.enter, methods=["GET", "POST"]),
                Mount("/static/doors", BaseStaticFiles()),
            ],
            middleware=[
                Middleware(SecurityHeadersMiddleware, settings=settings),
                Middleware(TrustedOriginMiddleware, settings=settings),
                Middleware(BodyLimitMiddleware, settings=settings, uploads=["/act"]),
            ],
        )

    def session(self, request: Request) -> str:
        return request.cookies.get(self._cookie, "")

    def form_token(self, request: Request) -> str:
        return token_digest(f"form {self.session(request)}").hex()

    def language(self, request: Request) -> str:
        chosen = request.query_params.get("language", request.cookies.get(LANGUAGE_COOKIE))
        return chosen if chosen in LANGUAGES else self.province.settings.language

    def message(self, request: Request, key: str, status: int) -> Response:
        return render("sign_in.html", self.language(request), status, message=key)

    async def enter(self, request: Request) -> Response:
        """Opening a link changes nothing, so a chat app's preview does not use it up."""
        link = request.path_params["link"]
        if not self.sign_in.links.is_valid(link):
            return self.message(request, "province.link_ended", 403)
        if request.method != "POST":
            return self.message(request, "", 200)
        self.sign_in.links.end(link)
        response = RedirectResponse("/", 303)
        response.set_cookie(
            self._cookie,
            self.sign_in.sessions.issue(),
            max_age=SESSION_SECONDS,
            secure=self._secure,
            httponly=True,
            samesite="strict",
        )
        return response

    @signed_in
    async def leave(self, request: Request) -> Response:
        self.sign_in.sessions.end(self.session(request))
        return RedirectResponse("/", 303)

    @signed_in
    async def overview(self, request: Request) -> Response:
        province = self.province
        language = self.language(request)
        status = province_status(province, language)
        response = render(
            "overview.html",
            language,
            province=province,
            status=status,
            states=Counter(council.state for council in status.councils),
            releases=releases.installed(province.settings),
            free_gb=shutil.disk_usage(province.settings.folder).free >> 30,
            may=actions.may,
            move_folder=moving.default_folder,
            replaces_work=moving.replaces_work,
            log_file=partial(log_file, province.settings),
            token=self.form_token(request),
        )
        if "language" in request.query_params:
            response.set_cookie(LANGUAGE_COOKIE, language, secure=self._secure, samesite="strict")
        return response

    @signed_in
    async def act(self, request: Request) -> Response:
        form = await request.form()
        values: dict[str, object] = {name: form[name] for name in form if name != "file"}
        if isinstance(upload := form.get("file"), UploadFile):
            values |= {"file": await upload.read(), "file_name": upload.filename or ""}
        try:
            action = msgspec.convert(values, actions.Action, strict=False)
        except msgspec.ValidationError:
            self.province.refusals.append(UserError("province.bad_form"))
        else:
            await actions.perform(self.province, action)
        return RedirectResponse("/", 303)

    @signed_in
    async def progress(self, request: Request) -> Response:
        """The page reloads at status 200."""
        unchanged = request.query_params.get("pending") == str(self.province.pending)
        return Response(status_code=204 if unchanged else 200)

    @signed_in
    async def links(self, request: Request) -> Response:
        language = self.language(request)
        keys = ("province.council", "province.set_up_link", "province.hub", "province.portal")
        rows = [
            [council.title, council.set_up_link, council.hub, council.portal]
            for council in province_status(self.province, language).councils
            if council.set_up_link
        ]
        content = as_csv([[text(language, key) for key in keys], *rows])
        headers = {"content-disposition": 'attachment; filename="links.csv"'}
        return Response(content, media_type="text/csv", headers=headers)
