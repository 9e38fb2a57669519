"""The forms with which a technician sets up an account, signs in and changes the password."""

from collections.abc import Callable

from starlette.concurrency import run_in_threadpool
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response

from hub.auth import credentials, devices, forms, links, sessions, sign_in, totp
from hub.auth.service import DAY, ClientInfo
from hub.auth.sessions import Session
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.web.links import SECRET, enrolment_context, password_context, read_new_password
from hub.web.users import DEVICE_DAYS, device_id, prefixed_cookie_name
from nghitruong.province.rendering import render
from nghitruong.province.sign_in import SESSION_SECONDS
from nghitruong.province.technicians import Technicians

type Form = dict[str, str]


def client_address(request: Request) -> str:
    """Return the visitor's address. Only nginx reaches the socket, and it replaces this header."""
    return request.headers.get("x-forwarded-for", "")


async def _read_form(request: Request) -> Form:
    async with request.form(max_files=0) as form:
        return {name: str(value) for name, value in form.items()}


class AccountPages:
    def __init__(self, technicians: Technicians, language: Callable[[Request], str]) -> None:
        self._technicians = technicians
        self._language = language
        self._secure = technicians.settings.secure
        self.cookie = prefixed_cookie_name("province", secure=self._secure)
        self._device_cookie = prefixed_cookie_name("device", secure=self._secure)

    def sign_in_form(self, request: Request, error: UserError | None = None) -> Response:
        return self._render(request, "sign_in", 403, error)

    def password_form(
        self, request: Request, token: str, error: UserError | None = None
    ) -> Response:
        return self._render(request, "password", 400 if error else 200, error, token=token)

    def set_session_cookie(self, response: Response, token: str) -> None:
        self._set_cookie(response, self.cookie, token, SESSION_SECONDS)

    async def sign_in(self, request: Request) -> Response:
        return await self._on_device(request, self._sign_in)

    async def set_up(self, request: Request) -> Response:
        return await self._on_device(request, self._set_up)

    async def change_password(self, request: Request, session: Session, token: str) -> Response:
        form = {name: str(value) for name, value in (await request.form()).items()}
        auth, now = self._technicians.auth, self._technicians.now()
        proof = credentials.Proof(form.get("old_password", ""), form.get("old_code", ""))
        try:
            password, address = read_new_password(form), client_address(request)
            await run_in_threadpool(
                credentials.change_password, auth, session, proof, password, address, now
            )
        except UserError as error:
            return self.password_form(request, token, error)
        return self._enter(await run_in_threadpool(sessions.replace_token, auth, session.id))

    async def _on_device(
        self, request: Request, handler: Callable[[Request, Form, ClientInfo], Response]
    ) -> Response:
        """Run a handler in a thread, and give the browser the cookie by which tries are counted."""
        if not self._technicians.exist():
            return self.sign_in_form(request)
        cookie = request.cookies.get(self._device_cookie) or devices.new_cookie()
        client = ClientInfo(device=device_id(cookie), address=client_address(request))
        try:
            response = await run_in_threadpool(handler, request, await _read_form(request), client)
        except UserError as error:
            response = self.sign_in_form(request, error)
        self._set_cookie(response, self._device_cookie, cookie, DEVICE_DAYS * DAY // SECOND)
        return response

    def _sign_in(self, _request: Request, form: Form, client: ClientInfo) -> Response:
        auth, now = self._technicians.auth, self._technicians.now()
        login, password, code = (
            form.get(name, "") for name in ("login", "old_password", "old_code")
        )
        return self._enter(sign_in.by_password(auth, login, password, code, client, now).token)

    def _set_up(self, request: Request, form: Form, client: ClientInfo) -> Response:
        auth, now = self._technicians.auth, self._technicians.now()
        link = request.path_params["link"]
        login = links.look_up(auth, link, now).login
        if request.method != "POST":
            phone = enrolment_context(auth.key, totp.new_secret(), login, now)
            return self._render(request, "set_up", 200, None, login=login, **phone)
        secret = forms.decrypt_field(auth.key, SECRET, form.get("secret", ""), now)
        try:
            enrolment = links.verify_enrolment(secret, form.get("code", ""), now)
            new = links.set_up(auth, link, read_new_password(form), enrolment, client, now)
        except UserError as error:
            phone = enrolment_context(auth.key, secret, login, now)
            return self._render(request, "set_up", 400, error, login=login, **phone)
        return self._enter(new.token)

    def _enter(self, token: str) -> Response:
        response = RedirectResponse("/", 303)
        self.set_session_cookie(response, token)
        return response

    def _set_cookie(self, response: Response, name: str, value: str, seconds: int) -> None:
        response.set_cookie(
            name, value, max_age=seconds, secure=self._secure, httponly=True, samesite="strict"
        )

    def _render(
        self, request: Request, form: str, status: int, error: UserError | None, **values: object
    ) -> Response:
        values |= password_context(self._technicians.settings)
        language = self._language(request)
        return render("account.html", language, status, form=form, refusal=error, **values)
