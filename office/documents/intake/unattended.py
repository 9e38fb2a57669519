"""Files from this machine's disk, with nobody to ask: the guesses stand unless they are risky."""

from __future__ import annotations

import os
import secrets
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.catalogue.errors import describe_os_error
from hub.clock import machine_time
from hub.errors import UserError
from office.documents.intake.agenda import stored_agenda
from office.documents.intake.archives import Piece, is_junk, size_refusal
from office.documents.intake.auto_file import enqueue_sorting, needs_sorting
from office.documents.intake.names import decode_name
from office.documents.intake.operations import Delivery, take
from office.documents.intake.proposals import (
    FOR_PEOPLE,
    Way,
    file_as_document,
    file_as_version,
    move_on,
    propose,
)
from office.documents.intake.queue import active_versions, in_stage, select_arrivals, why_of
from office.documents.intake.tables import Stage, arrivals
from office.documents.operations import issue
from office.documents.pipeline.queue import pages_read
from office.documents.redaction.remarks import hidden_content
from office.documents.rules import State
from office.documents.tables import renditions, versions
from office.kit.changes import change
from office.kit.pieces import pieces

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence
    from pathlib import Path

    from sqlalchemy import Connection, Engine

    from hub.settings import Settings
    from office.documents.intake.queue import Arrival


class Result(Struct, frozen=True, kw_only=True):
    """What became of a file. `outcome` is a `Stage`, or "issued"."""

    file: str
    outcome: str
    message: str
    document: int | None = None
    version: int | None = None
    item: str | None = None
    title: str | None = None


def files_under(paths: Iterable[Path]) -> list[tuple[Path, str]]:
    """Return each file with its path from the folder that was named, PDFs first.

    A source that comes after its PDF is left out as the same text, and makes no version.
    """
    results = []
    for path in paths:
        inside = sorted(path.rglob("*")) if path.is_dir() else [path]
        told = (
            (entry, _format_path(entry.absolute().relative_to(path.absolute().parent)))
            for entry in inside
        )
        results += [
            entry
            for entry in told
            if entry[0].is_file() and not is_junk(entry[1].split("/", 1)[-1])
        ]
    return sorted(results, key=lambda entry: entry[0].suffix.lower() != ".pdf")


def _format_path(path: Path) -> str:
    return "/".join(decode_name(os.fsencode(part)) for part in path.parts)


class UnattendedImport:
    """One run of the command. Run again, it takes up the files that an earlier one left."""

    def __init__(self, office: Engine, settings: Settings, delivery: Delivery) -> None:
        self._office, self._settings, self._delivery = office, settings, delivery
        self._run, self._by = secrets.token_hex(8), ActingUser(delivery.owner, "")
        self._own = arrivals.c.origin.startswith(self._run)
        own_renditions = select(arrivals.c.rendition).where(self._own).correlate(None)
        self._followed = arrivals.c.rendition.in_(own_renditions)

    def hand_in(self, number: int, path: Path, message: str) -> None:
        where = f"{self._run}-{number}", message
        try:
            size, content = path.stat().st_size, path.open("rb")
        except OSError as shut:
            error = UserError(
                "intake.unopened", why=describe_os_error(self._settings.language, shut)
            )
            take(self._office, self._settings, self._delivery, Piece(*where, 0, error))
            return
        with content:
            whole = Piece(*where, size, size_refusal(self._settings, size) or content)
            take(self._office, self._settings, self._delivery, whole)

    def progress(self) -> tuple[int, int]:
        """Return how many files have been read, and how many there are."""
        with self._office.connect() as connection:
            is_stalled = needs_sorting(connection)
            total = connection.execute(select(func.count()).where(self._own)).scalar_one()
            read = total - len(self._in(connection, Stage.READING))
        if is_stalled:
            with write(self._office) as connection:
                enqueue_sorting(connection)
        return read, total

    def page_progress(self) -> tuple[int, int]:
        """Return how many pages have been read, and how many the files opened so far have."""
        ours = renditions.c.id.in_(select(arrivals.c.rendition).where(self._own))
        working = select(renditions.c.id).where(ours, renditions.c.state == "working")
        with self._office.connect() as connection:
            read = pages_read(connection, working)
            query = select(*renditions.c["id", "state", "pages"]).where(ours)
            rows = connection.execute(query).all()
        done = sum(read.get(row.id, 0) if row.state == "working" else row.pages for row in rows)
        return done, sum(row.pages for row in rows)

    def accept(self) -> None:
        """Do with each doubtful file what is proposed; one of no sure item is the session's."""
        with self._office.connect() as connection:
            waiting = self._in(connection, Stage.REVIEW)
            agenda = stored_agenda(connection, self._delivery.session)
        for file in (row for row in waiting if why_of(row).key not in FOR_PEOPLE):
            with change(self._office, self._by, machine_time()) as tx:
                proposal = propose(tx.connection, file, agenda)
                if proposal.way is Way.ASIDE:
                    move_on(tx.connection, file, Stage.ASIDE)
                elif proposal.way is Way.VERSION:
                    usual = text(self._settings.language, proposal.reason)
                    file_as_version(tx, file, proposal, usual)
                else:
                    file_as_document(tx, file, proposal.facts(file.session, proposal.item or ""))

    def issue(self) -> None:
        """Issue what is filed: of several versions of a document, the newest."""
        condition = versions.c.rendition.in_(select(arrivals.c.rendition).where(self._own))
        query = active_versions(self._delivery.session).order_by(versions.c.number)
        with self._office.connect() as connection:
            ours = [row.id for row in connection.execute(query.where(condition))]
        for piece in pieces(ours):
            with change(self._office, self._by, machine_time()) as tx:
                newest = {row.document: row for row in tx.connection.execute(query)}
                due = {row.id for row in newest.values() if row.state != State.ISSUED}
                for version in filter(due.__contains__, piece):
                    issue(tx, version)

    def results(self, language: str) -> Iterator[Result]:
        with self._office.connect() as connection:
            standing = connection.execute(active_versions(self._delivery.session))
            filed = {version.rendition: version for version in standing}
            numbers = {
                point.id: point.number
                for point in stored_agenda(connection, self._delivery.session)
            }
            originals = self._in(connection, Stage.REVIEW, Stage.FAILED, Stage.ERASED, Stage.ASIDE)
            rows = connection.execute(select_arrivals(self._own)).all()
        unfiled = {file.rendition: file for file in originals}
        for file in rows:
            version = filed.get(file.rendition)
            if version:
                yield _filed(file, version, numbers.get(version.item), language)
            elif (row := unfiled.get(file.rendition, file)).stage != Stage.CLOSED:
                yield _unfiled(row, language)

    def _in(self, connection: Connection, *stages: Stage) -> Sequence[Arrival]:
        wanted = in_stage(self._delivery.session, *stages) & self._followed
        return connection.execute(select_arrivals(wanted)).all()


def _unfiled(file: Arrival, language: str) -> Result:
    reason = why_of(file)
    message = text(language, reason.key, **reason.values)
    if file.stage in (Stage.REVIEW, Stage.ASIDE):
        message = text(language, f"intake.shell_{file.stage}", doubt=message)
    outcome = Stage.FAILED if file.stage == Stage.REFUSED else file.stage
    name = file.name or text(language, "intake.erased")
    return Result(file=name, outcome=outcome, message=message)


def _filed(file: Arrival, version: Arrival, number: int | None, language: str) -> Result:
    doubt = text(language, why_of(file).key)
    said = [
        text(language, f"documents.kind_{version.kind}"),
        text(language, "intake.shell_item", number=number) if number else "",
        text(language, f"documents.state_{version.state}"),
        text(language, "intake.shell_copy") if file.stage == Stage.COPY else "",
        text(language, "intake.shell_check", doubt=doubt) if file.why else "",
        *(
            text(language, remark.key, **remark.values)
            for remark in hidden_content(version.remarks)
        ),
    ]
    facts = {"document": version.document, "item": version.item, "title": version.title}
    outcome = "issued" if version.state == State.ISSUED else Stage.FILED
    message = " · ".join(filter(None, said))
    return Result(file=file.name, outcome=outcome, message=message, version=version.id, **facts)
