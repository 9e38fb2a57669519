"""The job that makes a rendition.

Each page is stored in its own transaction, so a retry continues there.
"""

from collections.abc import Iterator
from contextlib import AbstractContextManager, closing, contextmanager, suppress
from io import BytesIO
from itertools import chain
from time import monotonic
from typing import IO

from sqlalchemy import Connection, select
from sqlalchemy.exc import NoResultFound

from db.engine import write
from hub.auth.keys import load_key
from hub.errors import UserError
from office.kit.database.records import fetch_first
from office.kit.files import viruses
from office.kit.jobs import Job, Retry
from office.kit.jobs.args import RenditionArgs
from office.kit.jobs.kinds import Interrupted
from office.kit.jobs.queue import give_way
from office.kit.notices import notify
from office.kit.registry import job_kinds
from office.sessions.documents.content import Remark
from office.sessions.documents.page_tiles import replace_tiles
from office.sessions.documents.pipeline import parts, results, sanitizer, workspace
from office.sessions.documents.pipeline.converter import SecretWatermark, Workspace, convert
from office.sessions.documents.pipeline.erasure import discard, erase
from office.sessions.documents.pipeline.holding import held_path, hold
from office.sessions.documents.pipeline.parallel import render_pages
from office.sessions.documents.pipeline.queue import fail, reopen
from office.sessions.documents.pipeline.tables import RenditionWork, unfinished
from office.sessions.documents.pipeline.traces import overwrite_deleted
from office.sessions.documents.rendering.messages import RenderedPage, Survey
from office.sessions.documents.tables import pages, renditions

TURN_SECONDS = 20.0  # then other jobs go first: two long scans would hold up the whole office


class _Work(RenditionWork, frozen=True):
    source: str


def make(job: Job[RenditionArgs]) -> None:
    """Make a rendition's pages, leaving it ready, failed, held or erased."""
    rendition = job.args.rendition
    with write(job.office) as connection:
        job.require_lease(connection)
        both = select(unfinished, renditions.c.source).join_from(unfinished, renditions)
        work = fetch_first(connection, _Work, both.where(unfinished.c.job == job.id))
        if work is None:  # an earlier attempt ended before it could say so
            return
        reopen(connection, rendition)
    try:
        with _open_workspace(job) as bench:
            RenditionBuilder(job, work, bench).run()
    except Retry:
        raise
    except UserError as error:
        _record_failure(job, work, error)


def _open_workspace(job: Job) -> AbstractContextManager[Workspace]:
    """Open a workspace whose conversion stops once the job has lost its lease."""

    def still_wanted() -> None:
        with write(job.office) as connection:
            job.require_lease(connection)

    return workspace.open_bench(job.settings, still_wanted)


def _record_failure(job: Job, work: _Work, error: UserError) -> None:
    infected = error.reason == viruses.INFECTED
    with write(job.office) as connection:
        job.require_lease(connection)
        fail(connection, work.rendition, Remark(error.reason, error.values))
        if infected:  # nobody is to download it
            connection.execute(renditions.update().filter_by(id=work.rendition).values(source=None))
    if infected:
        discard(job.office, job.settings, [work.source])


class RenditionBuilder:
    def __init__(self, job: Job, work: _Work, bench: Workspace) -> None:
        self._job, self._work, self._bench = job, work, bench
        self._id: int = work.rendition
        self._is_source = True  # which of the two files is the PDF

    def run(self) -> None:
        """Convert the file and render the missing pages.

        Erase all if one has a secrecy stamp, and hold the file if one may have.
        """
        job, with_ocr = self._job, not parts.lacking(parts.OCR)
        try:
            survey = self._open_again(self._work.pdf) if self._work.pdf else self._convert()
        except SecretWatermark:
            return self._erase(1)
        with job.office.connect() as connection:
            query = select(pages.c.number).filter_by(rendition=self._id)
            done = set(
                connection.scalars(query.where(pages.c.text.is_not(None)) if with_ocr else query)
            )
        numbers = sorted(set(range(1, survey.pages + 1)) - done)
        job.progress(len(done), survey.pages)
        began = monotonic()
        one_core = job.settings.on_province_server  # its slot stands for one
        rendered = render_pages(self._bench, self._is_source, numbers, with_ocr, one_core=one_core)
        doubtful: list[int] = []
        with closing(rendered):
            for number, page in zip(numbers, rendered, strict=True):
                if page.stamped and not page.doubtful:
                    rendered.close()
                    return self._erase(number)
                doubtful += [number] * (page.doubtful and not self._work.released)
                if not doubtful:  # after one, the rest is only searched for a sure stamp
                    self._publish(number, page, with_ocr)
                if number < survey.pages:
                    job.progress(number, survey.pages)
                if number < survey.pages and not doubtful and monotonic() - began > TURN_SECONDS:
                    give_way(job, job_kinds())
        return self._hold(doubtful) if doubtful else self._finish(survey)

    def _hold(self, pages: list[int]) -> None:
        """Hold the file for a doubtful mark on these pages, and ask the job's owner about it."""
        job = self._job
        with self._write_if_leased() as connection:
            made = hold(connection, self._id, job.owner, pages)
            if job.owner:
                link = held_path(self._id)
                notify(connection, job.owner, "pipeline.held_notice", job.now, link=link)
        discard(job.office, job.settings, made)
        overwrite_deleted(job.office)

    def _finish(self, survey: Survey) -> None:
        """Build the table of contents, remove hidden content, and mark the rendition as ready."""
        job = self._job
        with job.office.connect() as connection:
            query = select(*unfinished.c["hiding", "trimming"]).filter_by(rendition=self._id)
            hiding, trimming = connection.execute(query).first() or ((), ())  # it may be erased
            bookmarks = [] if hiding else survey.bookmarks  # one may repeat a hidden heading
            outline = results.read_outline(connection, self._id, bookmarks)
        has_copy, remarks = sanitizer.clean(
            job, self._bench.child, self._id, hiding or (), trimming or ()
        )
        cleaned = [self._save(self._bench.made)] if has_copy else []
        with self._write_if_leased(*cleaned) as connection:
            earlier = results.finish(connection, self._id, outline, remarks, *cleaned)
        discard(job.office, job.settings, earlier)

    def _open_again(self, pdf: str) -> Survey:
        self._fetch(pdf)
        return self._bench.child.ask(Survey, "open", True)

    def _convert(self) -> Survey:
        type = self._fetch(self._work.source)
        is_scanned = viruses.scan(self._job.settings, self._bench.source)
        scanned = [] if is_scanned else [Remark("pipeline.not_scanned")]
        is_source, survey, remarks = convert(self._bench, type, self._password())
        self._is_source = is_source
        result = [] if is_source else [self._save(self._bench.made)]
        with self._write_if_leased(*result) as connection:
            pdf = result[0] if result else self._work.source
            results.note_pdf(connection, self._id, pdf, survey.pages, [*remarks, *scanned])
        return survey

    def _password(self) -> str:
        if not (sealed := self._work.password):
            return ""
        key = load_key(self._job.settings.keys_dir)
        with suppress(ValueError):  # the key was lost since; the clerk is asked again
            return key.unseal(bytes.fromhex(sealed)).decode()
        return ""

    def _publish(self, number: int, page: RenderedPage, with_ocr: bool) -> None:
        """Store a rendered page with its pictures and tiles."""
        pictures = self._save(BytesIO(page.picture)), self._save(BytesIO(page.thumbnail))
        tiles = [[self._save(BytesIO(tile)) for tile in row] for row in page.tiles]
        with self._write_if_leased(*pictures, *chain(*tiles)) as connection:
            earlier = results.add_page(connection, self._id, number, page, pictures, with_ocr)
            earlier += replace_tiles(connection, self._id, number, tiles)
        discard(self._job.office, self._job.settings, earlier)

    def _erase(self, page: int) -> None:
        job = self._job
        with suppress(Retry):  # a job of its own finishes it
            erase(job.office, job.settings, self._id, page=page)
        if job.owner:
            with write(job.office) as connection:
                notify(
                    connection,
                    job.owner,
                    "pipeline.secret_found",
                    job.now,
                    link="/office",
                    page=page,
                )

    def _fetch(self, digest: str) -> str:
        """Copy a stored file into the workspace, and return its type."""
        try:
            return workspace.fetch(self._job.office, self._job.settings, self._bench, digest)
        except NoResultFound:
            self._bench.still_wanted()  # an erasure takes the file, and the job's lease with it
            raise

    def _save(self, content: IO[bytes]) -> str:
        return workspace.store(self._job.office, self._job.settings, content, self._job.now)

    @contextmanager
    def _write_if_leased(self, *saved: str) -> Iterator[Connection]:
        """Open a transaction if the job still holds its lease.

        If the rendition was erased meanwhile, delete the files that were just `saved`.
        """
        try:
            with write(self._job.office) as connection:
                self._job.require_lease(connection)
                yield connection
        except Interrupted:
            if self._is_erased():
                discard(self._job.office, self._job.settings, saved)
            raise

    def _is_erased(self) -> bool:
        with self._job.office.connect() as connection:
            state = connection.scalar(select(renditions.c.state).filter_by(id=self._id))
        return bool(state == "erased")
