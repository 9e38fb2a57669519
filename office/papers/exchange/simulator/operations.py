"""The simulated document exchange's operations in our own simple protocol, for one caller.

`organ` is the calling body's identifier.
"""

from collections.abc import Callable
from io import BytesIO
from pathlib import Path
from typing import IO

import msgspec
from msgspec import Struct

from hub.clock import localtime, machine_time
from office.papers.exchange.edxml.faults import CHUNK, LIMIT
from office.papers.exchange.edxml.messages import Message, Status
from office.papers.exchange.edxml.validation import require_organs
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.ends.axis_shapes import Delivery
from office.papers.exchange.ends.packages import read_deliverable
from office.papers.exchange.ends.port import Agency, Progress, Rejected
from office.papers.exchange.simulator.directory import generated_body
from office.papers.exchange.simulator.faults import Faults
from office.papers.exchange.simulator.replies import answers
from office.papers.exchange.simulator.state import State, kind_of


class About(Struct, rename="camel"):
    doc_id: str
    status: Progress = "processing"


class Call(Struct, frozen=True):
    state: State
    faults: Faults
    organ: str
    kind: str
    body: IO[bytes]

    def asked[Shape](self, shape: type[Shape]) -> Shape:
        self.body.seek(0)
        return msgspec.json.decode(self.body.read(CHUNK), type=shape)


def _send(call: Call) -> Delivery:
    """Check and deliver the package in the request's body, and return its entry with the new id."""
    message = read_deliverable(call.body, call.organ, LIMIT)
    if call.kind != kind_of(message):
        raise Rejected("edxml.bad_value", element="messagetype", value=call.kind)
    # Earlier releases name themselves in a recall's `ResponseFor`, and its recipients in `To`.
    if isinstance(message, Status) and message.about.organ not in ("", call.organ):
        message = msgspec.structs.replace(message, to=())
    key = deliver_and_answer(call.state, call.faults, message, call.body)
    return Delivery(key, call.organ, kind=call.kind)


def deliver_and_answer(state: State, faults: Faults, message: Message, package: IO[bytes]) -> str:
    state.join(message.sender.id, message.sender.name)
    key = _deliver(state, faults, message, package)
    for answer in answers(message, localtime(machine_time()), state.reply_number):
        _deliver(state, faults, answer, BytesIO(serialize_message(answer)))
    return key


def _deliver(state: State, faults: Faults, message: Message, package: IO[bytes]) -> str:
    """Store a package for its recipients, twice if that fault is set, and return its id."""
    if faults.duplicate:
        state.deliver(message, package)
    return state.deliver(message, package)


def _fetch(call: Call) -> Path:
    return call.state.package(call.organ, call.asked(About).doc_id)


def _settle(call: Call) -> None:
    about = call.asked(About)
    call.state.settle(call.organ, about.doc_id, about.status)


def _agencies(call: Call) -> list[Agency]:
    return [*map(generated_body, range(call.state.generated)), *call.state.agencies()]


def _units(call: Call) -> list[Agency]:
    return [agency for agency in call.state.agencies() if call.organ in (agency.code, agency.pcode)]


def _own_agency(call: Call) -> Agency:
    """Return the entry that was sent, if it is the caller's own or one below it."""
    agency = call.asked(Agency)
    require_organs(agency.code)
    known = call.state.agency(agency.code) or agency
    if call.organ not in (known.code, known.pcode):
        raise Rejected("ends.other_sender", organ=agency.code)
    return agency


OPERATIONS: dict[str, Callable[[Call], object]] = {
    "/sendEdoc": _send,
    "/getReceivedEdocList": lambda call: call.state.waiting(call.organ, call.faults.reorder),
    "/getEdoc": _fetch,
    "/updateStatus": _settle,
    "/getSentEdocList": lambda call: call.state.sent(call.organ),
    "/registerAgency": lambda call: call.state.register(_own_agency(call)),
    "/getAgenciesList": _agencies,
    "/deleteAgency": lambda call: call.state.unregister(_own_agency(call).code),
    "/getSynchronizeUnit": _units,
}
