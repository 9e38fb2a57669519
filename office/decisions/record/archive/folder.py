"""Writes a session's archive into an empty folder, and checks it as its readers will."""

from collections.abc import Callable
from functools import partial
from pathlib import Path

import msgspec
from sqlalchemy import Engine

from hub.clock import machine_time
from hub.errors import UserError
from hub.record.moments import moment
from hub.settings import Settings
from office.decisions.record.account import Part
from office.decisions.record.archive import documents, papers, recordings, verify
from office.decisions.record.archive.akoma import debate_xml
from office.decisions.record.archive.holdings import ArchiveWriter, Group
from office.decisions.record.archive.index_page import notices, write_front
from office.decisions.record.archive.office_rows import write_rows
from office.decisions.record.archive.record import (
    JournalWithBoxes,
    record_in,
    write_json,
    write_record,
)
from office.decisions.record.archive.secrecy import restrictions_of
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.drafting.wording import Wording
from office.decisions.record.loader import account_in
from office.decisions.record.masked_reasons import masked_account, masked_paragraph
from office.decisions.record.minutes.earlier_papers import (
    VERSIONS_WITH_REASONS,
    WITH_REASONS,
    read_papers,
)
from office.decisions.record.minutes.files import final_paragraphs

SCHEMA, METADATA, SUMS = "nghitruong-archive/1", "metadata.json", "SHA256SUMS"


class Summary(msgspec.Struct, frozen=True, kw_only=True):
    session: int
    name: str
    head: str
    whole: bool
    events: int
    withheld: int
    files: int
    drafts: int  # minutes and resolutions that are not issued yet
    notices: tuple[str, ...]


def write_archive(
    settings: Settings,
    office: Engine,
    wanted: tuple[int, Part],
    folder: Path,
    progress: Callable[[int, int], None] = lambda *_: None,
) -> Summary:
    """Write a session's archive. `wanted` is the session and the part.

    It must not run in a hub's own process. After an exception the folder must be thrown away.
    """
    before, account = restrictions_of(office, *wanted), account_in(settings, office, *wanted)
    account = masked_account(account) if account.part is Part.OPEN else account
    record, writer = record_in(settings, account), ArchiveWriter(settings, office, account, folder)
    if account.part is Part.OPEN:
        read_papers(office, settings, account)
        with office.connect() as connection:
            writer.private_papers = frozenset(connection.scalars(WITH_REASONS))
            writer.private_versions = frozenset(connection.scalars(VERSIONS_WITH_REASONS))
    steps = _steps(writer, record)
    for done, step in enumerate(steps):
        progress(done, len(steps))
        step()
    if restrictions_of(office, *wanted) != before:
        raise UserError("archive.changed")
    return _summary(writer, record)


def _steps(writer: ArchiveWriter, record: JournalWithBoxes) -> list[Callable[[], None]]:
    """Return the steps that write the archive, in order."""
    versions, recorded = documents.issued_versions(writer), recordings.recorded_files(writer)
    spoken, is_whole = recordings.spoken_in(writer), writer.account.part is Part.WHOLE
    return [
        partial(write_record, writer.folder, record),
        partial(papers.add_minutes, writer),
        partial(papers.add_closed_minutes, writer),
        *(
            partial(papers.add_resolution, writer, resolution)
            for resolution in papers.adopted(writer)
        ),
        partial(papers.add_annexes, writer),
        partial(papers.add_others, writer),
        *(partial(documents.add_document, writer, row) for row in versions),
        *(partial(recordings.add_recording, writer, *entry) for entry in recorded.items()),
        partial(recordings.add_transcripts, writer, spoken),
        partial(_add_debate, writer, spoken),
        *([partial(write_rows, writer, versions, spoken)] if is_whole else []),
        partial(_write_metadata, writer, record),
        partial(write_front, writer, record, spoken, recorded),
        partial(_seal, writer.folder),
    ]


def _add_debate(writer: ArchiveWriter, spoken: recordings.Spoken) -> None:
    account = writer.account
    if account.part is Part.OPEN:
        final = final_paragraphs(writer.settings, writer.office, account.session, account)
        lines = list(map(masked_paragraph, final))
    else:
        transcripts = {speech: speech_text for speech, (speech_text, _) in spoken.items()}
        lines = list(draft(account, Wording(writer.language), transcripts))
    writer.put("akn/debate.xml", debate_xml(account, lines, writer.language))


def _write_metadata(writer: ArchiveWriter, record: JournalWithBoxes) -> None:
    """Number the papers, and write `metadata.json` and `session.json`."""
    account, listed = writer.account, []
    for place, holding in enumerate(writer.holdings, 1):
        holding.code = f"{account.session}.{place:03}"
        listed.append({k: v for k, v in msgspec.structs.asdict(holding).items() if k != "text"})
    facts: dict[str, object] = {"schema": SCHEMA, "made_at": moment(machine_time())}
    facts |= {
        "session": account.session,
        "about": account.export.session,
        "head": account.export.head,
    }
    facts |= {"whole": account.part is Part.WHOLE, "withheld": len(record.withheld)}
    facts |= {"notices": list(notices(writer, record)), "records": listed}
    write_json(writer.folder / METADATA, facts)
    write_json(writer.folder / "session.json", account.export)


def _seal(folder: Path) -> None:
    """Verify the written journal, and write the hashes of all files."""
    verify.read_journal(folder, [])
    lines = (f"{digest}  {path}\n" for path, digest in verify.hashes(folder).items())
    (folder / SUMS).write_bytes("".join(lines).encode())


def _summary(writer: ArchiveWriter, record: JournalWithBoxes) -> Summary:
    account, signed = writer.account, (Group.MINUTES, Group.RESOLUTIONS)
    return Summary(
        session=account.session,
        name=account.export.session.name,
        head=account.export.head.digest,
        whole=account.part is Part.WHOLE,
        events=len(record.rows),
        withheld=len(record.withheld),
        files=sum(path.is_file() for path in writer.folder.rglob("*")),
        drafts=sum(
            holding.group in signed and holding.status == "draft" for holding in writer.holdings
        ),
        notices=tuple(notices(writer, record)),
    )
