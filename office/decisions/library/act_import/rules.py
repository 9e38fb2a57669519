"""The limits of an import, and the errors that it treats differently from others."""

from collections.abc import Iterator

from hub.settings import Settings
from office.sessions.documents.intake.archives import Unpacker, UploadedFile

MAX_FILES = 20_000
SECRET = "act_import.secret"
DOUBTFUL = "act_import.doubtful"
OTHER_TYPE = "act_import.other_type"
# These would fail every file alike, so they stop the import. Any other error stops only its file.
SERVER_ERRORS = (
    "data.damaged",
    "files.makers_busy",
    "files.no_room",
    "files.over_quota",
    "files.store_away",
    "pipeline.scanner_away",
)


def unpack(settings: Settings, whole: UploadedFile) -> Iterator[UploadedFile]:
    """Yield the files of an archive, or the file itself if it is no archive."""
    return Unpacker(settings, whole.size, MAX_FILES).unpack(whole)
