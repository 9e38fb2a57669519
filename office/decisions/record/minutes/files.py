"""The paragraphs and files of the minutes, for the command paragraph, the archive and extracts."""

from msgspec.structs import replace
from sqlalchemy import Engine

from hub.catalogue import text
from hub.clock import machine_time
from hub.settings import Settings
from office.decisions.record.account import Account
from office.decisions.record.drafting.wording import DraftParagraph
from office.decisions.record.loader import account_in
from office.decisions.record.masked_reasons import masked_paragraph
from office.decisions.record.minutes import paper
from office.decisions.record.minutes.handouts import record_export
from office.decisions.record.minutes.queries import load_history, load_settings, minutes_of
from office.decisions.record.minutes.rules import paragraphs_of
from office.kit.files.content import read_stored_file
from office.text.official.files import MAKERS, read_blocks
from office.text.official.prose import words_of
from office.text.privacy.private_details import mask_private

NAME = "bien-ban"


def final_paragraphs(
    settings: Settings, office: Engine, session: int, account: Account
) -> list[DraftParagraph]:
    """Return the paragraphs with the manual edits, and with the corrections that are issued."""
    with office.connect() as connection:
        return paragraphs_of(minutes_of(connection, account, settings.language).valid)


def minutes_files(
    settings: Settings, office: Engine, session: int, account: Account | None = None
) -> dict[str, bytes]:
    """Return the files of the submitted minutes and issued corrections, or else a marked draft.

    This is not for a hub's own process. Passing `account` saves reading the open part again.
    """
    with office.connect() as connection:
        course = load_history(connection, session)
    papers = course.issued or course.standing
    if not papers or any(edition.withheld for edition in papers):
        account = account or account_in(settings, office, session)
        mark = text(settings.language, "minutes.mark_draft")
        return _unsigned(settings, office, account, f"{NAME}-du-thao", mark)
    return {
        f"{name_of(edition.subject)}.{kind}": read_stored_file(settings, getattr(edition, kind))
        for edition in papers
        for kind in MAKERS
    }


def abridged_files(settings: Settings, office: Engine, account: Account) -> dict[str, bytes]:
    """Return the files of an unsigned copy, in place of minutes that state personal reasons."""
    mark = text(settings.language, "minutes.mark_abridged")
    return _unsigned(settings, office, account, f"{NAME}-luoc", mark, masks=True)


def masked_files(settings: Settings, office: Engine, account: Account) -> dict[str, bytes]:
    """Return the files for the ordinary archive. Only issued minutes may hold private details."""
    with office.connect() as connection:
        course = load_history(connection, account.session)
    papers = course.issued or course.standing
    if papers and not any(edition.withheld for edition in papers):
        files = minutes_files(settings, office, account.session, account)
        if course.issued or not _has_private_details(files[f"{NAME}.docx"]):
            return files
    mark = text(settings.language, "minutes.mark_draft")
    return _unsigned(settings, office, account, f"{NAME}-du-thao", mark, masks=True)


def _has_private_details(docx: bytes) -> bool:
    return any(mask_private(line) != line for line in words_of(read_blocks(docx)).splitlines())


def name_of(subject: str) -> str:
    _, _, correction = subject.partition(":correction:")
    return f"{NAME}-dinh-chinh-{correction}" if correction else NAME


def _unsigned(
    settings: Settings,
    office: Engine,
    account: Account,
    name: str,
    mark: str,
    *,
    masks: bool = False,
) -> dict[str, bytes]:
    """Return the files of the paragraphs in effect and the annexes, with a mark on each page."""
    language, now = settings.language, machine_time()
    with office.connect() as connection:
        minutes = minutes_of(connection, account, language)
        recipients = load_settings(connection, language).recipients
    entries = [
        replace(entry, paragraph=masked_paragraph(entry.paragraph)) if masks else entry
        for entry in minutes.valid
    ]
    official = paper.official_of(minutes, entries, recipients, now)
    official = replace(official, mark=" · ".join(filter(None, (mark, official.mark))))
    official = paper.with_annexes(record_export(office, account, official, now), account, language)
    return {f"{name}.{kind}": make(official) for kind, make in MAKERS.items()}
