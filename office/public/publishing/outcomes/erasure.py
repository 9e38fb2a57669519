"""Erases the editions of what may no longer be public. The readers hide it even before that.

It is "lost" if the office's record from which it was made has been erased, annulled or taken back.
"""

from collections.abc import Iterable, Iterator
from datetime import timedelta

from sqlalchemy import Connection, Text, cast, select

from hub.clock import localtime
from office.casework.petitions.tables import petitions
from office.decisions.record.resolutions.store import HUB
from office.decisions.record.resolutions.tables import texts
from office.decisions.record.transcripts.erasure import OVERWRITE
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, enqueue
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import FROM_HEARING, promises, watched
from office.public.publishing.conclusions.public import CONCLUSIONS, issued_numbers
from office.public.publishing.editions import HEADS, State, erase
from office.public.publishing.outcomes.proofs import lapsed_choices
from office.public.publishing.outcomes.tables import (
    english_titles,
    guidance,
    proofs,
    public_texts,
    wordings,
)
from office.public.publishing.petitions.drafts import SENT
from office.public.publishing.petitions.shapes import PETITIONS
from office.public.publishing.promises.shapes import PROMISES, promise_key
from office.public.publishing.resolutions.drafts import Register
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from office.public.publishing.tables import editions

_KEPT = HEADS.where(editions.c.state != State.ERASED)
_TEXTS = select(cast(texts.c.id, Text))  # a secret resolution has lost its row there
_TITLED = english_titles.c.resolution
# The key of one that was entered by its number begins with a letter, and it is never a secret.
_SECRET_TITLE = ~_TITLED.startswith("n") & _TITLED.not_in(_TEXTS)
_GUIDED = guidance.c.resolution
_SECRET_GUIDANCE = ~_GUIDED.startswith("n") & _GUIDED.not_in(_TEXTS)


def erase_lost(tx: Change, *_: object) -> None:
    """Erase the editions, texts, titles and proofs whose source may no longer be public."""
    if lost := list(_lost(tx.connection, tx.now)):
        erase(tx, editions.c.id.in_(lost))
        enqueue(tx.connection, OVERWRITE)
    if secret := _secret_wordings(tx.connection):
        condition = wordings.c.resolution.in_(secret)
        tx.connection.execute(wordings.delete().where(condition, wordings.c.amending != ""))
        enqueue(tx.connection, OVERWRITE)
    if paths := _lost_edits(tx.connection, tx.now):
        tx.connection.execute(public_texts.delete().where(public_texts.c.path.in_(paths)))
        enqueue(tx.connection, OVERWRITE)
    tx.connection.execute(english_titles.delete().where(_SECRET_TITLE))
    tx.connection.execute(guidance.delete().where(_SECRET_GUIDANCE))
    tx.connection.execute(
        proofs.delete().where(proofs.c.attachment.in_(lapsed_choices(tx.connection)))
    )


def on_made_secret(tx: Change, *_: object) -> None:
    """Erase what is lost now, and queue another check of the promises.

    Which promises belong to the item is known only when the ledger has read the journal anew.
    """
    erase_lost(tx)
    if tx.connection.execute(_KEPT.filter_by(kind=PROMISES).limit(1)).first():
        enqueue(tx.connection, FORGET)


def _secret_wordings(connection: Connection) -> list[str]:
    """Return the resolutions whose amended texts hold words of one that was erased as secret."""
    kept = set(connection.scalars(_TEXTS))
    rows = connection.execute(select(*wordings.c["resolution", "amending"]))
    return [row[0] for row in rows if any(entry.isdecimal() and entry not in kept for entry in row)]


def _lost(connection: Connection, now: int) -> Iterator[int]:
    """Yield the ids of the editions whose source was erased, annulled or taken back."""
    if rows := connection.execute(_KEPT.filter_by(kind=RESOLUTIONS)).all():
        publishable = Register(connection, localtime(now).date(), [row.key for row in rows]).open
        secret = _secret_wordings(connection)
        yield from (
            entry.id
            for entry in rows
            if entry.key not in publishable or publishable[entry.key].key in secret
        )
    watched_sessions = set(map(str, connection.scalars(select(watched.c.id))))
    in_ledger = {promise_key(entry) for entry in connection.scalars(select(promises.c.id))}
    for row in connection.execute(_KEPT.filter_by(kind=PROMISES)).all():
        from_hearing = FROM_HEARING in row.key.replace("-", ":", 1)
        is_followed = from_hearing or row.key.partition("-")[0] in watched_sessions
        if is_followed and row.key not in in_ledger:
            yield row.id
    numbers = issued_numbers(connection)
    for row in connection.execute(_KEPT.filter_by(kind=CONCLUSIONS)).all():
        if row.key not in numbers or not row.title.startswith(f"{numbers[row.key]}: "):
            yield row.id
    unsent = select(petitions.c.code).where(~SENT)
    taken_back = _KEPT.filter_by(kind=PETITIONS).where(editions.c.key.in_(unsent))
    yield from connection.scalars(taken_back).all()


def _lost_edits(connection: Connection, now: int) -> set[str]:
    """Return the paths of edited texts whose source may no longer be public."""
    if not (edited := set(connection.scalars(select(public_texts.c.path)))):
        return edited
    publishable: dict[str, Iterable[str]] = {
        CONCLUSIONS: issued_numbers(connection),
        PETITIONS: connection.scalars(select(petitions.c.code).where(SENT)).all(),
        PROMISES: [promise_key(entry) for entry in connection.scalars(select(promises.c.id))],
        RESOLUTIONS: Register(connection, localtime(now).date(), edited).open,
    }
    return edited - {f"/{kind}/{key}" for kind, keys in publishable.items() for key in keys}


def _sweep(job: Job) -> None:
    """Run `erase_lost`, but take the write lock only if there is something to erase."""
    with job.office.connect() as connection:
        lost = [
            *_lost(connection, job.now),
            *_secret_wordings(connection),
            *lapsed_choices(connection),
        ]
        lost += connection.scalars(select(_TITLED).where(_SECRET_TITLE))
        lost += connection.scalars(select(_GUIDED).where(_SECRET_GUIDANCE))
        lost += _lost_edits(connection, job.now)
    if lost:
        with change(job.office, HUB, job.now) as tx:
            erase_lost(tx)


def _forget(job: Job) -> None:
    """Bring the ledger up to date with the journals, and then erase what is lost."""
    follow(job.office, job.settings)
    _sweep(job)


FORGET = JobKind("outcomes.forgetting", _forget, attempts=30)
SWEEP = JobKind("outcomes.sweeping", _sweep, every=timedelta(minutes=1))
