"""Erases the editions of what may no longer be public. The readers hide it even before that."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import Text, cast, select

from hub.clock import hall_time
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.ledger.following import follow
from office.ledger.tables import promises, watched
from office.petitions.tables import petitions
from office.publishing.editions import HEADS, State, erase
from office.publishing.outcomes.proofs import lapsed
from office.publishing.outcomes.tables import (
    english_titles,
    guidance,
    proofs,
    public_texts,
    wordings,
)
from office.publishing.petitions.drafting import SENT
from office.publishing.petitions.shapes import PETITIONS
from office.publishing.promises.shapes import PROMISES
from office.publishing.resolutions.drafting import Register
from office.publishing.resolutions.shapes import RESOLUTIONS
from office.publishing.tables import editions
from office.record.resolutions.records import HUB
from office.record.resolutions.tables import texts
from office.record.transcripts.erasing import OVERWRITE

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from sqlalchemy import Connection

    from office.kit.changes import Change

_KEPT = HEADS.where(editions.c.state != State.ERASED)
_TEXTS = select(cast(texts.c.id, Text))  # a secret resolution has lost its row there
_TITLED = english_titles.c.resolution
# The key of one that was entered by its number begins with a letter, and it is never a secret.
_SECRET_TITLE = ~_TITLED.startswith("n") & _TITLED.not_in(_TEXTS)
_GUIDED = guidance.c.resolution
_SECRET_GUIDANCE = ~_GUIDED.startswith("n") & _GUIDED.not_in(_TEXTS)


def erase_lost(c: Change, *_: object) -> None:
    if lost := list(_lost(c.connection, c.now)):
        erase(c, editions.c.id.in_(lost))
        enqueue(c.connection, OVERWRITE)
    if secret := _secret_wordings(c.connection):
        own = wordings.c.resolution.in_(secret)
        c.connection.execute(wordings.delete().where(own, wordings.c.amending != ""))
        enqueue(c.connection, OVERWRITE)
    if paths := _lost_edits(c.connection, c.now):
        c.connection.execute(public_texts.delete().where(public_texts.c.path.in_(paths)))
        enqueue(c.connection, OVERWRITE)
    c.connection.execute(english_titles.delete().where(_SECRET_TITLE))
    c.connection.execute(guidance.delete().where(_SECRET_GUIDANCE))
    c.connection.execute(proofs.delete().where(proofs.c.attachment.in_(lapsed(c.connection))))


def made_secret(c: Change, *_: object) -> None:
    """Which promises belong to the item is known only when the ledger has read the journal anew."""
    erase_lost(c)
    if c.connection.execute(_KEPT.filter_by(kind=PROMISES).limit(1)).first():
        enqueue(c.connection, FORGET)


def _secret_wordings(connection: Connection) -> list[str]:
    """Return the resolutions whose amended texts hold words of one that was forgotten."""
    kept = set(connection.scalars(_TEXTS))
    rows = connection.execute(select(*wordings.c["resolution", "amending"]))
    return [row[0] for row in rows if any(it.isdecimal() and it not in kept for it in row)]


def _lost(connection: Connection, now: int) -> Iterator[int]:
    if kept := connection.execute(_KEPT.filter_by(kind=RESOLUTIONS)).all():
        standing = Register(connection, hall_time(now).date()).open
        secret = _secret_wordings(connection)
        yield from (
            it.id for it in kept if it.key not in standing or standing[it.key].key in secret
        )
    copied = set(map(str, connection.scalars(select(watched.c.id))))
    told = {it.replace(":", "-", 1) for it in connection.scalars(select(promises.c.id))}
    for it in connection.execute(_KEPT.filter_by(kind=PROMISES)).all():
        if it.key.partition("-")[0] in copied and it.key not in told:
            yield it.id
    unsent = select(petitions.c.code).where(~SENT)
    taken_back = _KEPT.filter_by(kind=PETITIONS).where(editions.c.key.in_(unsent))
    yield from connection.scalars(taken_back).all()


def _lost_edits(connection: Connection, now: int) -> set[str]:
    """Return the paths of edited texts whose source may no longer be public."""
    if not (edited := set(connection.scalars(select(public_texts.c.path)))):
        return edited
    standing: dict[str, Iterable[str]] = {
        PETITIONS: connection.scalars(select(petitions.c.code).where(SENT)).all(),
        PROMISES: [it.replace(":", "-", 1) for it in connection.scalars(select(promises.c.id))],
        RESOLUTIONS: Register(connection, hall_time(now).date()).open,
    }
    return edited - {f"/{kind}/{key}" for kind, keys in standing.items() for key in keys}


def _sweep(job: Job) -> None:
    with job.office.connect() as connection:
        lost = [*_lost(connection, job.now), *_secret_wordings(connection), *lapsed(connection)]
        lost += connection.scalars(select(_TITLED).where(_SECRET_TITLE))
        lost += connection.scalars(select(_GUIDED).where(_SECRET_GUIDANCE))
        lost += _lost_edits(connection, job.now)
    if lost:
        with change(job.office, HUB, job.now) as c:
            erase_lost(c)


def _forget(job: Job) -> None:
    follow(job.office, job.settings)
    _sweep(job)


FORGET = JobKind("outcomes.forgetting", _forget, attempts=30)
SWEEP = JobKind("outcomes.sweeping", _sweep, every=timedelta(minutes=1))
