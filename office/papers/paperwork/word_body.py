"""The stored body of a paper that was finished in Word.

It remembers how the record worded the paper then, so that untouched lines follow the record.
"""

from collections.abc import Sequence

import msgspec

from office.papers.paperwork.file_changes import Source, apply_changes, body_changes
from office.text.official.document import Block, Origin, ReturnedBody
from office.text.official.marks import format_mark, text_mark


def encode_body(blocks: Sequence[Block], proposed: Sequence[Block] | None) -> str:
    """Return a body for storing. Without the `proposed` one, it does not follow the record."""
    origin = None if proposed is None else _origin(proposed)
    return msgspec.json.encode(ReturnedBody(list(blocks), [], origin=origin)).decode()


def decode_body(stored: str) -> ReturnedBody | None:
    return msgspec.json.decode(stored, type=ReturnedBody) if stored else None


def current_body(body: ReturnedBody, proposed: Sequence[Block]) -> list[Block]:
    """Return a stored body with what has changed in the record since."""
    if body.origin is None or body.origin == _origin(proposed):
        return list(body.blocks)
    changes = body_changes(proposed, body)
    return apply_changes(
        proposed, (change for change in changes if change.source is not Source.HERE)
    )


def follow_record(
    blocks: Sequence[Block], before: Sequence[Block], after: Sequence[Block]
) -> list[Block]:
    """Return written blocks with the changes that turn one proposed body into another."""
    return current_body(ReturnedBody(list(blocks), [], origin=_origin(before)), after)


def _origin(proposed: Sequence[Block]) -> Origin:
    """Return the checksums of a proposed body's words and formatting."""
    return Origin("", tuple(map(text_mark, proposed)), tuple(map(format_mark, proposed)))
