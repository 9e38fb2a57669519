"""What `document_samples.toml` says of each document."""

import tomllib
from datetime import date, timedelta
from functools import cache

import msgspec

from nghitruong.demo.texts import read_text
from office.sessions.documents.rules import Kind


class Sample(msgspec.Struct, frozen=True, kw_only=True):
    """A made-up document; `opened` is by how many of a hundred delegates."""

    name: str
    kind: Kind
    title: str
    text: str
    item: str = ""
    number: str = ""
    days: int = 0
    body: str = "Ủy ban nhân dân tỉnh Hương Giang"
    signer: str = "CHỦ TỊCH|Lương Đình Phú Xuân"
    revises: str = ""
    reason: str = ""
    issued: bool = True
    opened: int = 0
    waits: bool = False
    covered: str = ""  # a last line, under a black bar
    map_title: str = ""  # of a parcel map on its last page

    def day(self, opening: date) -> date | None:
        """Return its date in a session that opens on this day; a draft has none."""
        return opening - timedelta(days=self.days) if self.days else None


@cache
def samples() -> list[Sample]:
    """Return all of them, those of the item under way first."""
    written = tomllib.loads(read_text("office/document_samples.toml"))
    return msgspec.convert(written["papers"], list[Sample])
