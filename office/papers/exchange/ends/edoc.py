"""The eDoc operations that the national axis and the provinces' gateways have in common."""

import re
from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Iterator
from io import SEEK_END
from typing import IO, ClassVar

from msgspec import Struct
from msgspec.structs import replace

from office.papers.exchange.edxml.faults import megabytes
from office.papers.exchange.ends.answers import Answer, Fields
from office.papers.exchange.ends.packages import digest_of
from office.papers.exchange.ends.port import (
    Agency,
    Away,
    Kind,
    Progress,
    Refused,
    Rejected,
    Unanswered,
)
from office.papers.exchange.ends.transport import Server

KINDS: tuple[Kind, ...] = ("edoc", "status")
PACKAGE_OPERATIONS = ("sendEdoc", "getEdoc", "updateStatus")
DIRECTORY_OPERATIONS = ("getAgenciesList", "getSynchronizeUnit")
LONGEST_ANSWER = 32 << 20
LONGEST_DIRECTORY = 256 << 20
DIRECTORY_TIMEOUTS = 4  # the server is silent while it gathers 111,000 bodies
LONGEST_ID = 500
IDENTIFIER = re.compile(r"[\w.-]+")


class Call(Struct, frozen=True):
    operation: str
    parameters: dict[str, str] = {}
    body: IO[bytes] | None = None
    query: str = ""

    @property
    def content_type(self) -> str:
        return "application/octet-stream" if self.operation == "sendEdoc" else "application/json"


class Transfer(Struct, frozen=True):
    """How far a sent package has got to one recipient, in the axis's own terms."""

    to: str
    send_status: str
    receive_status: str


class EdocEnd(ABC):
    """A client of either service. Subclasses add authentication and the list of bodies."""

    sent_id_parameter: ClassVar[str]

    def __init__(self, server: Server, organ: str, limit: int) -> None:
        self.server = server
        self.organ = organ
        self.limit = limit
        self.other_recipients: set[str] = set()  # of the packages that `waiting` has left out

    def send(self, package: IO[bytes], kind: Kind) -> str:
        """Post a package, and return the id that the axis gives it, or "" if it gives none."""
        if package.seek(0, SEEK_END) > self.limit:
            raise self._too_large()
        # A success without an id is still a success: sending again would make a duplicate.
        receipt = self._ask(Call("sendEdoc", _service(kind), package)).text("docid")
        return receipt if _is_id(receipt) else ""

    def waiting(self, also: Collection[str] = ()) -> list[str]:
        """Return the ids of the unsettled packages for us, or for our other identifiers in `also`.

        An entry that names no recipient counts as ours.
        """
        ours = {code.upper() for code in (self.organ, *also)}
        ids = []
        for entry in self._unsettled():
            # One identifier, several, or a list that may itself be JSON text.
            recipients = IDENTIFIER.findall(str(entry.value("to") or "").upper())
            if recipients and ours.isdisjoint(recipients):
                self.other_recipients.update(recipients)
            else:
                ids.append(entry.text("docid"))
        return list(dict.fromkeys(filter(_is_id, ids)))

    def probe(self) -> int:
        return len(self.waiting())

    def fetch(self, package: str, target: IO[bytes]) -> None:
        """Write a package's bytes to `target`. Raise Refused if the answer is garbled."""
        answer = self._ask(Call("getEdoc", {"docId": package}))
        try:
            digest_of(answer.package(), self.limit, target)
        except ValueError:
            raise Refused("ends.garbled") from None

    def settle(self, package: str, progress: Progress = "done") -> None:
        self._ask(Call("updateStatus", {"docid": package, "status": progress}))

    def sent(self, package: str, kind: Kind = "edoc") -> list[Transfer]:
        call = Call("getSentEdocList", _service(kind) | {self.sent_id_parameter: package})
        return [
            Transfer(entry.text("tocode"), entry.text("sendstatus"), entry.text("receivestatus"))
            for entry in self._ask(call).entries()
        ]

    @abstractmethod
    def _post(self, server: Server, call: Call, limit: int) -> Answer:
        """Authenticate and send a call, and read at most `limit` bytes."""

    def _unsettled(self) -> Iterator[Fields]:
        """Yield the axis's entries for the documents, then the statuses, that are not settled."""
        for kind in KINDS:
            for entry in self._ask(Call("getReceivedEdocList", _service(kind))).entries():
                if entry.text("status").lower() not in ("done", "fail"):
                    yield entry

    def _ask(self, call: Call) -> Answer:
        """Make a call and return its successful answer, or raise the fitting error."""
        answer = self._read(call)
        status = answer.http_status
        if answer.is_success or (answer.is_empty and call.operation == "getReceivedEdocList"):
            return answer
        if status == 413 and call.operation == "sendEdoc":
            raise Rejected("ends.rejected", why=answer.description or f"HTTP {status}")
        if answer.is_failure:
            is_about_package = call.operation in PACKAGE_OPERATIONS and status not in (401, 429)
            error = Refused if is_about_package else Away
            raise error("ends.rejected", why=answer.description or "FAIL")
        # A proxy may answer 500, 502 or 504 after it has passed the request on.
        is_turned_away = 300 <= status < 500 or status == 503
        outage = Away if is_turned_away else Unanswered
        if answer.description:
            raise outage("ends.rejected", why=f"{answer.description} (HTTP {status})")
        if status >= 500:
            raise outage("ends.failing", status=status)
        self.server.require_success(status)
        raise outage("ends.not_an_answer", address=self.server.address)

    def _read(self, call: Call) -> Answer:
        """Make a call with the time and size limits that suit its operation."""
        server = self.server
        limit = LONGEST_ANSWER
        if call.operation in DIRECTORY_OPERATIONS:
            server = replace(server, timeout=server.timeout * DIRECTORY_TIMEOUTS)
            limit = LONGEST_DIRECTORY
        elif call.operation == "getEdoc":
            limit = max(limit, 2 * self.limit)  # base64, line breaks and JSON's escapes
        try:
            return self._post(server, call, limit)
        except Rejected:
            if call.operation == "getEdoc":
                raise self._too_large() from None
            raise Unanswered("ends.garbled") from None

    def _too_large(self) -> Rejected:
        return Rejected("edxml.too_large", limit=megabytes(self.limit))


def read_agencies(entries: Iterable[Fields]) -> list[Agency]:
    """Return the bodies in force. An entry names its superior by `pid`, an id and not a code."""
    codes = {}
    found = {}
    for entry in entries:
        code = entry.text("code")
        if not code or entry.text("deleted").lower() in ("true", "1"):
            continue
        agency = Agency(
            code=code,
            name=entry.text("name"),
            pcode=entry.text("pcode"),
            mail=entry.text("mail") or entry.text("email"),
            mobile=entry.text("mobile") or entry.text("phone"),
            former_code=entry.text("oldcode") or entry.text("code102"),
        )
        codes[entry.text("id")] = code
        found[code] = (agency, entry.text("pid"))
    codes.pop("", None)
    return [replace(agency, pcode=codes.get(pid, agency.pcode)) for agency, pid in found.values()]


def require_settings(**values: str) -> None:
    """Raise Away, naming those of the settings that are empty.

    This is checked at each call, because a stored secret is dropped when its key or address
    changes.
    """
    if missing := [name for name, value in values.items() if not value]:
        raise Away("ends.settings_missing", names=", ".join(missing))


def _service(kind: Kind) -> dict[str, str]:
    return {"servicetype": "eDoc", "messagetype": kind}


def _is_id(value: str) -> bool:
    """Return whether a text can be a package's id. An id is opaque, but must fit in a header."""
    return 0 < len(value) <= LONGEST_ID and value.isprintable()
