"""The exchange for councils on their own PCs: our own protocol, over the province's folder."""

from hmac import compare_digest
from tempfile import TemporaryFile
from typing import IO

import msgspec
from msgspec import Struct
from starlette.applications import Starlette
from starlette.background import BackgroundTask
from starlette.concurrency import run_in_threadpool
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response, StreamingResponse
from starlette.routing import Route

from hub.auth.keys import token_digest
from hub.errors import UserError
from hub.web.rendering import error_message
from hub.web.security import limit_body
from nghitruong.province.province import Province
from nghitruong.province.records import State
from office.papers.exchange.edxml.faults import CHUNK, LIMIT
from office.papers.exchange.ends.axis_shapes import Answer, Delivery, Failure
from office.papers.exchange.ends.folder import FolderEnd
from office.papers.exchange.ends.packages import chunks_of, digest_of
from office.papers.exchange.ends.port import Progress, Rejected


class About(Struct, rename="camel"):
    doc_id: str
    status: Progress = "processing"


class Gateway:
    """A token opens one council's tray, and sends only in that council's name."""

    def __init__(self, province: Province) -> None:
        self._province = province

    def application(self) -> Starlette:
        return Starlette(routes=[Route("/{operation}", self._handle, methods=["POST"])])

    async def _handle(self, request: Request) -> Response:
        organ_id = request.headers.get("from", "")
        if not self._is_authorized(organ_id, request.headers.get("authorization", "")):
            return _json(Failure("Unauthorized"), 401)
        settings = self._province.settings
        end = FolderEnd(settings.exchange_dir, organ_id)
        request = Request(request.scope, limit_body(request.receive, LIMIT))
        try:
            with TemporaryFile(dir=settings.folder) as body:
                async for chunk in request.stream():
                    body.write(chunk)
                return await run_in_threadpool(_perform, end, request, body)
        except msgspec.DecodeError, ClientDisconnect:
            return _json(Failure("Bad Request"), 400)
        except UserError as error:
            status = 422 if isinstance(error, Rejected) else 503
            return _json(Failure(error_message(settings.language, error)), status)

    def _is_authorized(self, organ_id: str, authorization: str) -> bool:
        given = token_digest(authorization.removeprefix("Bearer ")).hex()
        records = (council.record for council in self._province.councils.values())
        return any(
            record.organ_id == organ_id and compare_digest(record.token_digest, given)
            for record in records
            if record.state is State.MOVED
        )


def _perform(end: FolderEnd, request: Request, body: IO[bytes]) -> Response:
    match request.path_params["operation"]:
        case "sendEdoc":
            if digest_of(chunks_of(body), LIMIT) != request.headers.get("sha256", "").lower():
                return _json(Failure("sha256"), 400)
            is_status = request.headers.get("messagetype") == "status"
            return _json(Answer(Delivery(end.send(body, "status" if is_status else "edoc"))))
        case "getReceivedEdocList":
            return _json(Answer([Delivery(key, to=end.organ) for key in end.waiting()]))
        case "getEdoc":
            return _package(end, _about(body).doc_id)
        case "updateStatus":
            about = _about(body)
            end.settle(about.doc_id, about.status)
            return _json(Answer(None))
        case "getAgenciesList":
            return _json(Answer(end.agencies()))
    return _json(Failure("Not Found"), 404)


def _package(end: FolderEnd, key: str) -> Response:
    package = TemporaryFile()  # noqa: SIM115 - the response closes it
    try:
        end.fetch(key, package)
    except BaseException:
        package.close()
        raise
    return StreamingResponse(
        chunks_of(package),
        media_type="application/xml",
        headers={"sha256": digest_of(chunks_of(package), LIMIT)},
        background=BackgroundTask(package.close),
    )


def _about(body: IO[bytes]) -> About:
    body.seek(0)
    return msgspec.json.decode(body.read(CHUNK), type=About)


def _json(answer: object, status: int = 200) -> Response:
    return Response(msgspec.json.encode(answer), status, media_type="application/json")
