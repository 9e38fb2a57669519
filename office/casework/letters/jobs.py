"""Seals and masks texts stored by an earlier release, or before their writer was protected."""

from contextlib import suppress
from datetime import timedelta

from sqlalchemy import select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from office.casework.letters.identity import UNMASKED, Identities
from office.casework.letters.reception.sealing import unsealed_visitors
from office.casework.letters.sealing import OVERWRITE, seal, seal_notes
from office.casework.letters.tables import to_seal
from office.casework.letters.traces import mask_stored_texts
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue


def _protect_stored(job: Job) -> None:
    """Seal the queued letters and the visitors' notes, then mask protected names.

    A letter whose key or file is missing stays queued, and must not hold up the others.
    """
    with job.office.connect() as connection:
        queued = connection.scalars(select(to_seal.c.id).order_by(to_seal.c.id)).all()
    failure = None
    for done, letter in enumerate(queued, 1):
        try:
            with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
                seal(tx, job.settings, letter)
        except UserError as error:
            failure = error
        job.progress(done, len(queued))
    _seal_notes(job)
    _mask_names(job)
    if failure:
        raise failure


def _seal_notes(job: Job) -> None:
    with job.office.connect() as connection:
        ids = unsealed_visitors(connection)
    for id in ids:
        # A writer whose key is missing waits for it, and must not hold up the others.
        with suppress(UserError), change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
            seal_notes(tx, job.settings, id)


def _mask_names(job: Job) -> None:
    with job.office.connect() as connection:
        ids = connection.scalars(UNMASKED).all()
    redacted = False
    for done, id in enumerate(ids, 1):
        with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
            identities = Identities(tx.connection, job.settings)
            if writer := identities.begin_masking(id):
                identities.keep_originals(id, mask_stored_texts(tx, id, writer))
        redacted |= bool(tx.id)
        job.progress(done, len(ids))
    if redacted:
        with write(job.office) as connection:
            enqueue(connection, OVERWRITE)


MASK_NAMES = JobKind("letters.masking", _protect_stored, every=timedelta(seconds=30))
