"""Answers as the National Document Axis does, to requests that are signed as its kit signs them."""

import hmac
import re
from base64 import b64encode
from collections import defaultdict
from collections.abc import Callable
from hashlib import sha256
from http import HTTPStatus

import msgspec
from msgspec import Struct

from hub.errors import UserError
from office.papers.exchange.simulator import wire
from office.papers.exchange.simulator.faults import Faults
from office.papers.exchange.simulator.state import State
from office.papers.exchange.simulator.system import System, asked_kind
from office.papers.exchange.simulator.wire import Fields, Request, Response, require

BASE = "/XrdAdapter/adapter"
PREFIX = "XroadVnpt-"
UNSIGNED = {f"{PREFIX}version": "3.0.201608", "User-Agent": "JAVASDKAgent/1.0.0 XRoad/VPCP"}
TIMESTAMP = re.compile(r"[0-3]\d(0[1-9]|1[0-2])2\d{3}T[0-2]\d[0-5]\d[0-5]\d\+0\d{3}")


class Call(Struct, frozen=True):
    system: System
    parameters: defaultdict[str, str]
    body: bytes


class Operation(Struct, frozen=True):
    run: Callable[[Call], Fields | bytes]
    body: bytes | None = None  # if it is always the same
    content_type: str = wire.JSON
    method: str = "POST"


def is_for(request: Request) -> bool:
    """Return whether a request uses this protocol. Real addresses may lack the adapter's path."""
    return request.path.startswith(f"{BASE}/") or f"{PREFIX}systemid" in request.headers


def answer(request: Request, state: State, faults: Faults, secret: str) -> Response:
    if (operation := OPERATIONS.get(request.path.removeprefix(BASE))) is None:
        return wire.error_page(HTTPStatus.NOT_FOUND)
    if request.method != operation.method:
        return wire.error_page(HTTPStatus.METHOD_NOT_ALLOWED)
    parameters = _signed_parameters(request, secret)
    body = request.content()
    require(parameters["Content-Type"] == operation.content_type, f"{PREFIX}Content-Type")
    require(request.headers["Content-Type"] == operation.content_type, "Content-Type")
    require(operation.body in (None, body), "body")
    system = System(state, faults, wire.served_by(parameters["systemid"]))
    result = operation.run(Call(system, parameters, body))
    if isinstance(result, bytes):
        return Response(result, content_type=wire.BYTES)
    return wire.success(result, faults.variants)


def _signed_parameters(request: Request, secret: str) -> defaultdict[str, str]:
    """Return the parameters that the signature covers. The case of their names counts."""
    signed = _raw_header(request, f"{PREFIX}sign-header")
    require(signed, f"{PREFIX}sign-header")
    expected = hmac.new(secret.encode(), signed, sha256).hexdigest().encode()
    if not hmac.compare_digest(expected, _raw_header(request, f"{PREFIX}hash-header")):
        raise UserError("simulator.bad_signature")
    parameters = defaultdict[str, str](str)
    for name, value in msgspec.json.decode(signed, type=dict[str, str]).items():
        require(name.startswith(PREFIX) and _raw_header(request, name) == value.encode(), name)
        parameters[name.removeprefix(PREFIX)] = value
    require(msgspec.json.format(signed, indent=-1) == signed, f"{PREFIX}sign-header")
    for name, value in {**UNSIGNED, f"{PREFIX}sign-header-key": ";".join(parameters)}.items():
        require(request.headers[name] == value, name)
    require(TIMESTAMP.fullmatch(parameters["timestamp"]), "timestamp")
    return parameters


def _raw_header(request: Request, name: str) -> bytes:
    return request.headers.get(name, "").encode("latin-1")


def _send(call: Call) -> Fields:
    """Check a package's trailing CR LF and its hash, and deliver it."""
    require(call.body.endswith(b"\r\n"), "CR LF")
    package = call.body[:-2]
    # The kit drops the leading zero of each byte.
    digest = "".join(f"{byte:x}" for byte in sha256(package).digest())
    require(call.parameters["hash-file"] == digest, "hash-file")
    return call.system.send(package, asked_kind(call.parameters), call.parameters["from"])


def _received(call: Call) -> Fields:
    return {"data": call.system.received(asked_kind(call.parameters))}


def _package(call: Call) -> bytes:
    return call.system.package(call.parameters["docId"])


def _settle(call: Call) -> Fields:
    require(call.parameters["docid"], "docid")
    return call.system.settle(call.parameters["docid"], call.parameters["status"])


def _sent(call: Call) -> Fields:
    return {"data": call.system.sent(call.parameters["docId"], asked_kind(call.parameters))}


def _agencies(call: Call) -> Fields:
    return {"data": [{**entry, "oldCode": ""} for entry in call.system.agencies()]}


def _agencies_by_decision_20(call: Call) -> Fields:
    """List the bodies for `getAgenciesListQD20`: with `code102`, and no superior's id."""
    entries = [{**entry, "code102": ""} for entry in call.system.agencies()]
    for entry in entries:
        entry.pop("pid", None)
    return {"data": entries}


def _units(call: Call) -> Fields:
    more = {"centerCode": "", "version": 1, "deleted": False, "isAgency": True, "modifyDate": ""}
    return {"data": [{**entry, **more} for entry in call.system.agencies()]}


def _unregister(call: Call) -> Fields:
    return call.system.unregister(call.parameters["AgencyCode"])


OPERATIONS = {
    "/sendEdoc": Operation(_send, content_type=wire.BYTES),
    "/getReceivedEdocList": Operation(_received, b""),
    "/getEdoc": Operation(lambda call: {"data": b64encode(_package(call)).decode()}, b"{}"),
    "/downloadEdoc": Operation(_package, method="GET"),
    "/updateStatus": Operation(_settle, b"{}"),
    "/getSentEdocList": Operation(_sent, b""),
    "/countReceiveEdoc": Operation(
        lambda call: {"count": len(call.system.received("edoc"))}, b"{}"
    ),
    "/countReceiveStatus": Operation(
        lambda call: {"count": len(call.system.received("status"))}, b"{}"
    ),
    "/getAgenciesList": Operation(_agencies, b""),
    "/getAgenciesListQD20": Operation(_agencies_by_decision_20, b""),
    "/getSynchronizeUnit": Operation(_units, b""),
    "/registerAgency": Operation(lambda call: call.system.register(call.body, "mail", "mobile")),
    "/deleteAgency": Operation(_unregister, b"{}"),
}
