"""A document that is being presented in a room: ids and numbers, never its words."""

from enum import StrEnum

from msgspec import Struct


class Capacity(StrEnum):
    """As what somebody presents: for the secretariat, from the chair, or with the floor."""

    SECRETARY = "secretary"
    CHAIR = "chair"
    SPEAKER = "speaker"


class Presentation(Struct, frozen=True, kw_only=True):
    """What is shown of one version, and since when.

    It lasts no longer than its `item`, and a speaker's no longer than their `speech`.
    """

    id: str
    version: int
    pages: int
    person: str
    capacity: Capacity
    item: str | None
    speech: str | None
    page: int
    shown_at: int
    clause: int | None = None
    y: int | None = None
    whole: bool = False
    blanked: bool = False
