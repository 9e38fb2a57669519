"""Take the small files of the certificate forms."""

from hub.errors import UserError
from hub.web.requests import PageRequest

MAX_BYTES = 256 << 10
MAX_NAME_LENGTH = 100


def uploaded_files(request: PageRequest) -> list[tuple[str, bytes]]:
    files = [(file.name[:MAX_NAME_LENGTH], file.content) for file in request.uploads if file.name]
    if not files:
        raise UserError("admin.choose_file")
    if sum(len(content) for _, content in files) > MAX_BYTES:
        raise UserError("admin.file_too_large")
    return files
