"""Registers the review of acts as a tab of the library, and on the pages of acts and documents."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection, Text, cast, select

from office.decisions.library.permissions import KEEP, READ
from office.decisions.record.life.rules import LIBRARY
from office.kit.changes import CHANGED
from office.kit.hooks import SECTIONS, SUBJECTS_ERASED, Section, Slot
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.unit_merge import UNIT_MERGED
from office.oversight.legal_review import agenda, from_incoming, operations, papers, today, views
from office.oversight.legal_review.acts import CHECK
from office.oversight.legal_review.queries import FINDING, SUBMISSION, WRITE, say
from office.oversight.legal_review.rules import PATH
from office.oversight.legal_review.tables import findings
from office.oversight.supervision.year.work import SUPERVISION_WORK, SupervisionWork
from office.papers.outgoing.hooks import PAPER_ANNULLED, PAPER_ISSUED
from office.papers.outgoing.issuers import issuer_name
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.papers.paperwork.secrecy import WITHHELD
from office.papers.registers.books import IN
from office.planning.invitations.queries import AGENDA_START
from office.sessions.documents.hooks import MADE_SECRET

FINDING_PAGE = f"{PATH}/findings/{{id}}"


def list_work(connection: Connection, first: date, last: date) -> Iterator[SupervisionWork]:
    """Yield the reviews to report as supervision work for the days from `first` to `last`.

    They are the findings, or verdicts on an act, whose papers were issued then and are not
    withheld.
    """
    query = (
        select(*outgoing.c["day", "notation", "title"], *findings.c["reviewer", "unit"])
        .join(findings, outgoing.c.subject == f"{FINDING}:" + cast(findings.c.id, Text))
        .where(outgoing.c.state == State.ISSUED, outgoing.c.day.between(first, last))
        .where(outgoing.c.id.not_in(WITHHELD))
    )
    for row in connection.execute(query.order_by(outgoing.c.id)).all():
        title = say("reported", number=row.notation, title=row.title)
        yield SupervisionWork(row.day, title, issuer_name(connection, row.reviewer, "vi"), row.unit)


SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, views.index),
        Page(f"{PATH}/acts/{{act}}", WRITE.allowed, views.add, views.add),
        Page(FINDING_PAGE, READ.allowed, views.show),
        Page(f"{FINDING_PAGE}/edit", WRITE.allowed, views.edit, views.edit),
        Page(f"{FINDING_PAGE}/close", WRITE.allowed, views.close, views.close),
        Page(f"{FINDING_PAGE}/judge", WRITE.allowed, post=views.judge),
        Page(f"{FINDING_PAGE}/agenda/{{session}}", RECORD_KEEPERS, post=views.change_agenda),
        Page(f"{IN}/{{id}}/library", KEEP.allowed, post=from_incoming.add_to_library),
    ],
    entries=[
        Entry(
            Area.DOCUMENTS,
            "legal_review.title",
            PATH,
            parent=LIBRARY,
            keywords="legal_review.keywords",
        )
    ],
    jobs=[CHECK],
    today=today.today,
    manual="library",
    hooks=[
        SECTIONS.implement(
            [
                Section(Slot.ACT, "legal_review/parts.html", "review", views.section),
                Section(
                    Slot.INCOMING,
                    "legal_review/from_incoming.html",
                    "to_library",
                    from_incoming.section,
                ),
            ]
        ),
        DRAFT_LOADERS.implement(
            {FINDING: papers.finding_draft, SUBMISSION: papers.submission_draft}
        ),
        AGENDA_START.implement(agenda.agenda_start),
        SUPERVISION_WORK.implement(list_work),
        PAPER_ISSUED.implement(papers.issued),
        PAPER_ANNULLED.implement(papers.annulled),
        CHANGED.implement(operations.refuse_removal),
        UNIT_MERGED.implement(operations.hand_over),
        MADE_SECRET.implement(papers.made_secret),
        SUBJECTS_ERASED.implement(from_incoming.erase_acts),
    ],
)
