"""What `test_ends.py` shares with other tests."""

from io import BytesIO

from msgspec.structs import replace

from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.simulator.state import kind_of
from tests.office.papers.exchange.edxml.samples import (
    DOCUMENT,
)

A, B = DOCUMENT.sender.id, DOCUMENT.to[0].id


def send(end, message=DOCUMENT, **changes):
    return end.send(BytesIO(serialize_message(replace(message, **changes))), kind_of(message))


def taken(end):
    found = []
    for key in end.waiting():
        end.fetch(key, raw := BytesIO())
        end.settle(key)
        found.append(read(raw.getvalue(), strict=True))
    return found
