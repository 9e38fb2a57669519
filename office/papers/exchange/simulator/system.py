"""The operations of a real axis, for one system that has signed in by either protocol.

A copy is one package for one recipient, and `key` is an id of either.
"""

from collections.abc import Iterator, Mapping
from hashlib import sha256
from io import BytesIO

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from hub.errors import UserError
from office.papers.exchange.edxml.messages import Message, Status
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.validation import require_organs
from office.papers.exchange.ends.port import Agency
from office.papers.exchange.simulator.directory import generated_body
from office.papers.exchange.simulator.faults import Faults
from office.papers.exchange.simulator.operations import deliver_and_answer
from office.papers.exchange.simulator.state import Copy, State, kind_of
from office.papers.exchange.simulator.wire import Fields, require


class System(Struct, frozen=True):
    """A client system of the axis. It may act for the bodies in `organs`."""

    state: State
    faults: Faults
    organs: tuple[str, ...]

    def __post_init__(self) -> None:
        if self.faults.refuse:
            raise UserError("simulator.refused")
        for organ in self.organs:
            self.state.join(organ)

    def send(self, package: bytes, kind: str, sender: str | None = None) -> Fields:
        message = _addressed(read(package))
        require(kind == kind_of(message), "messagetype")
        require(sender in (None, message.sender.id), "from")
        self._require_own(message.sender.id)
        if self.faults.refuse_repeats and self.state.is_repeat(message):
            raise UserError("simulator.repeated")
        return {"DocId": deliver_and_answer(self.state, self.faults, message, BytesIO(package))}

    def received(self, kind: str) -> list[Fields]:
        copies = self.state.copies_for(self.organs, kind, settled=self.faults.repeat)
        if self.faults.reorder:
            copies.reverse()
        if self.faults.variants:
            return [{"docId": copy.id} for copy in copies]
        return [_received_entry(copy) for copy in copies]

    def package(self, key: str) -> bytes:
        copy = self._copy(key)
        if key in self.faults.broken:
            raise UserError("simulator.broken")
        return self.state.package(copy.recipient, copy.sent_id).read_bytes()

    def settle(self, key: str, status: str) -> Fields:
        require(status in ("processing", "done", "fail"), "status")
        copy = self._copy(key)
        self.state.settle(copy.recipient, copy.sent_id, status)
        return {}

    def sent(self, key: str, kind: str) -> list[Fields]:
        """List how far the sent package `key` has got with each recipient."""
        require(key, "docId")
        return [
            _sent_entry(copy)
            for copy in self.state.copies_of(key)
            if copy.sender in self.organs and copy.kind == kind
        ]

    def agencies(self, page: slice = slice(None)) -> Iterator[Fields]:
        """Yield the entries on one page of the list of bodies.

        Those that joined come last, so a client that reads only the start misses them.
        """
        generated = self.state.generated
        joined = self.state.agencies()
        for number in range(generated + len(joined))[page]:
            agency = generated_body(number) if number < generated else joined[number - generated]
            entry: Fields = {
                "id": _agency_id(agency.code),
                "pid": _agency_id(agency.pcode),
                "code": agency.code,
                "name": agency.name,
                "mail": agency.mail,
            }
            if self.faults.variants:
                entry = {name: value for name, value in entry.items() if value}
            yield entry

    def register(self, body: bytes, mail: str, mobile: str) -> Fields:
        """Add or update a body; `mail` and `mobile` are the protocol's names for those fields."""
        given = msgspec.json.decode(body, type=dict[str, str])
        unknown = given.keys() - {"id", "pcode", "code", "name", mail, mobile, "fax"}
        require(not unknown, ", ".join(sorted(unknown)))
        agency = Agency(
            code=given.get("code", ""),
            name=given.get("name", ""),
            pcode=given.get("pcode", ""),
            mail=given.get(mail, ""),
            mobile=given.get(mobile, ""),
            fax=given.get("fax", ""),
        )
        require_organs(agency.code)
        known = self.state.agency(agency.code) or agency
        self._require_own(known.code, known.pcode)
        self.state.register(agency)
        return {}

    def unregister(self, code: str) -> Fields:
        require(code, "AgencyCode")
        if (known := self.state.agency(code)) is None:
            raise UserError("simulator.unknown", organs=code)
        self._require_own(known.code, known.pcode)
        self.state.unregister(code)
        return {}

    def _copy(self, key: str) -> Copy:
        """Return the copy with this id. Refuse unless it is for one of the system's bodies."""
        require(key, "docId")
        copy = self.state.copy(key)
        if copy is None or copy.recipient not in self.organs:
            raise UserError("simulator.no_package", package=key)
        return copy

    def _require_own(self, code: str, superior: str = "") -> None:
        """Refuse unless the system serves this body or its superior."""
        if code not in self.organs and superior not in self.organs:
            raise UserError("simulator.not_served", organ=code)


def asked_kind(parameters: Mapping[str, str]) -> str:
    require(parameters.get("servicetype") == "eDoc", "servicetype")
    require(parameters.get("messagetype") in ("edoc", "status"), "messagetype")
    return parameters["messagetype"]


def _addressed(message: Message) -> Message:
    """Drop a status's `To`, because an axis delivers it to `ResponseFor/OrganId` alone."""
    if not isinstance(message, Status):
        return message
    require(message.about.organ, "ResponseFor/OrganId")
    require(message.about.code, "ResponseFor/Code")
    require(message.about.id, "ResponseFor/DocumentId")
    return replace(message, to=())


def _agency_id(code: str) -> str:
    return code and sha256(code.encode()).hexdigest()[:24]


def _received_entry(copy: Copy) -> Fields:
    return {
        "docId": copy.id,
        "serviceType": "eDoc",
        "messageType": copy.kind,
        "from": copy.sender,
        "to": copy.recipient,
        "status": copy.status,
        "status_desc": copy.status,
        "created_time": copy.at,
        "updated_time": copy.at,
    }


def _sent_entry(copy: Copy) -> Fields:
    return {
        "fromCode": copy.sender,
        "toCode": copy.recipient,
        "senderDocId": copy.sent_id,
        "receiverDocId": copy.id,
        "title": copy.title,
        "notation": copy.notation,
        "sentTime": copy.at,
        "receivedTime": copy.at,
        "sendStatus": "done",
        "sendStatusDesc": "done",
        "receiveStatus": copy.status,
        "receiveStatusDesc": copy.status,
        "serviceType": "eDoc",
        "messageType": copy.kind,
    }
