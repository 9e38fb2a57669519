"""The technician's page. It shows how the councils are, and nothing that they hold."""

import shutil
from collections import Counter
from collections.abc import Awaitable, Callable
from functools import partial, wraps
from hmac import compare_digest

import msgspec
from starlette.applications import Starlette
from starlette.concurrency import run_in_threadpool
from starlette.datastructures import UploadFile
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import PlainTextResponse, RedirectResponse, Response
from starlette.routing import Mount, Route
from starlette.types import ASGIApp, Receive, Scope, Send

from hub.auth import accounts, sessions
from hub.auth.audit import ActingUser, AuditAction
from hub.auth.keys import token_digest
from hub.auth.networks import may_administer
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.record.question_tables import as_csv
from hub.settings import Settings
from hub.web.download import file_response
from hub.web.routes import BaseStaticFiles
from hub.web.security import BodyLimitMiddleware, SecurityHeadersMiddleware, TrustedOriginMiddleware
from nghitruong.province import actions, moving, releases
from nghitruong.province.account_pages import AccountPages, client_address
from nghitruong.province.audit_log import AuditLog
from nghitruong.province.commands import log_file
from nghitruong.province.province import Province
from nghitruong.province.rendering import render
from nghitruong.province.sign_in import SignIn
from nghitruong.province.status import province_status
from nghitruong.province.technicians import Technicians
from office.administration.admin.audit.report import HEADINGS, LogReport
from office.kit.log_export import csv_chunks

type Handler = Callable[[TechnicianPage, Request], Awaitable[Response]]

LANGUAGE_COOKIE = "nt-language"
PASSWORD_PATH = "/password"
LOG_PATH = "/log"
LINK_USER = "sign-in link"  # whoever came without an account


def signed_in(handler: Handler) -> Handler:
    @wraps(handler)
    async def guarded(page: TechnicianPage, request: Request) -> Response:
        if refusal := await run_in_threadpool(page.authorize, request):
            return refusal
        if request.method == "POST":
            sent = str((await request.form(max_files=1)).get("token", ""))
            if not compare_digest(sent.encode(), page.form_token(request).encode()):
                return page.message(request, "doors.form_expired", 403)
        try:
            return await handler(page, request)
        finally:
            await request.close()

    return guarded


class NetworkMiddleware:
    """Refuses every address outside `admin_networks`."""

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self._app = app
        self._settings = settings

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        app = self._app
        if scope["type"] == "http":
            address = client_address(Request(scope))
            if not may_administer(self._settings, address):
                message = text(self._settings.language, "doors.admin_network", address=address)
                app = PlainTextResponse(message, 403)
        await app(scope, receive, send)


class TechnicianPage:
    def __init__(self, province: Province, sign_in: SignIn) -> None:
        self.province = province
        self.sign_in = sign_in
        self._secure = province.settings.scheme == "https"
        self.technicians = Technicians(province.settings)
        self.audit_log = AuditLog(self.technicians)
        self._accounts = AccountPages(self.technicians, self.language)

    def application(self) -> Starlette:
        settings = self.technicians.settings
        return Starlette(
            routes=[
                Route("/", self.overview),
                Route("/act", self.act, methods=["POST"]),
                Route("/progress", self.progress),
                Route("/links.csv", self.links),
                Route(LOG_PATH, self.show_log),
                Route(f"{LOG_PATH}/export", self.export_log),
                Route("/out", self.leave, methods=["POST"]),
                Route("/in/{link}", self.enter, methods=["GET", "POST"]),
                Route("/sign-in", self._accounts.sign_in, methods=["POST"]),
                Route("/set-up/{link}", self._accounts.set_up, methods=["GET", "POST"]),
                Route(PASSWORD_PATH, self.password, methods=["GET", "POST"]),
                Mount("/static/doors", BaseStaticFiles()),
            ],
            middleware=[
                Middleware(SecurityHeadersMiddleware, settings=settings),
                Middleware(NetworkMiddleware, settings=settings),
                Middleware(TrustedOriginMiddleware, settings=settings),
                Middleware(BodyLimitMiddleware, settings=settings, uploads=["/act"]),
            ],
        )

    def session(self, request: Request) -> str:
        return request.cookies.get(self._accounts.cookie, "")

    def authorize(self, request: Request) -> Response | None:
        """Store the personal session in the request, or return the answer to send instead."""
        technicians, token, path = self.technicians, self.session(request), request.url.path
        session = request.state.session = technicians.find_session(
            token, client_address(request), by_user=path != "/progress"
        )
        if session:
            must_change = path not in (PASSWORD_PATH, "/out") and accounts.has_expired_password(
                technicians.auth, session.person, session.created_at
            )
            return RedirectResponse(PASSWORD_PATH, 303) if must_change else None
        if technicians.are_required():
            return self._accounts.sign_in_form(request)
        if not self.sign_in.sessions.is_valid(token):
            return self.message(request, "province.sign_in_first", 403)
        return None

    def acting_user(self, request: Request) -> ActingUser:
        session = request.state.session
        return ActingUser(session.person if session else LINK_USER, client_address(request))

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
        user = ActingUser(LINK_USER, client_address(request))
        await run_in_threadpool(self.audit_log.record, AuditAction.SIGNED_IN, user, "", way="link")
        response = RedirectResponse("/", 303)
        self._accounts.set_session_cookie(response, self.sign_in.sessions.issue())
        return response

    @signed_in
    async def leave(self, request: Request) -> Response:
        self.sign_in.sessions.end(self.session(request))
        if session := request.state.session:
            auth, now = self.technicians.auth, self.technicians.now()
            user = self.acting_user(request)
            await run_in_threadpool(sessions.revoke, auth, session.id, user, now)
        return RedirectResponse("/", 303)

    @signed_in
    async def password(self, request: Request) -> Response:
        session, token = request.state.session, self.form_token(request)
        if session is None:
            return RedirectResponse("/", 303)
        if request.method == "POST":
            return await self._accounts.change_password(request, session, token)
        return self._accounts.password_form(request, token)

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
            session=request.state.session,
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
            await self.audit_log.perform(self.province, action, self.acting_user(request))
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
        await self._log_export(request, "links.csv")
        content = as_csv([[text(language, key) for key in keys], *rows])
        headers = {"content-disposition": 'attachment; filename="links.csv"'}
        return Response(content, media_type="text/csv", headers=headers)

    @signed_in
    async def show_log(self, request: Request) -> Response:
        values = await run_in_threadpool(lambda: self._report(request).page_values(LOG_PATH))
        failure = self.audit_log.failure
        return render("log.html", self.language(request), failure=failure, **values)

    @signed_in
    async def export_log(self, request: Request) -> Response:
        language = self.language(request)
        try:
            rows = await run_in_threadpool(lambda: self._report(request).rows())
        except UserError:  # the page says what is wrong with the filter
            return RedirectResponse(f"{LOG_PATH}?{request.url.query}", 303)
        await self._log_export(request, "doors.audit")
        content = csv_chunks([text(language, key) for key in HEADINGS], rows)
        return file_response(content, f"{text(language, 'doors.audit')}.csv")

    def _report(self, request: Request) -> LogReport:
        live = self.technicians.auth.engine
        return LogReport(live, None, self.language(request), request.query_params)

    async def _log_export(self, request: Request, file: str) -> None:
        user = self.acting_user(request)
        await run_in_threadpool(self.audit_log.record, AuditAction.EXPORTED, user, "", file=file)
