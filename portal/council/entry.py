"""What a part offers to the portal's search."""

from datetime import date
from typing import Literal

from msgspec import Struct

Kind = Literal[
    "resolution", "session", "item", "vote", "speech", "question",
    "document", "promise", "petition", "delegate", "meeting",
]  # fmt: skip


class Entry(Struct, frozen=True):
    """`about` is the line below the title. Of `text`, a hit shows the part that was sought."""

    kind: Kind
    title: str
    path: str
    about: str = ""
    text: str = ""
    day: date | None = None
    cited: str = ""  # other names for it: they count as its title, and are not shown
    term: str = ""  # if empty, the search goes by its day
