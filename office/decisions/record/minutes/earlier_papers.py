"""Finds the papers of earlier releases that state a personal reason, such as one for absence.

Such a paper never changes. It cannot be signed any more, and it is kept off the portal and out of
the ordinary archive. A paper that has not been read yet counts as one.
"""

from sqlalchemy import ColumnElement, Connection, Engine, false, or_, select

from db.engine import write
from hub.errors import UserError
from hub.settings import Settings
from office.decisions.record.account import Account
from office.decisions.record.loader import whole_account_since
from office.decisions.record.minutes.queries import has_edition, submitted_entries
from office.decisions.record.minutes.tables import with_reasons
from office.decisions.record.personal_reasons import states_any
from office.kit.files.content import read_stored_file
from office.papers.outgoing.store import list_papers
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.sessions.documents.access import SHELF
from office.sessions.documents.tables import documents, renditions, versions
from office.text.official.files import read_draft
from office.text.official.prose import words_of

SUBJECTS = ("minutes:%", "extract:%", "proceedings:%:minutes%", "proceedings:%:hearing%")
WITH_REASONS = select(with_reasons.c.paper)
UNREAD = WITH_REASONS.filter_by(checked=False)
# A document is such a paper if it has its file, or its number and day, as another scan does.
_IS_FILED = or_(
    renditions.c.source == outgoing.c.pdf,
    renditions.c.source == outgoing.c.docx,
    (documents.c.number == outgoing.c.notation) & (documents.c.day == outgoing.c.day),
)
VERSIONS_WITH_REASONS = (
    select(versions.c.id).select_from(SHELF.join(outgoing.join(with_reasons), _IS_FILED))
).correlate(None)


def note_as_unread(connection: Connection) -> None:
    """Have every paper read that could state a reason, after they came from an earlier release."""
    papers = select(outgoing.c.id, false()).where(or_(*map(outgoing.c.subject.like, SUBJECTS)))
    connection.execute(with_reasons.insert().from_select(["paper", "checked"], papers))


def unread_papers(connection: Connection, *where: ColumnElement[bool]) -> list[OutgoingPaper]:
    return list_papers(connection, outgoing.c.id.in_(UNREAD), *where)


def read_papers(office: Engine, settings: Settings, account: Account) -> None:
    """Read a session's unread papers, and clear those that state no reason."""
    with office.connect() as connection:
        papers = unread_papers(connection, outgoing.c.session == account.session)
    for paper in papers:
        stated = _states_reason(office, settings, account, paper)
        action = with_reasons.update().values(checked=True) if stated else with_reasons.delete()
        with write(office) as connection:
            connection.execute(action.filter_by(paper=paper.id))


def _states_reason(
    office: Engine, settings: Settings, account: Account, paper: OutgoingPaper
) -> bool:
    """Return whether a paper states a reason. One that cannot be read is taken to do so."""
    if not account.personal_reasons:
        return False
    try:
        paragraphs = _texts_of(office, settings, paper)
    except UserError, OSError:
        return True
    return paragraphs is None or any(
        states_any(paragraph, account.personal_reasons) for paragraph in paragraphs
    )


def _texts_of(office: Engine, settings: Settings, paper: OutgoingPaper) -> list[str] | None:
    """Return the paragraphs that a paper may have, or None if they are unknown."""
    if paper.docx:
        body, whole = read_draft(read_stored_file(settings, paper.docx))
        return words_of([*body, *whole]).splitlines()
    kind, _, key = paper.subject.partition(":")
    if kind != "extract":
        return None
    # An extract has only a PDF. It quotes the paragraphs on its item from the minutes it names.
    item, _, quoted = key.partition(":")[2].rsplit(":", 2)
    with office.connect() as connection:
        if not has_edition(connection, minutes := int(quoted.partition("+")[0])):
            return None
        entries = submitted_entries(connection, minutes)
    return [entry.paragraph.text for entry in entries if entry.paragraph.item == item]


def check_signing(office: Engine, settings: Settings, paper: int) -> None:
    """Refuse the signing and numbering of a paper that states a reason."""
    with office.connect() as connection:
        unread = unread_papers(connection, outgoing.c.id == paper)
    for each in unread:
        read_papers(
            office, settings, whole_account_since(settings, office, each.session or 0, each.head)
        )
    with office.connect() as connection:
        if connection.scalar(WITH_REASONS.filter_by(paper=paper)):
            raise UserError("minutes.states_reasons")
