"""Takes the names of those who commented out of comments and answers."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.meeting.sitting.names import fold
from office.consultations.comments import original_of
from office.privacy.redaction import Writer, mask_writer

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import Connection, Row

    from hub.settings import Settings


class Senders:
    """The citizens behind some comments, whether or not they chose to be named."""

    def __init__(
        self, connection: Connection, settings: Settings, rows: Iterable[Row[Any]]
    ) -> None:
        self._names: list[tuple[int, int | None, str, str]] = []
        for row in (row for row in rows if row.submission):
            sent = original_of(connection, settings, row)
            for name in sorted({row.author, sent.author, sent.private_name} - {""}):
                self._names.append((row.id, row.answer, name, fold(name)))

    def comment(self, row: Row[Any]) -> str:
        return self._mask(row.text, [name for id, _, name, _ in self._names if id == row.id])

    def answer(self, row: Row[Any]) -> str:
        own = [name for _, answer, name, _ in self._names if answer == row.answer]
        return self._mask(row.answer_text, own)

    def _mask(self, text: str, own: list[str]) -> str:
        """Other senders count only by a whole name: two syllables may be an ordinary word."""
        folded = fold(text)
        others = [
            name for _, _, name, bare in self._names if bare.count(" ") > 1 and bare in folded
        ]
        for name in dict.fromkeys([*others, *own]):
            text = mask_writer(Writer(name=name), text)
        return text
