"""Makes the convening notice as a DOCX.

The functions that load the Word libraries run in the background worker or in a child process of
`make_file`.
"""

from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache, partial
from typing import TYPE_CHECKING

import msgspec

from hub.catalogue import text
from hub.clock import machine_time
from hub.errors import UserError
from hub.settings import Settings
from office.kit.download import make_file
from office.kit.files.content import read_stored_file
from office.planning.convening.placeholders import (
    AGENDA,
    event_heading,
    format_placeholder,
    values_of,
)
from office.planning.convening.queries import VersionsByItem
from office.planning.convening.rules import Event, Summons, Wording
from office.sessions.documents.tables import VersionDetails
from office.sessions.members.rules import Delegate
from office.text.official.document import Annex, Paragraph, Printout, Signer, Style
from office.text.official.files import official_docx
from office.text.official.prose import blocks_of

if TYPE_CHECKING:
    from office.planning.convening.word_file import Copy

FILE_NAME = "giay-trieu-tap.docx"
BODY = ("to", "calls", "lasts", "reply")


def usual_text(language: str) -> list[str]:
    """Return the paragraphs of the built-in notice, with their placeholders."""
    return [text(language, f"convening.paper_{part}") for part in BODY]


def docx_arguments(
    settings: Settings, summons: Summons, to: Delegate | None, documents: VersionsByItem
) -> tuple[bytes | Wording, str, dict[str, str], list[Sequence[str]], str]:
    language = settings.language
    rows = agenda_rows(language, summons, documents)
    return (
        _template_of(settings, summons),
        language,
        values_of(summons, language, to),
        rows,
        summons.mark,
    )


def _template_of(settings: Settings, summons: Summons) -> bytes | Wording:
    """Return the clerk's wording, else the council's template, else no bytes for the built-in."""
    if summons.wording:
        return summons.wording
    return read_stored_file(settings, summons.template) if summons.template else b""


def _template_bytes(template: bytes | Wording, language: str) -> bytes:
    """Return as a DOCX the template that `_template_of` chose."""
    if isinstance(template, Wording):
        return usual_template(language, template)
    return template or usual_template(language)


def notice_docx(
    template: bytes | Wording,
    language: str,
    values: dict[str, str],
    rows: list[Sequence[str]],
    mark: str,
) -> bytes:
    """Return the template filled with `values`, the agenda's `rows` and any rehearsal mark."""
    from office.planning.convening.word_file import filled

    return filled(_template_bytes(template, language), values, rows, mark)


def make_copies(
    settings: Settings, summons: Summons, recipients: Sequence[tuple[Delegate, VersionsByItem]]
) -> bytes:
    """Return one DOCX with each recipient's own notice."""
    language = settings.language
    template = _template_of(settings, summons)
    copies = [
        (values_of(summons, language, to), agenda_rows(language, summons, documents))
        for to, documents in recipients
    ]
    return make_file(_copies_docx, template, language, copies, summons.mark)


def _copies_docx(
    template: bytes | Wording, language: str, copies: Sequence[Copy], mark: str
) -> bytes:
    from office.planning.convening.word_file import filled_copies

    return filled_copies(_template_bytes(template, language), copies, mark)


def check_template(template: bytes, language: str) -> bytes:
    """Return as JSON a template's first paragraphs, or why it can't be used."""
    from office.planning.convening.word_file import check_docx

    try:
        return msgspec.json.encode({"excerpt": check_docx(template, language)})
    except UserError as error:
        return msgspec.json.encode({"reason": error.reason, "values": error.values})


@lru_cache(maxsize=8)
def usual_template(language: str, wording: Wording | None = None) -> bytes:
    """Return the built-in template, in the layout of Decree 30/2020."""
    t = partial(text, language)
    slot = partial(format_placeholder, language)
    to, *body = usual_text(language)
    capacity = f"{t('convening.paper_for')}\n{slot('signer_post')}"
    template = Printout(
        language=language,
        council=slot("council"),
        reference=t("convening.paper_number"),
        dateline=f"{slot('place')}, {slot('day')}",
        kind=t("convening.title"),
        title=slot("session"),
        blocks=(Paragraph(to, Style.CENTRED), *map(Paragraph, body), Paragraph(slot("note"))),
        signers=(Signer("", capacity, slot("signer")),),
        recipients=tuple(t("convening.paper_recipients").splitlines()),
        annexes=(Annex(t("convening.paper_annex"), (Paragraph(slot(AGENDA)),)),),
        made_at=machine_time(),
    )
    if wording:
        reworded = {"title": wording.title, "recipients": wording.recipients}
        template = msgspec.structs.replace(
            template, **reworded, blocks=blocks_of(wording.text), annexes=()
        )
    return official_docx(template)


def agenda_rows(language: str, summons: Summons, documents: VersionsByItem) -> list[Sequence[str]]:
    """Return the programme's heads and rows, without a column that no item fills."""
    rows = full_rows(language, summons, documents, event_heading)
    items = [row for row in rows[1:] if row[1:]]
    kept = [column for column in range(3) if column == 1 or any(row[column] for row in items)]
    return [[row[column] for column in kept] if row[1:] else row for row in rows]


def full_rows(
    language: str,
    summons: Summons,
    documents: VersionsByItem,
    heading: Callable[[str, Event | None], str],
) -> list[Sequence[str]]:
    """Return the programme's column heads, and each item's number, title and presenter.

    A row with a single cell is the heading of a sitting.
    """
    t = partial(text, language)
    rows: list[Sequence[str]] = [
        [t(f"convening.head_{value}") for value in ("item", "what", "who")]
    ]
    for event, entries in summons.by_event():
        rows.append([heading(language, event)])
        for entry in entries:
            what = _title_with_documents(entry.title, documents.get(entry.item, ()))
            rows.append(
                [
                    str(entry.number),
                    t("convening.secret") if entry.secret else what,
                    entry.presenter,
                ]
            )
    if general := documents.get(""):
        rows.append(["", _title_with_documents(t("convening.general"), general), ""])
    return rows


def _title_with_documents(title: str, documents: Iterable[VersionDetails]) -> str:
    """Return an item's title, followed by a line for each of its documents."""
    named = (filter(None, (version.document_number, version.title)) for version in documents)
    return "\n".join([title, *(f"- {' · '.join(parts)}" for parts in named)])
