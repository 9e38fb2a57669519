"""Returns a letter to the clerk when the paper that moved it on is annulled or withdrawn.

The letter then goes back to the state that it had before that step.
"""

from collections.abc import Collection, Iterator
from datetime import timedelta

from msgspec import structs
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR
from hub.web.requests import PageRequest
from office.casework.letters import store
from office.casework.letters.operations import NewStep
from office.casework.letters.progress import STATE_WITHOUT, VOID, deciding_step, steps_of
from office.casework.letters.rules import Act, State
from office.casework.letters.tables import letters, steps
from office.kit.changes import Change, change
from office.kit.hooks import Dependent
from office.kit.jobs import Job, JobKind
from office.kit.subjects import Subject
from office.papers.outgoing.operations import CORRECTION, give_back
from office.papers.outgoing.operations import State as PaperState
from office.papers.outgoing.tables import OutgoingPaper, outgoing


def paper_voided(tx: Change, paper: OutgoingPaper) -> None:
    """Withdraw the waiting corrections of a void paper, and return its letter to the clerk."""
    if letter := tx.connection.scalar(select(steps.c.letter).filter_by(paper=paper.id)):
        subject = f"{CORRECTION}:{paper.id}"
        waiting = select(outgoing.c.id).filter_by(subject=subject, state=PaperState.ENTERED)
        for correction in tx.connection.scalars(waiting).all():
            give_back(tx, correction, text(LANGUAGES[0], "paperwork.nothing_to_correct"))
        _return_to_clerk(tx, letter)


def dependents(request: PageRequest, subjects: Collection[str]) -> Iterator[Dependent]:
    """Yield the letters that would go back to the clerk if these papers were annulled."""
    language = request.user.language
    papers = (subject.id for subject in map(Subject.parse, subjects) if subject.kind == "paper")
    for paper in papers:
        letter = store.find_by_step(request.db, steps.c.paper == paper)
        last = deciding_step(steps_of(request.db, letter.id)) if letter else None
        if letter and last and last.paper == paper:
            title = text(language, "letters.annul_title", code=letter.code)
            detail = text(language, "letters.annul_detail")
            yield Dependent(title, f"{store.PATH}/{letter.id}", detail)


def _return_to_clerk(tx: Change, letter: int) -> None:
    """Put a letter back into its earlier state if the paper that moved it on is void.

    An answer that has come since stays. The Office's own deadline does not start anew.
    """
    taken = steps_of(tx.connection, letter)
    last = deciding_step(taken)
    if last is None or last.paper_state not in VOID:
        return
    stored, state = store.get_letter(tx.connection, letter), STATE_WITHOUT[last.act]
    start = max([stored.received, *(step.day for step in taken if step.act == Act.ANSWER)])
    values = store.limit(tx.connection, stored.kind, state, start)
    if state == State.RECEIVED:
        values |= {"outcome": "", "body": ""}
    store.amend(tx, letter, state=state, **values)
    reason = text(LANGUAGES[0], f"letters.void_{last.paper_state}")
    step = structs.asdict(NewStep(act=Act.REOPEN, day=localtime(tx.now).date(), text=reason))
    tx.insert(steps, **step, letter=letter, owner=tx.by.actor, due=values["due"])


def _return_missed(job: Job) -> None:
    """Return letters whose papers were annulled by an earlier release, or with this module off."""
    query = select(steps.c.letter).join(outgoing).join(letters, letters.c.id == steps.c.letter)
    query = query.where(letters.c.state == State.MONITORING, outgoing.c.state.in_(VOID))
    with job.office.connect() as connection:
        ids = connection.scalars(query.distinct()).all()
    for letter in ids:
        with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
            _return_to_clerk(tx, letter)


RETURN_MISSED = JobKind("letters.returning", _return_missed, every=timedelta(days=1))
