"""The operations of the axis, for one caller."""

from collections.abc import Callable
from io import BytesIO
from pathlib import Path
from typing import IO, TypeVar

import msgspec
from msgspec import Struct

from hub.clock import hall_time, machine_time
from office.exchange.edxml.checking import require_organs
from office.exchange.edxml.faults import CHUNK, LIMIT
from office.exchange.edxml.messages import Message
from office.exchange.edxml.writing import written
from office.exchange.ends.axis import Delivery
from office.exchange.ends.packages import addressed
from office.exchange.ends.port import Agency, Progress, Rejected
from office.exchange.simulator.answering import answers
from office.exchange.simulator.faults import Faults
from office.exchange.simulator.state import State, kind_of

Shape = TypeVar("Shape")


class About(Struct, rename="camel"):
    doc_id: str
    status: Progress = "processing"


class Call(Struct, frozen=True):
    state: State
    faults: Faults
    organ: str
    kind: str
    body: IO[bytes]

    def asked(self, shape: type[Shape]) -> Shape:
        self.body.seek(0)
        return msgspec.json.decode(self.body.read(CHUNK), type=shape)


def _send(call: Call) -> Delivery:
    message = addressed(call.body, call.organ, LIMIT)
    if call.kind != kind_of(message):
        raise Rejected("edxml.bad_value", element="messagetype", value=call.kind)
    call.state.join(call.organ, message.sender.name)
    key = _deliver(call, message, call.body)
    for answer in answers(message, hall_time(machine_time()), call.state.reply_number):
        _deliver(call, answer, BytesIO(written(answer)))
    return Delivery(key, call.organ, kind=call.kind)


def _deliver(call: Call, message: Message, package: IO[bytes]) -> str:
    if call.faults.duplicate:
        call.state.deliver(message, package)
    return call.state.deliver(message, package)


def _fetch(call: Call) -> Path:
    return call.state.package(call.organ, call.asked(About).doc_id)


def _settle(call: Call) -> None:
    about = call.asked(About)
    call.state.settle(call.organ, about.doc_id, about.status)


def _units(call: Call) -> list[Agency]:
    return [one for one in call.state.agencies() if call.organ in (one.code, one.pcode)]


def _own_agency(call: Call) -> Agency:
    """Return the entry that was sent, if it is the caller's own or one below it."""
    asked = call.asked(Agency)
    require_organs(asked.code)
    known = next((one for one in call.state.agencies() if one.code == asked.code), asked)
    if call.organ not in (known.code, known.pcode):
        raise Rejected("ends.other_sender", organ=asked.code)
    return asked


OPERATIONS: dict[str, Callable[[Call], object]] = {
    "/sendEdoc": _send,
    "/getReceivedEdocList": lambda call: call.state.waiting(call.organ, call.faults.reorder),
    "/getEdoc": _fetch,
    "/updateStatus": _settle,
    "/getSentEdocList": lambda call: call.state.sent(call.organ),
    "/registerAgency": lambda call: call.state.register(_own_agency(call)),
    "/getAgenciesList": lambda call: call.state.agencies(),
    "/deleteAgency": lambda call: call.state.unregister(_own_agency(call).code),
    "/getSynchronizeUnit": _units,
}
