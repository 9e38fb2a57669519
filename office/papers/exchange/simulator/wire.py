"""What the simulator's two real protocols share: requests, answers and the systems that call.

The two are the national document axis's and a provincial gateway's. A system is a client that acts
for one or more bodies. With `variants`, answers take the other forms that a server may use, such as
codes as text.
"""

import json
from email.message import Message
from http import HTTPStatus
from typing import IO

import msgspec
from msgspec import Struct

from hub.catalogue import text
from hub.errors import UserError
from office.papers.exchange.edxml.messages import ORGAN_ID
from office.papers.exchange.simulator.bodies import DEMO_COUNCIL

SYSTEM_ID = "example.system"  # serves the demonstration's council
SECRET = "example-secret"
SYSTEM_PREFIX = "system."
JSON = "application/json"
BYTES = "application/octet-stream"
READ_AFTER_FAILURE = {"sendEdoc": "DocId", "getEdoc": "data"}  # the kit fails without them
Fields = dict[str, object]


class Request(Struct, frozen=True):
    method: str
    path: str
    query: dict[str, str]
    headers: Message
    body: IO[bytes]

    @property
    def operation(self) -> str:
        return self.path.rpartition("/")[2]

    def content(self) -> bytes:
        self.body.seek(0)
        return self.body.read()


class Response(Struct, frozen=True):
    content: bytes
    status: HTTPStatus = HTTPStatus.OK
    content_type: str = JSON
    digest: str = ""  # of a package, in our own protocol
    failed: bool = False


def system_id(*organs: str) -> str:
    return SYSTEM_PREFIX + "+".join(organs)


def served_by(system: str) -> tuple[str, ...]:
    """Return the bodies that a system's id stands for, or refuse an unknown system."""
    if system == SYSTEM_ID:
        return (DEMO_COUNCIL.id,)
    organs = tuple(system.removeprefix(SYSTEM_PREFIX).split("+"))
    if not (system.startswith(SYSTEM_PREFIX) and all(map(ORGAN_ID.match, organs))):
        raise UserError("simulator.unknown_system", system=system)
    return organs


def require(holds: object, name: str) -> None:
    if not holds:
        raise UserError("simulator.bad_request", name=name)


def success(fields: Fields, variants: bool) -> Response:
    outcome = {"status": "OK", "ErrorCode": "0" if variants else 0, "ErrorDesc": "Success"}
    return Response(msgspec.json.encode({**outcome, **fields}))


def failure(request: Request, error: UserError, variants: bool) -> Response:
    """Build the answer to a refused request.

    The real codes are unknown, so all failures have the same one, and no client can rely on it.
    """
    description = text("vi", error.reason, **error.values)
    outcome = {"status": "FAIL", "ErrorCode": "-1" if variants else -1, "ErrorDesc": description}
    if field := READ_AFTER_FAILURE.get(request.operation):
        outcome[field] = ""
    status = HTTPStatus.INTERNAL_SERVER_ERROR if variants else HTTPStatus.OK
    content = json.dumps(outcome).encode()  # with escapes: the kit reads a receipt as ASCII
    return Response(content, status, failed=True)


def error_page(status: HTTPStatus) -> Response:
    page = f"<!DOCTYPE html><html><body><h1>{status.value} {status.phrase}</h1></body></html>"
    return Response(page.encode(), status, "text/html", failed=True)
