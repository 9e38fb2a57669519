"""Hands out the documents and recordings that a published session names, and no others."""

from collections.abc import Iterator
from io import BytesIO
from typing import IO
from zipfile import ZipFile, ZipInfo

from starlette.responses import Response

from hub.web.download import file_response, safe_name
from office.kit.files.content import storage_key, stored_content
from office.kit.files.store import Store, open_store
from office.kit.formats import parse_id
from office.kit.shortcuts import truthy_or_404
from office.public.publishing.sessions.public import Session
from office.sessions.documents.redaction.outbound import outbound_content, outbound_file
from portal.kit.requests import PortalRequest
from portal.sessions.context import get_session

BUNDLES_AN_HOUR = 20
TITLE_LETTERS = 100  # Windows cannot unpack long paths


def document(request: PortalRequest) -> Response:
    id = parse_id(request.path["document"])
    result = truthy_or_404(
        next((entry for entry in get_session(request).documents if entry.id == id), None)
    )
    return file_response(
        outbound_content(request.office, request.settings, result.file),
        f"{result.title}.pdf",
        inline=True,
    )


def sound(request: PortalRequest) -> Response:
    speech = truthy_or_404(get_session(request).speech_by_id.get(request.path["speech"]))
    content = stored_content(request.settings, truthy_or_404(speech.clip))
    name = f"{speech.at:%Y-%m-%d %H%M} {speech.speaker}.mp3"
    return file_response(content, name, inline=True, media_type="audio/mpeg")


def all_documents(request: PortalRequest) -> Response:
    session = get_session(request)
    request.limit("documents", BUNDLES_AN_HOUR)
    office, settings = request.office, request.settings
    files = [outbound_file(office, settings, entry.file) for entry in session.documents]
    for file in truthy_or_404(files):
        stored_content(settings, file)  # refuses while a page can still say why
    return file_response(_packed(open_store(settings), session, files), f"{session.name}.zip")


class _ZipBuffer(BytesIO):
    """A buffer from which an archive is streamed.

    Its `tell` fails, so that `ZipFile` treats it as unseekable and never goes back to sent bytes.
    """

    def tell(self) -> int:
        raise OSError

    def copy(self, member: IO[bytes], chunks: Iterator[bytes]) -> Iterator[bytes]:
        """Write chunks to a member of the archive, and yield the archive's bytes after each."""
        for chunk in chunks:
            member.write(chunk)
            yield self.drain()

    def drain(self) -> bytes:
        """Return what was written since the last call, and empty the buffer."""
        content = self.getvalue()
        self.truncate(self.seek(0))
        return content


def _packed(store: Store, session: Session, files: list[str]) -> Iterator[bytes]:
    buffer, published_at = _ZipBuffer(), truthy_or_404(session.published).timetuple()[:6]
    with ZipFile(buffer, "w") as archive:
        for place, (entry, file) in enumerate(zip(session.documents, files, strict=True), 1):
            name = safe_name(f"{place:03} {entry.title[:TITLE_LETTERS]}.pdf")
            with archive.open(ZipInfo(name, published_at), "w") as member:
                yield from buffer.copy(member, store.read(storage_key(file)))
    yield buffer.drain()
