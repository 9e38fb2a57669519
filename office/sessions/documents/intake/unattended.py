"""Imports a session's documents from this machine's disk, for the command line.

Nobody is asked: the guessed title, kind and agenda item are used, unless the file may be a state
secret.
"""

import os
import secrets
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from msgspec import Struct
from sqlalchemy import Connection, Engine, func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.catalogue.errors import describe_os_error
from hub.clock import machine_time
from hub.errors import UserError
from hub.settings import Settings
from office.kit.batching import in_batches
from office.kit.changes import change
from office.kit.database.records import fetch_all
from office.sessions.documents.intake.agenda import stored_agenda
from office.sessions.documents.intake.archives import UploadedFile, is_junk, size_refusal
from office.sessions.documents.intake.auto_file import needs_sorting, queue_sorting_if_needed
from office.sessions.documents.intake.names import decode_name
from office.sessions.documents.intake.operations import Delivery, take
from office.sessions.documents.intake.proposals import (
    FOR_PEOPLE,
    Way,
    file_as_document,
    file_as_version,
    move_to_stage,
    propose,
)
from office.sessions.documents.intake.queue import (
    IntakeDetails,
    active_versions,
    in_stage,
    list_files,
    why_of,
)
from office.sessions.documents.intake.tables import Stage, intake_files
from office.sessions.documents.operations import issue
from office.sessions.documents.pipeline.queue import pages_read
from office.sessions.documents.redaction.remarks import hidden_content
from office.sessions.documents.rules import State
from office.sessions.documents.tables import VersionDetails, renditions, versions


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

    A source file that comes after its PDF is then set aside as the same text, and makes no version.
    """
    results = []
    for path in paths:
        inside = sorted(path.rglob("*")) if path.is_dir() else [path]
        for entry in inside:
            shown = _format_path(entry.absolute().relative_to(path.absolute().parent))
            if entry.is_file() and not is_junk(shown.split("/", 1)[-1]):
                results.append((entry, shown))
    return sorted(results, key=lambda entry: entry[0].suffix.lower() != ".pdf")


def _format_path(path: Path) -> str:
    return "/".join(decode_name(os.fsencode(part)) for part in path.parts)


class UnattendedImport:
    """One run of the command. Run again, it takes up the files that an earlier one left."""

    def __init__(self, office: Engine, settings: Settings, delivery: Delivery) -> None:
        self._office, self._settings, self._delivery = office, settings, delivery
        self._run, self._by = secrets.token_hex(8), ActingUser(delivery.owner, "")
        self._of_this_run = intake_files.c.origin.startswith(self._run)
        own_renditions = select(intake_files.c.rendition).where(self._of_this_run).correlate(None)
        self._followed = intake_files.c.rendition.in_(own_renditions)

    def hand_in(self, number: int, path: Path, message: str) -> None:
        """Take in the file with this running number. `message` is its path as it is shown."""
        where = f"{self._run}-{number}", message
        try:
            size, content = path.stat().st_size, path.open("rb")
        except OSError as failure:
            error = UserError(
                "intake.unopened", why=describe_os_error(self._settings.language, failure)
            )
            take(self._office, self._settings, self._delivery, UploadedFile(*where, 0, error))
            return
        with content:
            whole = UploadedFile(*where, size, size_refusal(self._settings, size) or content)
            take(self._office, self._settings, self._delivery, whole)

    def progress(self) -> tuple[int, int]:
        """Return how many files have been read, and how many there are.

        Restart sorting if it stalled.
        """
        with self._office.connect() as connection:
            is_stalled = needs_sorting(connection)
            total = connection.execute(select(func.count()).where(self._of_this_run)).scalar_one()
            read = total - len(self._files_in(connection, Stage.READING))
        if is_stalled:
            with write(self._office) as connection:
                queue_sorting_if_needed(connection)
        return read, total

    def page_progress(self) -> tuple[int, int]:
        ours = renditions.c.id.in_(select(intake_files.c.rendition).where(self._of_this_run))
        working = select(renditions.c.id).where(ours, renditions.c.state == "working")
        with self._office.connect() as connection:
            read = pages_read(connection, working)
            query = select(*renditions.c["id", "state", "pages"]).where(ours)
            rows = connection.execute(query).all()
        done = sum(read.get(row.id, 0) if row.state == "working" else row.pages for row in rows)
        return done, sum(row.pages for row in rows)

    def accept(self) -> None:
        """Carry out the proposal for each file in review, unless only a person can settle its
        doubt.

        A file without a sure item is filed under the session as a whole.
        """
        with self._office.connect() as connection:
            waiting = self._files_in(connection, Stage.REVIEW)
            agenda = stored_agenda(connection, self._delivery.session)
        for file in (row for row in waiting if why_of(row).key not in FOR_PEOPLE):
            with change(self._office, self._by, machine_time()) as tx:
                proposal = propose(tx.connection, file, agenda)
                if proposal.way is Way.ASIDE:
                    move_to_stage(tx.connection, file, Stage.ASIDE)
                elif proposal.way is Way.VERSION:
                    default_reason = text(self._settings.language, proposal.reason)
                    file_as_version(tx, file, proposal, default_reason)
                else:
                    file_as_document(tx, file, proposal.facts(file.session, proposal.item or ""))

    def issue(self) -> None:
        """Issue each version that this run has filed, if it is the newest of its document."""
        condition = versions.c.rendition.in_(
            select(intake_files.c.rendition).where(self._of_this_run)
        )
        query = active_versions(self._delivery.session).order_by(versions.c.number)
        with self._office.connect() as connection:
            ours = [row.id for row in connection.execute(query.where(condition))]
        for file in in_batches(ours):
            with change(self._office, self._by, machine_time()) as tx:
                newest = {row.document: row for row in tx.connection.execute(query)}
                due = {row.id for row in newest.values() if row.state != State.ISSUED}
                for version in filter(due.__contains__, file):
                    issue(tx, version)

    def results(self, language: str) -> Iterator[Result]:
        with self._office.connect() as connection:
            active = fetch_all(connection, VersionDetails, active_versions(self._delivery.session))
            filed: dict[int | None, VersionDetails] = {
                version.rendition: version for version in active
            }
            numbers = {
                point.id: point.number
                for point in stored_agenda(connection, self._delivery.session)
            }
            originals = self._files_in(
                connection, Stage.REVIEW, Stage.FAILED, Stage.ERASED, Stage.ASIDE
            )
            rows = list_files(connection, self._of_this_run)
        unfiled = {file.rendition: file for file in originals}
        for file in rows:
            version = filed.get(file.rendition)
            if version:
                yield _filed_result(file, version, numbers.get(version.item), language)
            elif (row := unfiled.get(file.rendition, file)).stage != Stage.CLOSED:
                yield _unfiled_result(row, language)

    def _files_in(self, connection: Connection, *stages: Stage) -> Sequence[IntakeDetails]:
        wanted = in_stage(self._delivery.session, *stages) & self._followed
        return list_files(connection, wanted)


def _unfiled_result(file: IntakeDetails, language: str) -> Result:
    reason = why_of(file)
    message = text(language, reason.key, **reason.values)
    if file.stage in (Stage.REVIEW, Stage.ASIDE):
        message = text(language, f"intake.shell_{file.stage}", doubt=message)
    outcome = Stage.FAILED if file.stage == Stage.REFUSED else file.stage
    name = file.name or text(language, "intake.erased")
    return Result(file=name, outcome=outcome, message=message)


def _filed_result(
    file: IntakeDetails, version: VersionDetails, number: int | None, language: str
) -> Result:
    doubt = text(language, why_of(file).key)
    parts = [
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
    outcome = "issued" if version.state == State.ISSUED else Stage.FILED
    message = " · ".join(filter(None, parts))
    return Result(
        file=file.name,
        outcome=outcome,
        message=message,
        version=version.id,
        document=version.document,
        item=version.item,
        title=version.title,
    )
