"""Publishes or withdraws all imported acts of the overview's list with one action.

The table `acts` is something else: the log of decisions to publish or withdraw. A digest is the
hash of the content that the clerk saw.
"""

from collections.abc import Iterator
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.record.life.tables import entered
from office.kit.changes import change
from office.kit.database.records import fetch_first
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.display import describe
from office.kit.jobs.tables import ACTIVE, StoredJob, jobs
from office.public.publishing import editions
from office.public.publishing.resolutions.drafts import PUBLISHABLE, Register, drafts
from office.public.publishing.resolutions.library_texts import flagged_paragraphs
from office.public.publishing.resolutions.offers import draft_of, passages_of_resolution
from office.public.publishing.resolutions.shapes import RESOLUTIONS, PublishedResolution
from office.public.publishing.secrecy import refuse_secrets
from office.public.publishing.status import PublicationStatus
from office.public.publishing.tables import acts

LIST = f"/office/publishing?kind={RESOLUTIONS}"
BATCH_SIZE = 25


class ActsArgs(Struct, frozen=True):
    acts: dict[str, str]  # the digest that was seen, by key
    address: str
    last_decision: int


def load_panel(request: PageRequest, rows: list[PublicationStatus]) -> dict[str, Any] | None:
    """Return the values of the panel for imported acts, or None if it has nothing to show."""
    choices = _choices(request, rows)
    unready = request.db.scalar(select(func.count()).where(entered.c.imported, ~PUBLISHABLE))
    job = _last_job(request.db)
    if not (unready or job or any(choices.values())):
        return None
    return {
        "counts": {action: len(chosen) for action, chosen in choices.items()},
        "seen": fingerprint_of(choices),
        "unready": unready,
        "job": describe(request, job) if job and job.owner == request.acting_user.actor else None,
        "running": bool(job and job.state in ACTIVE),
    }


def start(request: PageRequest, rows: list[PublicationStatus]) -> str:
    """Queue the job that publishes or withdraws the listed acts, and return its page.

    With `done`, that page reloads when the job has ended.
    """
    choices, action = _choices(request, rows), request.form["acts"]
    if request.form.get("seen") != fingerprint_of(choices):
        raise UserError("publishing.changed_meanwhile")
    if not choices.get(action):
        raise UserError("publishing.none_chosen")
    with write(request.site.office) as connection:
        if (job := _last_job(connection)) and job.state in ACTIVE:
            raise UserError("publishing.acts_running")
        last_decision = connection.scalar(select(func.max(acts.c.id))) or 0
        args = ActsArgs(choices[action], request.user.address, last_decision)
        kind = PUBLISH_ACTS if action == "publish" else WITHDRAW_ACTS
        id = enqueue(connection, kind, args, owner=request.acting_user.actor)
    return f"{LIST}&done={id}"


def _choices(request: PageRequest, statuses: list[PublicationStatus]) -> dict[str, dict[str, str]]:
    """Return the acts that "publish" and "withdraw" would each affect, with their digests.

    A withdrawn act is published again only if the list is filtered by state.
    """
    choices: dict[str, dict[str, str]] = {"publish": {}, "withdraw": {}}
    for status in statuses:
        draft = status.offer.draft
        if not (draft and isinstance(act := draft.content, PublishedResolution)):
            continue
        wanted = status.is_due and (status.state != "withdrawn" or request.query.get("state"))
        if (act.origin or act.text_digest) and wanted:
            choices["publish"][act.key] = draft.digest
        if (act.origin or act.text_digest) and (status.public or status.waiting):
            choices["withdraw"][act.key] = ""
    return choices


def _last_job(connection: Connection) -> StoredJob | None:
    """Return the latest job that publishes or withdraws acts, whoever started it, or None."""
    query = select(jobs).where(jobs.c.kind.in_((PUBLISH_ACTS.name, WITHDRAW_ACTS.name)))
    return fetch_first(connection, StoredJob, query.order_by(jobs.c.id.desc()).limit(1))


def _batches(job: Job[ActsArgs]) -> Iterator[set[str]]:
    """Yield the keys that the job has not yet done, in batches, and record its progress."""
    keys = sorted(job.args.acts)
    for first in range(job.done, len(keys), BATCH_SIZE):
        job.progress(first, len(keys))
        yield set(keys[first : first + BATCH_SIZE])


def _acting_user(job: Job[ActsArgs]) -> ActingUser:
    return ActingUser(job.owner or "", job.args.address)


def _publish(job: Job[ActsArgs]) -> Outcome:
    """Publish the job's acts.

    Those that may hold personal data, or were changed or decided on meanwhile, are left out.
    """
    seen, today = job.args.acts, localtime(job.now).date()
    decided = select(acts.c.key).filter_by(kind=RESOLUTIONS)
    decided = decided.where(acts.c.id > job.args.last_decision)
    for keys in _batches(job):
        with job.office.connect() as connection:
            known = Register(connection, today, keys).open
            clean = {
                act.key: draft_of(act)
                for act in drafts(connection, today, keys & known.keys())
                if not any(flagged_paragraphs(connection, act, known[act.key].key))
                and not passages_of_resolution(job.office, job.settings, act)
            }
        with change(job.office, _acting_user(job), job.now) as tx:
            job.require_lease(tx.connection)
            skipped = set(tx.connection.scalars(decided.where(acts.c.key.in_(keys))))
            ready = {
                key: draft
                for key, draft in clean.items()
                if draft.digest == seen[key] and key not in skipped
            }
            refuse_secrets(tx.connection, *ready.values())
            editions.publish_all(tx, RESOLUTIONS, ready)
    with job.office.connect() as connection:
        left = len(seen.keys() - set(connection.scalars(decided)))
    message = "publishing.acts_left" if left else "publishing.acts_published"
    link = f"{LIST}&state=private" if left else LIST
    return Outcome(message, {"count": len(seen) - left, "left": left}, link=f"{link}&done={job.id}")


def _withdraw(job: Job[ActsArgs]) -> Outcome:
    for keys in _batches(job):
        with change(job.office, _acting_user(job), job.now) as tx:
            job.require_lease(tx.connection)
            for key in sorted(keys):
                editions.withdraw(tx, RESOLUTIONS, key)
    count = len(job.args.acts)
    return Outcome(
        "publishing.acts_withdrawn", {"count": count}, link=f"{LIST}&state=withdrawn&done={job.id}"
    )


PUBLISH_ACTS = JobKind("publishing.publishing_acts", _publish, args=ActsArgs, heavy=True)
WITHDRAW_ACTS = JobKind("publishing.withdrawing_acts", _withdraw, args=ActsArgs)
