"""Hands out the documents and recordings that a published session names, and no others."""

from __future__ import annotations

from io import BytesIO
from typing import IO, TYPE_CHECKING
from zipfile import ZipFile, ZipInfo

from hub.web.download import file_answer, safe_name
from office.kit.files.content import kept_content, key_of
from office.kit.files.store import open_store
from office.kit.written import id_in
from portal.sessions.showing import asked_session, required

if TYPE_CHECKING:
    from collections.abc import Iterator

    from starlette.responses import Response

    from office.kit.files.store import Store
    from office.publishing.sessions.public import Session
    from portal.kit.visit import Visit

BUNDLES_AN_HOUR = 20
TITLE_LETTERS = 100  # Windows cannot unpack long paths


def document(visit: Visit) -> Response:
    id = id_in(visit.path["document"])
    found = required(next((it for it in asked_session(visit).documents if it.id == id), None))
    return file_answer(kept_content(visit.settings, found.file), f"{found.title}.pdf", inline=True)


def sound(visit: Visit) -> Response:
    speech = required(asked_session(visit).speech_by_id.get(visit.path["speech"]))
    content = kept_content(visit.settings, required(speech.clip))
    name = f"{speech.at:%Y-%m-%d %H%M} {speech.speaker}.mp3"
    return file_answer(content, name, inline=True, media_type="audio/mpeg")


def all_documents(visit: Visit) -> Response:
    session = asked_session(visit)
    visit.limit("documents", BUNDLES_AN_HOUR)
    for one in required(session.documents):
        kept_content(visit.settings, one.file)  # refuses while a page can still say why
    return file_answer(_packed(open_store(visit.settings), session), f"{session.name}.zip")


class _Spout(BytesIO):
    """Cannot say where it is, so that `ZipFile` never goes back to what has been sent."""

    def tell(self) -> int:
        raise OSError

    def through(self, member: IO[bytes], chunks: Iterator[bytes]) -> Iterator[bytes]:
        for chunk in chunks:
            member.write(chunk)
            yield self.drained()

    def drained(self) -> bytes:
        content = self.getvalue()
        self.truncate(self.seek(0))
        return content


def _packed(store: Store, session: Session) -> Iterator[bytes]:
    spout, made = _Spout(), required(session.published).timetuple()[:6]
    with ZipFile(spout, "w") as archive:
        for place, one in enumerate(session.documents, 1):
            name = safe_name(f"{place:03} {one.title[:TITLE_LETTERS]}.pdf")
            with archive.open(ZipInfo(name, made), "w") as member:
                yield from spout.through(member, store.read(key_of(one.file)))
    yield spout.drained()
