"""The notes that a tablet sends and gets. `delegate_ui/src/documents/notes/note.ts` matches it.

A `Part` is a position on a page, in 1/4096 of its width or height.
"""

from typing import Annotated, Literal

from msgspec import Meta, Struct

from office.sessions.documents.content import GRID

Part = Annotated[int, Meta(ge=0, le=GRID)]
Id = Annotated[int, Meta(ge=0, lt=10**9)]
Revision = Annotated[int, Meta(ge=0, lt=2**53)]
Name = Annotated[str, Meta(pattern=r"^[a-z0-9~-]{1,64}\Z")]
Line = Annotated[str, Meta(max_length=300)]
Stroke = Annotated[list[tuple[Part, Part]], Meta(min_length=1, max_length=1000)]


class Note(Struct, frozen=True, omit_defaults=True):
    """A mark on a page, with the words it stands at; or a reading place; or a speech."""

    kind: Literal["highlight", "ink", "text", "place", "speech"]
    page: Annotated[int, Meta(ge=1, le=100_000)]
    y: Part
    text: Annotated[str, Meta(max_length=20_000)] = ""
    quote: Annotated[str, Meta(max_length=6000)] = ""
    before: Line = ""
    after: Line = ""
    clause: Line = ""
    heading: Line = ""  # the title of its article
    boxes: Annotated[list[tuple[Part, Part, Part, Part]], Meta(max_length=300)] = []
    strokes: Annotated[list[Stroke], Meta(max_length=300)] = []


class Edit(Struct, frozen=True):
    """The whole new state of a note; None deletes it.

    `writer` names one load of a page, and `step` counts its edits. Together they are the stamp
    that a later edit names as its `base`.
    """

    id: Name
    version: Id  # 0 for a speech
    writer: Name
    step: Id
    base: Line
    note: Note | None

    @property
    def stamp(self) -> str:
        return f"{self.writer}.{self.step}"


class Saved(Struct, frozen=True):
    """What a row holds. `steps` are the last ones of its latest writers, the newest last."""

    id: str
    stamp: str
    steps: dict[str, int]
    note: Note
