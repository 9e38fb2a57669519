"""Messages and clip digests keep the field names that the released version wrote."""

from pathlib import Path

import msgspec
import pytest

from media.clips.pieces import Piece, SourceFile
from media.control import messages

RELEASED = Path(__file__).with_name("released_messages.jsonl").read_bytes().splitlines(True)


@pytest.mark.parametrize("line", RELEASED, ids=lambda line: msgspec.json.decode(line)["type"])
def test_a_released_message_is_read_and_written_unchanged(line: bytes) -> None:
    kinds = messages.HubMessage | messages.ProcessMessage | messages.TappedPacket
    assert messages.encode(msgspec.json.decode(line, type=kinds)) == line


def test_a_piece_enters_the_digest_of_its_clip_as_before() -> None:
    source = SourceFile(file="f", voice="v", began=1, length=2)
    assert msgspec.json.encode(Piece(source=source, offset=3, at=4, length=5)) == (
        b'{"spell":{"file":"f","voice":"v","began":1,"length":2},"offset":3,"at":4,"length":5}'
    )
