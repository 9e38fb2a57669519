"""The socket through which `nghitruong province` talks to the running server.

Only the server's own user can open it, so it needs no sign-in.
"""

from http import HTTPStatus
from typing import cast

import msgspec
from starlette.applications import Starlette
from starlette.concurrency import run_in_threadpool
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from hub.auth.audit import ActingUser
from hub.errors import UserError
from nghitruong.province.actions import Action
from nghitruong.province.audit_log import AuditLog
from nghitruong.province.province import Province
from nghitruong.province.settings import PAGE_HOST
from nghitruong.province.sign_in import SignIn
from nghitruong.province.status import province_status
from nghitruong.province.technicians import Technicians
from nghitruong.province.watch import save_records


def control_application(province: Province, sign_in: SignIn, technicians: Technicians) -> Starlette:
    async def status(request: Request) -> Response:
        if request.method == "POST":
            action = msgspec.json.decode(await request.body(), type=Action)
            user = ActingUser(request.query_params.get("actor", "shell"), "")
            await AuditLog(technicians).perform(province, action, user)
        if not province.pending:  # so that a command ends with its changes backed up
            await save_records(province)
        language = request.query_params.get("language", province.settings.language)
        content = msgspec.json.encode(province_status(province, language))
        return Response(content, media_type="application/json")

    async def link(_: Request) -> Response:
        if await run_in_threadpool(technicians.are_required):
            raise UserError("province.account_needed")
        origin = province.settings.origin(PAGE_HOST)
        return PlainTextResponse(f"{origin}/in/{sign_in.links.issue()}")

    async def account(request: Request) -> Response:
        act = technicians.close_account if request.method == "DELETE" else technicians.set_up_link
        login = (await request.body()).decode()
        return PlainTextResponse(await run_in_threadpool(act, login) or "")

    def refuse(_: Request, error: Exception) -> Response:
        return PlainTextResponse(cast("UserError", error).reason, HTTPStatus.CONFLICT)

    return Starlette(
        routes=[
            Route("/", status, methods=["GET", "POST"]),
            Route("/link", link, methods=["POST"]),
            Route("/account", account, methods=["POST", "DELETE"]),
        ],
        exception_handlers={UserError: refuse},
    )
