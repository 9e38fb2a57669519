"""Parses the strings by which one module refers to a row of another, such as `document:12`."""

from typing import NamedTuple, Self

from office.kit.formats import parse_id


class Subject(NamedTuple):
    """What a task, a paper or a panel is about. It is stored as `kind:key`.

    The key is a row's id, as in `petition:12`, or a `PartKey`, as in `supervision:12:plan`.
    """

    kind: str
    key: str

    @classmethod
    def parse(cls, text: str) -> Self:
        """Split a stored subject. Text without a colon gives an empty key."""
        kind, _, key = text.partition(":")
        return cls(kind, key)

    @property
    def id(self) -> int:
        """The key as a row's id. It is 0, which matches no row, if the key is anything else."""
        return parse_id(self.key)

    @property
    def part_key(self) -> PartKey:
        """The key as a row's id and one of that row's parts."""
        return PartKey.parse(self.key)

    def __str__(self) -> str:
        return f"{self.kind}:{self.key}"


class PartKey(NamedTuple):
    """A part of a row or of a session, such as one of its papers or items: `12:plan`."""

    id: int
    part: str

    @classmethod
    def parse(cls, text: str) -> Self:
        """Split a key. An invalid id gives 0, and text without a colon gives an empty part."""
        id, _, part = text.partition(":")
        return cls(parse_id(id), part)

    def __str__(self) -> str:
        return f"{self.id}:{self.part}"
