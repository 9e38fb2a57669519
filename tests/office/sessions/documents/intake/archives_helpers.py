"""What `test_archives.py` shares with other tests."""

import io
from pathlib import Path

from hub.errors import UserError
from hub.settings import Settings
from office.sessions.documents.intake.archives import Unpacker, UploadedFile

PDF = b"%PDF-1.4"


def unpacked(folder: Path, content: bytes, **settings: int) -> dict[str, bytes | str]:
    """Return each file's content, or the reason why there is none."""
    unpacking = Unpacker(Settings(data_dir=folder, files_spare_mb=0, **settings), len(content))
    found, places = {}, set()
    for member in unpacking.unpack(UploadedFile("u", "gửi.zip", len(content), io.BytesIO(content))):
        assert member.place not in places
        places.add(member.place)
        if isinstance(member.content, UserError):
            found[member.name] = member.content.reason
        else:
            member.content.seek(0)
            found[member.name] = member.content.read()
    assert not list(folder.iterdir())
    return found
