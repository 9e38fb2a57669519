"""Moves what is attached to a part of a split petition to the original, when the part goes."""

from collections.abc import Callable
from datetime import timedelta

from sqlalchemy import Text, select

from hub.auth.audit import ActingUser
from office.casework.petitions import store
from office.casework.petitions.tables import Petition, petitions
from office.casework.petitions.triage.tables import Clarification, questions
from office.kit.changes import Change, change, history
from office.kit.database.records import fetch_first
from office.kit.files.tables import attachments
from office.kit.hooks import Hook
from office.kit.jobs import Job, JobKind
from office.kit.registry import implementations_of

# Called with the id of a part that is deleted, and the original that takes its place.
PART_REJOINED = Hook[Callable[[Change, int, Petition], None]]()


def hand_over(tx: Change, part: int, original: int) -> None:
    """Give the original a part's files, its question, and what other modules have linked to it."""
    files = select(attachments.c.id).filter_by(table_name=petitions.name, row_id=str(part))
    for file in tx.connection.scalars(files).all():
        tx.update(attachments, file, row_id=str(original))
    _hand_over_question(tx, part, original)
    for move in implementations_of(PART_REJOINED):
        move(tx, part, store.load_petition(tx.connection, original))


def _hand_over_question(tx: Change, part: int, original: int) -> None:
    """Add a part's question and reply to the original's, since a petition has only one."""
    asked, earlier = (
        fetch_first(tx.connection, Clarification, select(questions).filter_by(petition=id))
        for id in (part, original)
    )
    if asked is None:
        return
    both = [earlier, asked] if earlier else [asked]
    values = asked.as_dict() | {
        "petition": original,
        "question": "\n".join(row.question for row in both),
        "reply": "\n".join(row.reply for row in both if row.reply),
    }
    tx.connection.execute(questions.delete().where(questions.c.petition.in_((part, original))))
    tx.connection.execute(questions.insert().values(values))


def _recover_files(job: Job) -> None:
    """Hand over what earlier releases left behind with the parts that they deleted."""
    stored = select(petitions.c.id.cast(Text))
    orphaned = select(attachments.c.row_id).filter_by(table_name=petitions.name).distinct()
    with job.office.connect() as connection:
        parts = connection.scalars(orphaned.where(attachments.c.row_id.not_in(stored))).all()
    for part in map(int, parts):
        with change(job.office, ActingUser("hub", ""), job.now) as tx:
            if original := _original_of(tx, part):
                hand_over(tx, part, original)


def _original_of(tx: Change, petition: int | None) -> int | None:
    """Return the nearest stored petition that a deleted one was split from, if there is one."""
    while petition and not tx.connection.scalar(select(petitions.c.id).filter_by(id=petition)):
        past = history(tx.connection, petitions, petition)
        petition = (past[-1].before or {}).get("parent") if past else None
    return petition


RECOVER_FILES = JobKind("likeness.recovering_files", _recover_files, every=timedelta(hours=1))
