"""The end for our own simple protocol: a bearer token, and one JSON POST for each operation."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from io import BytesIO
from typing import IO

import msgspec
from httpx2 import Response, TransportError

from office.papers.exchange.edxml.faults import LIMIT
from office.papers.exchange.ends.axis_shapes import Answer, Delivery, Failure
from office.papers.exchange.ends.packages import chunks_of, digest_of
from office.papers.exchange.ends.port import (
    LISTED,
    SILENT_SECONDS,
    Agency,
    Away,
    Kind,
    Progress,
    Rejected,
)
from office.papers.exchange.ends.transport import Server, read_chunks

LONGEST_ANSWER = 256 << 20  # the list of bodies
LONGEST_REASON = 300
FINAL = (410, 413, 422)  # about one package; any other failure may be the line's or a setting's


class AxisEnd:
    def __init__(
        self,
        url: str,
        organ: str,
        token: str = "",
        limit: int = LIMIT,
        timeout: float = SILENT_SECONDS,
        *,
        allow_http: bool = False,
    ) -> None:
        self.url = url
        self.limit = limit
        self._server = Server(url, timeout, allow_http)
        self._headers = {"from": organ, "servicetype": "eDoc", "Content-Type": "application/json"}
        if token:
            self._headers["Authorization"] = f"Bearer {token}"

    def send(self, package: IO[bytes], kind: Kind) -> str:
        """Post a package with its SHA-256, and return the id that the server gives it."""
        digest = digest_of(chunks_of(package), self.limit)
        headers = {"messagetype": kind, "sha256": digest, "Content-Type": "application/xml"}
        with self._posted("sendEdoc", package, headers) as answer:
            return _decoded(answer, Answer[Delivery]).data.id

    def waiting(self, also: Collection[str] = ()) -> list[str]:
        """Return the ids of the first packages that wait for us. `also` is not needed here."""
        listed = self._ask("getReceivedEdocList", Answer[list[Delivery]])
        return [delivery.id for delivery in listed[:LISTED]]

    def probe(self) -> int:
        return len(self.waiting())

    def fetch(self, package: str, target: IO[bytes]) -> None:
        """Write a package's bytes to `target`. Raise Away unless they match the server's digest."""
        with self._posted("getEdoc", _json({"docId": package}), {}) as answer:
            # Without the digest, a proxy's page would be stored and the package settled.
            if (
                digest_of(read_chunks(answer), self.limit, target)
                != answer.headers.get("sha256", "").lower()
            ):
                raise Away("ends.garbled")

    def settle(self, package: str, progress: Progress = "done") -> None:
        self._ask("updateStatus", Answer[object], docId=package, status=progress)

    def agencies(self) -> list[Agency]:
        return self._ask("getAgenciesList", Answer[list[Agency]])

    def sent(self) -> list[Delivery]:
        return self._ask("getSentEdocList", Answer[list[Delivery]])

    def register(self, agency: Agency) -> None:
        fields = msgspec.structs.asdict(agency)
        del fields["former_code"], fields["portal"]  # not part of this protocol
        self._ask("registerAgency", Answer[object], **fields)

    def unregister(self, code: str) -> None:
        self._ask("deleteAgency", Answer[object], code=code)

    def units(self) -> list[Agency]:
        return self._ask("getSynchronizeUnit", Answer[list[Agency]])

    def _ask[Data](self, operation: str, shape: type[Answer[Data]], **asked: str) -> Data:
        with self._posted(operation, _json(asked), {}) as answer:
            return _decoded(answer, shape).data

    @contextmanager
    def _posted(self, name: str, body: IO[bytes], more: dict[str, str]) -> Iterator[Response]:
        """Post a body, and yield the response if it is a success."""
        with self._server.post(f"/{name}", self._headers | more, body) as answer:
            _raise_if_rejected(answer)
            self._server.require_success(answer.status_code)
            yield answer


def _raise_if_rejected(answer: Response) -> None:
    """Raise Rejected if the status says that this one package will never be taken or given."""
    if answer.status_code in FINAL:
        try:
            reason = _decoded(answer, Failure).error[:LONGEST_REASON]
        except Away, TimeoutError, TransportError:
            reason = f"HTTP {answer.status_code}"
        raise Rejected("ends.rejected", why=reason)


def _json(asked: dict[str, str]) -> IO[bytes]:
    return BytesIO(msgspec.json.encode(asked))


def _decoded[Data](answer: Response, shape: type[Data]) -> Data:
    """Read a response as JSON of this shape. Raise Away if it is anything else."""
    try:
        digest_of(read_chunks(answer), LONGEST_ANSWER, body := BytesIO())
        return msgspec.json.decode(body.getvalue(), type=shape)
    except (msgspec.DecodeError, Rejected) as wrong:
        raise Away("ends.garbled") from wrong
