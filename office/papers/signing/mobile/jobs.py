"""Takes a batch through its phases. Each run does one, so that waiting occupies no worker.

Its phases are: prepare the digests, send them to the service, poll until the signer has confirmed
on the phone, and embed the signatures. They repeat until no paper is open. A person signs one;
issuing a paper takes three: number, date and seal.
"""

import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cached_property
from hashlib import sha256

from msgspec import Struct, convert, msgpack, structs
from sqlalchemy import Connection, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.clock import machine_time
from hub.errors import UserError
from hub.meeting.base import SECOND
from office.kit.connections import ServiceError, recording
from office.kit.jobs import Job, JobKind, Outcome
from office.kit.jobs.queue import queue_time, run_again
from office.kit.notices import notify
from office.kit.processes import apart
from office.kit.rights.tables import closed_account
from office.papers.outgoing.operations import State, check_signing
from office.papers.outgoing.queries import not_withheld
from office.papers.outgoing.series import clock_doubt, next_number
from office.papers.outgoing.tables import outgoing, signers
from office.papers.signing.child_tasks import (
    Occasion,
    PreparedSignature,
    complete_signature,
    prepare_signature,
)
from office.papers.signing.connections import recording_use
from office.papers.signing.mobile import store
from office.papers.signing.mobile.accounts import decrypt
from office.papers.signing.mobile.connections import open_service
from office.papers.signing.mobile.services import Service
from office.papers.signing.mobile.store import CLEARED, PATH, BatchKey, dump_error, label_of
from office.papers.signing.mobile.tables import (
    BatchItem,
    ItemState,
    Phase,
    PhoneBatch,
    batches,
    items,
)
from office.papers.signing.operations import TRIES, Signing, SigningStep
from office.papers.signing.stamps import Holder, issuing_stamps

POLL_INTERVAL = 3 * SECOND
RETRY_INTERVAL = 10 * SECOND
CONFIRM_TIME = 5 * 60 * SECOND
OUTAGE_TIME = 30 * 60 * SECOND  # how long a fault may hold up signatures that may have been given
TEMPORARY = ("signing.time_away", "signing.revocation_away", "files.makers_busy")


class SignArgs(Struct, frozen=True):
    batch: int


class Progress(Struct, frozen=True):
    """A paper's first `step` signatures, `appended` to its PDF, and `half` of the next."""

    task: SigningStep
    step: int = 0
    appended: bytes = b""
    half: PreparedSignature | None = None


class Cancelled(Exception):
    """The signer has ended the batch during this run."""


class BatchRun:
    """Runs the current phase of a batch. Each phase returns the pause before the next run."""

    def __init__(self, job: Job, batch: PhoneBatch) -> None:
        self.job = job
        self.batch = batch
        self.age = abs(job.now - batch.since)
        with job.office.connect() as connection:
            every = store.items_of(connection, batch.id)
        self.open = [item for item in every if item.state == ItemState.OPEN]
        self.asked = {label_of(batch, item): item for item in self.open if item.digest}

    @cached_property
    def signer(self) -> BatchKey:
        assert self.batch.signer, "the key is dropped only when the batch ends"
        return msgpack.decode(decrypt(self.job.settings, self.batch.signer), type=BatchKey)

    def advance(self) -> int:
        """Run the phase. End the batch if it is refused, or if no paper is open any more."""
        phases = {
            Phase.PREPARING: self.prepare,
            Phase.READY: self.send,
            Phase.WAITING: self.poll,
            Phase.FINISHING: self.finish,
        }
        try:
            return phases[Phase(self.batch.phase)]() if self.open else self._end(None)
        except UserError as error:
            return self._end(error)

    def prepare(self) -> int:
        """Prepare the next signature of as many papers as one confirmation covers."""
        if self.age > OUTAGE_TIME:  # the signer no longer expects the phone to ask
            raise UserError("mobile.interrupted")
        numbers: dict[str, int] = {}
        steps: list[int] = []
        multisign = self.signer.credential.multisign
        left = list(self.open)
        while left and len(steps) < multisign:
            self.job.progress(len(steps), len(self.open))
            item = left.pop(0)
            try:
                steps.append(self._prepare_item(item, numbers))
            except UserError as error:
                self._refuse(item, error)
        later = expected_confirmations(len(left), multisign, self.batch.seal)
        self._enter(
            Phase.READY,
            code=f"{secrets.randbelow(10**6):06}",
            expected=self.batch.confirmations + max(steps, default=0) + later,
        )
        return 0

    def send(self) -> int:
        """Send the prepared digests to the service, which asks the signer's phone."""
        if self.age > CONFIRM_TIME:
            raise store.load_error(self.batch.error) or UserError("mobile.interrupted")
        service = self._service()
        request = service.new_request_id()
        digests = {label: item.digest for label, item in self.asked.items() if item.digest}
        self._enter(Phase.WAITING, request=request)  # first, so that a crash never asks twice
        try:
            with recording(self.job.office, self.batch.service, self.job.now):
                self._set(request=service.send(request, self.signer.credential.id, digests))
        except ServiceError as error:
            if error.maybe_done:
                self._set(error=dump_error(error))
            elif error.temporary:
                self._set(phase=Phase.READY, since=self.batch.since, error=dump_error(error))
                return RETRY_INTERVAL
            else:
                raise
        return POLL_INTERVAL

    def poll(self) -> int:
        """Ask the service for the signatures, and store those that it has.

        It asks before it checks the time limit: the signer may have confirmed while the hub was
        off.
        """
        if not self.batch.request:
            raise UserError("mobile.answer_lost")
        try:
            with recording(self.job.office, self.batch.service, self.job.now):
                given = self._service().poll(self.batch.request, list(self.asked))
        except ServiceError as error:
            is_late = self.age > (OUTAGE_TIME if error.temporary else CONFIRM_TIME)
            if is_late and self.batch.error:
                raise
            self._set(error=dump_error(error))
            return RETRY_INTERVAL
        known = {label for label, item in self.asked.items() if item.signature is not None}
        new = given.keys() - known
        for label in new:
            self._set_item(self.asked[label], signature=given[label])
        # A partial answer is final once it has stopped growing.
        if len(known | new) == len(self.asked) or (known and not new):
            self._enter(Phase.FINISHING, confirmations=self.batch.confirmations + 1)
            return 0
        if not given and self.age > CONFIRM_TIME:
            raise UserError("mobile.expired")
        self._set(error=None)
        return POLL_INTERVAL

    def finish(self) -> int:
        """Verify and embed the signatures in order, because numbers are taken in order."""
        self._check_signer()
        for done, item in enumerate(self.asked.values()):
            self.job.progress(done, len(self.asked))
            try:
                self._finish_item(item)
            except UserError as error:
                if error.reason in TEMPORARY and (self.age < OUTAGE_TIME or not self.batch.error):
                    self._set(error=dump_error(error))
                    return RETRY_INTERVAL
                self._refuse(item, error)
        self._enter(Phase.PREPARING)
        return 0

    def _prepare_item(self, item: BatchItem, numbers: dict[str, int]) -> int:
        """Prepare a paper's next signature, and return how many it still needs.

        `numbers` has the last number that this batch has planned in each series.
        """
        task = self._numbered(self._current_task(item), numbers)
        progress = self._progress(item) or Progress(task)
        restarts = item.restarts
        if progress.task.allotment != task.allotment:
            progress = Progress(task)
            restarts += 1
        if restarts >= TRIES:
            raise UserError("signing.numbers_busy")
        if task.allotment and not progress.step:  # a later refusal would renumber the others
            check_signing(self.job.office, self.job.settings, item.paper)
        pdf = self._signing().read(item.pdf) + progress.appended
        stamp = progress.task.stamps[progress.step]
        chain = self.signer.credential.chain
        half = apart(PreparedSignature, prepare_signature, pdf, stamp, chain, self._occasion(item))
        self._set_item(
            item,
            progress=msgpack.encode(structs.replace(progress, half=half)),
            digest=sha256(half.attributes).digest(),
            restarts=restarts,
        )
        if task.allotment and not task.allotment.taken_as:
            numbers[task.allotment.series] = task.allotment.number
        return len(task.stamps) - progress.step

    def _numbered(self, task: SigningStep, numbers: dict[str, int]) -> SigningStep:
        """Return the step with the number that will be next once earlier papers are issued.

        A step that issues nothing, or whose paper has its number already, is returned unchanged.
        """
        if (first := task.allotment) is None or first.taken_as:
            return task
        with self.job.office.connect() as connection:
            if doubt := clock_doubt(connection, first.series, first.day):
                raise doubt
            after = numbers.get(first.series, 0)
            allotment = next_number(connection, first.series, first.day, first.drafter, after=after)
        return SigningStep(
            task.paper, task.pdf, issuing_stamps(allotment, task.stamps[-1].picture), allotment
        )

    def _finish_item(self, item: BatchItem) -> None:
        """Embed a paper's signature, and store the paper if that was its last."""
        progress = self._progress(item)
        if progress and self._is_done(progress.task):  # the last run stopped after its commit
            self._set_item(item, state=ItemState.DONE, **CLEARED)
            return
        self._current_task(item)
        if not (progress and progress.half and item.signature):
            raise UserError("mobile.no_signature")
        original = self._signing().read(item.pdf)
        before = original + progress.appended
        chain = self.signer.credential.chain
        occasion = self._occasion(item)
        with recording_use(self.job.office, occasion):
            pdf = apart(
                bytes, complete_signature, before, progress.half, item.signature, chain, occasion
            )
        if progress.step + 1 < len(progress.task.stamps):
            following = Progress(progress.task, progress.step + 1, pdf[len(original) :])
            self._set_item(item, progress=msgpack.encode(following), digest=None, signature=None)
        elif self._signing().commit(progress.task, pdf, self.signer.certificate):
            self._set_item(item, state=ItemState.DONE, **CLEARED)
        else:
            self._set_item(item, restarts=item.restarts + 1, **CLEARED)

    def _current_task(self, item: BatchItem) -> SigningStep:
        """Return a paper's next step. Refuse if it was changed or withheld since it was shown."""
        query = select(outgoing.c.id).filter_by(id=item.paper)
        query = query.where(*not_withheld())
        with self.job.office.connect() as connection:
            if connection.scalar(query) is None:
                raise UserError("outgoing.moved_on")
        return self._signing().task(item.paper, item.pdf)

    def _is_done(self, task: SigningStep) -> bool:
        if task.allotment:
            query = select(outgoing.c.id).filter_by(
                id=task.paper, state=State.ISSUED, by_hand=False
            )
        else:
            query = select(signers.c.signed_at).filter_by(
                outgoing=task.paper, field=task.stamps[0].field
            )
        with self.job.office.connect() as connection:
            return connection.scalar(query) is not None

    def _check_signer(self) -> None:
        """Refuse if the signer's account was closed, or their certificate removed, meanwhile."""
        with self.job.office.connect() as connection:
            recorded = store.is_recorded(connection, self.batch.person, self.signer.certificate)
            closed = connection.scalar(select(closed_account).filter_by(person=self.batch.person))
        if closed or (self.signer.was_recorded and not recorded):
            raise UserError("mobile.withdrawn")

    def _service(self) -> Service:
        return open_service(self.batch.service, self.job.settings, self.signer.user_id)

    def _signing(self) -> Signing:
        signer = ActingUser(self.batch.person, self.batch.address)
        return Signing(self.job.office, self.job.settings, signer, machine_time())

    def _occasion(self, item: BatchItem) -> Occasion:
        return Occasion(convert(item.holder, Holder), machine_time(), self.job.settings)

    def _progress(self, item: BatchItem) -> Progress | None:
        """Load a paper's stored progress, or None if it has not been prepared."""
        with self.job.office.connect() as connection:
            stored = connection.scalar(select(items.c.progress).filter_by(id=item.id))
        return msgpack.decode(stored, type=Progress) if stored else None

    @contextmanager
    def _write(self) -> Iterator[Connection]:
        """Write only while this worker has the job and the batch has not ended."""
        with write(self.job.office) as connection:
            self.job.require_lease(connection)
            if store.active_batch(connection, self.batch.person) != self.batch.id:
                raise Cancelled
            yield connection

    def _set(self, **values: object) -> None:
        with self._write() as connection:
            connection.execute(batches.update().filter_by(id=self.batch.id).values(values))

    def _enter(self, phase: Phase, **values: object) -> None:
        with self.job.office.connect() as connection:
            now = queue_time(connection)
        self._set(phase=phase, since=now, error=None, **values)

    def _set_item(self, item: BatchItem, **values: object) -> None:
        with self._write() as connection:
            connection.execute(items.update().filter_by(id=item.id).values(values))

    def _refuse(self, item: BatchItem, error: UserError) -> None:
        if error.reason == "outgoing.moved_on":
            error = UserError("mobile.changed")
        self._set_item(item, state=ItemState.REFUSED, error=dump_error(error), **CLEARED)

    def _end(self, error: UserError | None) -> int:
        with self._write() as connection:
            _end_and_notify(connection, self.batch.id, error)
        return 0


def expected_confirmations(papers: int, multisign: int, seal: str) -> int:
    """Return how often the signer will have to confirm on the phone.

    Number, date and seal each cover the signature before, so they cannot share a request.
    """
    return -(-papers // multisign) * (3 if seal else 1)


def _end_and_notify(connection: Connection, batch: int, error: UserError | None) -> None:
    """End a batch, and notify the signer if any of its papers stayed unsigned."""
    if not store.end_batch(connection, batch, error):
        return
    unsigned = sum(item.state != ItemState.DONE for item in store.items_of(connection, batch))
    if unsigned:
        person = connection.execute(select(batches.c.person).filter_by(id=batch)).scalar_one()
        link = f"{PATH}/{batch}"
        notify(
            connection, person, "mobile.notice_unsigned", machine_time(), link=link, count=unsigned
        )


def _advance(job: Job[SignArgs]) -> None:
    """Run one phase of a batch, and schedule the next run."""
    with job.office.connect() as connection:
        batch = store.find_batch(connection, id=job.args.batch)
    if batch is None or batch.phase == Phase.ENDED:
        return
    try:
        pause = BatchRun(job, batch).advance()
    except Cancelled:
        return
    run_again(job, pause)


def _stopped(connection: Connection, args: SignArgs, _: Outcome | None) -> None:
    _end_and_notify(connection, args.batch, UserError("mobile.interrupted"))


SIGN = JobKind("mobile.title", _advance, args=SignArgs, quiet=True, stopped=_stopped)
