"""Keeps the library's search index in step with the register of acts."""

from contextlib import suppress
from datetime import timedelta

from msgspec import convert
from sqlalchemy import Connection, Engine, Text, cast, exists, literal, select

from db.engine import write
from hub.vote_signal import should_wait_for_vote
from office.decisions.library.date_provisions import store_date_provisions
from office.decisions.library.own_resolutions import official_sections, read_stored
from office.decisions.library.rereading import ACTS_A_RUN, reread_stored
from office.decisions.library.search.meaning import count_unencoded, encode_batch
from office.decisions.library.tables import passages
from office.decisions.library.texts import erase_act, index_text, load_text, store_text
from office.decisions.record.life.rules import entered_key
from office.decisions.record.life.tables import date_provisions, entered
from office.decisions.record.resolutions.effect import NUMBERED
from office.decisions.record.resolutions.store import KEPT
from office.decisions.record.resolutions.tables import texts
from office.kit.jobs import Job, JobKind
from office.text.official.document import Official
from office.text.similarity.process import ModelUnavailable

BATCHES_A_RUN = 20  # so that other jobs get their turn
_ISSUED = select(texts.c.id).select_from(KEPT).where(NUMBERED)
# A resolution that lost its number and is being redrafted keeps its passages, but is not found.
LISTED = passages.c.act.startswith("n") | passages.c.act.in_(
    _ISSUED.with_only_columns(cast(texts.c.id, Text))
)


def index_entered(connection: Connection, id: object) -> None:
    """Index an entered act again, or erase its text if the act was deleted."""
    key = entered_key(int(str(id)))
    if connection.scalar(select(entered.c.id).filter_by(id=id)):
        index_text(connection, key)
    else:
        erase_act(connection, key)


def index_resolution(connection: Connection, id: object) -> None:
    """Index a session's resolution if it is issued and not withheld. Otherwise erase it."""
    row = connection.execute(_ISSUED.add_columns(texts.c.locked).where(texts.c.id == id)).first()
    if row is None:
        erase_act(connection, str(id))
    else:
        sections = official_sections(convert(row.locked, Official)) if row.locked else []
        store_text(connection, str(id), sections)


def index_missing(office: Engine) -> None:
    """Index the resolutions that an earlier release stored."""
    for query, key, index in (
        (_ISSUED, cast(texts.c.id, Text), index_resolution),
        (select(entered.c.id), literal("n") + cast(entered.c.id, Text), index_entered),
    ):
        with office.connect() as connection:
            ids = connection.scalars(query.where(~exists().where(passages.c.act == key))).all()
        for id in ids:
            with write(office) as connection:
                index(connection, id)


def read_missing_dates(job: Job) -> None:
    """Find the provisions about dates in the texts that an earlier release stored."""
    is_read = exists().where(date_provisions.c.act == passages.c.act)
    query = select(passages.c.act).where(passages.c.section == 0, ~is_read).distinct()
    with job.office.connect() as connection:
        keys = connection.scalars(query.limit(ACTS_A_RUN)).all()
    for key in keys:
        if should_wait_for_vote(job.settings.data_dir):
            return
        with write(job.office) as connection:
            if connection.scalar(query.where(passages.c.act == key)):  # else it has changed since
                store_date_provisions(connection, key, load_text(connection, key))


def _catch_up(job: Job) -> None:
    """Do what earlier releases left undone, then encode passages that lack a vector."""
    index_missing(job.office)
    read_missing_dates(job)
    reread_stored(job)
    read_stored(job)
    if not count_unencoded(job.office, job.settings):
        return
    job.require_slot()
    with suppress(ModelUnavailable):  # a failure is logged, and the next run tries again
        for batch in range(BATCHES_A_RUN):
            job.progress(batch, BATCHES_A_RUN)
            if should_wait_for_vote(job.settings.data_dir):
                return
            if not encode_batch(job.office, job.settings):
                return


CATCH_UP = JobKind("library.indexing", _catch_up, every=timedelta(seconds=30))
