"""A body's paper that was finished in Word. That text is printed in place of its lines."""

from collections.abc import Sequence

import msgspec
from sqlalchemy import Connection

from office.official.document import ReturnedBody
from office.paperwork.figures import Difference, find_differences
from office.paperwork.store import stored_text
from office.proceedings.wording import Line, printed_lines


def load_upload(connection: Connection, subject: str) -> ReturnedBody | None:
    stored = stored_text(connection, subject).upload
    return msgspec.json.decode(stored, type=ReturnedBody) if stored else None


def differences_of(lines: Sequence[Line], upload: ReturnedBody | None) -> list[Difference]:
    """Return the counts and notes that an upload words otherwise, and the figures that it loses."""
    if upload is None:
        return []
    body = printed_lines(lines[1:])
    facts = "\n".join(line.text for line in body if line.figures or line.note)
    rest = "\n".join(line.text for line in body if not (line.figures or line.note))
    return find_differences(facts, rest, upload.blocks)
