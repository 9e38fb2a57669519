"""Reads all that leaves, and notes where each mark is seen."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from io import BytesIO
from pathlib import Path
from urllib.parse import urlsplit
from zipfile import ZipFile

import httpx

from office.administration.admin.backups.jobs import BACK_UP
from office.decisions.record.account import Part
from office.decisions.record.archive.jobs import PACK
from office.kit.files.content import read_stored_file
from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import Worker
from office.papers.outgoing.tables import outgoing
from portal.application import pages
from tests.hub.meeting.sentences import CLERK
from tests.office.public.publishing.crawling import SEARCHES, crawl, unpacked
from tests.office.public.publishing.marked import IN_PRIVATE, Place, Scene
from tests.office.public.publishing.marks.judging import Sightings
from tests.office.public.publishing.marks.planting import Planted, marks_in
from tests.office.public.publishing.marks.sittings import GUEST
from tests.office.public.publishing.planting import data_key
from tests.office.sessions.documents.papers import Papers
from tests.simulation.council import SHARED_LINK, Council
from tests.simulation.offers import offers_on, post
from tests.simulation.people import CITIZEN, DEPARTMENT
from tests.simulation.steps import Sending
from tests.support.form_walk import kind_of

OF_A_GUEST = re.compile(r"/(my|shelf|invitation|task|calendar)\b")
OF_A_KIND = 2


class Reader:
    def __init__(self, council: Council) -> None:
        self.council, self.server = council, council.server
        self.papers = Papers(self.server.office, self.server.settings)
        self.open_session = 0
        self.sessions: list[int] = []  # with closed parts: the council's, then the committee's
        self.versions: list[int] = []
        self.links: set[str] = set()  # from mails
        self.seen: Sightings = defaultdict(list)

    def read_all(self, disk: Path) -> None:
        self.read_portal()
        self.read_guests_pages()
        self.read_papers()
        self.read_archive(self.open_session)
        self.read_archive(self.sessions[0])
        self.read_disk(disk)

    def note(self, place: Place, where: str, content: bytes) -> None:
        for planted in marks_in(where.encode() + b" " + content):
            self.seen[planted, place].append(where)

    def _browser(self, person: str) -> httpx.Client:
        people = self.council.people
        people.keep_signed_in(people.present[person])
        return people.present[person].browser

    def _read(self, person: str, paths: list[str], follows=bool) -> dict[str, bytes]:
        answers = crawl(self._browser(person), paths, follows)
        failed = [path for path, (status, _) in answers.items() if status == 500]
        assert not failed, failed
        return {path: content for path, (_, content) in answers.items()}

    def read_portal(self) -> None:
        """Read the pages, the feeds and the open data."""
        self._browser(CITIZEN).headers.update(data_key(self.papers))
        paths = [f"/search?q={words}" for words in SEARCHES]
        sessions = self.open_session, *self.sessions
        for page in (it for it in pages() if it.get and not it.streams):
            paths += [page.path.replace("{session}", str(it)) for it in sessions]
        for session in self.sessions:
            paths += [f"/sessions/{session}/documents/{it}" for it in self.versions]
        paths = [path for path in paths if "{" not in path]
        for path, content in self._read(CITIZEN, paths, _few_of_a_kind(self.sessions)).items():
            self.note(Place.PORTAL, path, content)
        naming = self.seen[Planted("Session.name", Scene.OPEN), Place.PORTAL]
        assert {"sessions", "feeds", "data"} <= {path[1:].split("/")[0] for path in naming}

    def read_mails(self) -> None:
        """Read the mails that have left. Only outsiders have an address here."""
        while not self.server.postbox.mails.empty():
            mail = self.server.postbox.mails.get()
            parts = (it.get_payload(decode=True) for it in mail.walk() if not it.is_multipart())
            content = b"\n".join(map(unpacked, parts)).replace(b"\r\n ", b"")  # calendars fold
            self.note(Place.MAILS, f"{mail['To']}: {mail['Subject']}", content)
            self.links.update(re.findall(SHARED_LINK, content.decode(errors="ignore")))

    def read_guests_pages(self) -> None:
        """Read what a guest gets with an account, and an outsider with a link from a mail."""
        self.read_mails()
        paths = ["/my", "/my/notices", "/my/calendar/feed/ics", "/shelf/search?q=bao+cao"]
        for session in self.sessions:
            paths += [f"/shelf?session={session}", f"/shelf/brief?session={session}"]
            paths += [f"/my/briefs/{session}", f"/my/invitations/{session}"]
            paths += [f"/my/papers/{session}/{name}" for name in ("conclusions", "minutes")]
        parts = "", "/pdf", "/pages/1/words"
        paths += [f"/shelf/versions/{it}{part}" for it in self.versions for part in parts]
        linked = [*self.links]
        linked += [f"{link}/files/{it}" for link in self.links for it in self.versions]
        for person, own in ((GUEST, paths), (DEPARTMENT, linked)):
            for path, content in self._read(person, own, _is_a_guests).items():
                self.note(Place.GUESTS, path, content.replace(b"\r\n ", b""))

    def read_papers(self) -> None:
        """Read what was issued, the convening notice, the invitation and the annexes."""
        session, committee = self.sessions
        annexes = f"/office/sessions/{session}/annexes"
        paths = [f"/office/sessions/{session}/convening/file", annexes]
        paths += [f"/office/meetings/{committee}/invitation"]
        for path, content in self._read(
            CLERK, paths, re.compile(f"{annexes}/files/").match
        ).items():
            if path != annexes:
                self.note(Place.PAPERS, path, content)
        issued = outgoing.select().where(outgoing.c.session.in_(self.sessions))
        with self.server.office.connect() as connection:
            rows = connection.execute(issued.filter_by(state="issued")).all()
        for row in rows:
            for digest in filter(None, (row.pdf, row.docx)):
                content = unpacked(read_stored_file(self.server.settings, digest))
                self.note(Place.PAPERS, row.subject, content)

    def read_archive(self, session: int) -> None:
        """Make the ordinary archive of a session, and open each of its files."""
        path, clerk = f"/office/sessions/{session}/archive", self._browser(CLERK)
        person = self.council.people.present[CLERK]
        [offer] = [it for it in offers_on(self.council.open(person, path)) if it.action == path]
        post(person, offer, Sending(action=path, button=offer.button, label=""), {})
        Worker(self.server.office, self.server.settings, [PACK[Part.OPEN]]).run_due()
        with ZipFile(BytesIO(clerk.get(f"{path}/{Part.OPEN}").content)) as archive:
            for name in archive.namelist():
                self.note(Place.ARCHIVE, name.partition("/")[2], unpacked(archive.read(name)))

    def read_disk(self, mount: Path) -> None:
        """Read the backup disk. The same reading finds the marks in what was backed up."""
        for name, content in _files_in(mount):
            self.note(Place.BACKUP, name, content)
        done = jobs.select().filter_by(kind=BACK_UP.name, state="done")
        with self.server.office.connect() as connection:
            assert connection.execute(done).first(), "no backup was made"
        stored = _files_in(self.server.settings.data_dir, "live.*")
        found = {planted.scene for _, content in stored for planted in marks_in(content)}
        assert found >= {Scene.OPEN, *IN_PRIVATE}


def _files_in(folder: Path, names: str = "*") -> Iterator[tuple[str, bytes]]:
    for file in folder.rglob(names):
        if file.is_file():
            yield file.name, unpacked(file.read_bytes())


def _is_a_guests(link: str) -> bool:
    return bool(OF_A_GUEST.match(link)) and not urlsplit(link).query


def _few_of_a_kind(sessions: list[int]) -> Callable[[str], bool]:
    """Return which links to follow: all into these sessions, and a few of each other kind.

    The portal's own leak test reads every row and filter of the rest.
    """
    own, followed = tuple(f"/sessions/{it}/" for it in sessions), defaultdict(set)

    def follows(link: str) -> bool:
        if link.startswith(own) and "?" not in link:
            return True
        if len(alike := followed[kind_of(link), link.startswith(own)]) < OF_A_KIND:
            alike.add(link)
        return link in alike and not link.startswith("/sessions/1/")

    return follows
