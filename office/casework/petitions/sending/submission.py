"""Submits letters that transfer petitions for signing, without opening their editing page.

A request submits one letter, and a job submits one for each agency with waiting petitions.
"""

import operator

from msgspec import Struct
from sqlalchemy import Engine

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.casework.petitions.sending import batches
from office.casework.petitions.sending.batches import PATH, Kind
from office.casework.petitions.sending.choices import open_choice, save_choice
from office.casework.petitions.sending.paper import build_letter, signers_of_letters
from office.casework.petitions.sending.texts import WORDING
from office.kit.changes import change
from office.kit.download import make_file
from office.kit.jobs import Job, JobKind, Outcome
from office.papers.paperwork.drafts import own_leaders
from office.papers.paperwork.paper import AssembledPaper
from office.papers.paperwork.signers import is_without_head
from office.papers.paperwork.store import stored_text
from office.papers.paperwork.submitting import signed_by, submit_paper, typesetting
from office.papers.registers.books import paper_mark
from office.text.official.document import Signer

SOME_LEFT = "sending.some_left"


class Sender(Struct, frozen=True):
    """The council's name and the signer, which a job cannot read without a request.

    `mark` is the note that papers carry in a rehearsal or demonstration.
    """

    council: str
    mark: str
    name: str
    person: str  # none: the letter can be signed in ink only
    capacity: str = ""  # none: the one of the office's wording


class SubmitArgs(Struct, frozen=True):
    firsts: tuple[int, ...]  # the first petition of each letter
    sender: Sender
    address: str


def sender_of(request: PageRequest) -> Sender:
    """Return the proposed signer. Where there is none, the name is left blank for ink."""
    signer = next(iter(signers_of_letters(request)), Signer("chair", "", ""))
    council, mark = request.site.council(), paper_mark(request)
    return Sender(council, mark, signer.name, signer.person, signer.capacity)


def needs_substitute(request: PageRequest) -> bool:
    """Return whether letters must go through their own page, which asks why a deputy signs."""
    return is_without_head(request, own_leaders())


def submit_letter(
    office: Engine,
    settings: Settings,
    paper: AssembledPaper,
    sender: Sender,
    by: ActingUser,
    now: int,
    job: Job[SubmitArgs] | None = None,
) -> None:
    """Typeset a letter and submit it, unless it was edited meanwhile."""
    with office.connect() as connection:
        capacity = sender.capacity or WORDING.read(connection)["capacity"]
    signer = Signer("chair", capacity, sender.name, sender.person)
    official, make = signed_by(paper, signer, sender.mark, now), operator.call if job else make_file
    with (
        typesetting(office, settings, official, paper.series, make) as files,
        change(office, by, now) as tx,
    ):
        if job:
            job.require_lease(tx.connection)
        if stored_text(tx.connection, paper.subject) != paper.stored:
            raise UserError("paperwork.changed_since")
        submit_paper(tx, paper, files)


def _submit_all(job: Job[SubmitArgs]) -> Outcome:
    """Submit a letter for each agency, skipping what an earlier attempt has submitted.

    An outdated draft or one with personal data is left for the clerk, and the outcome says so.
    """
    sender, firsts, today = job.args.sender, job.args.firsts, localtime(job.now).date()
    by, outcome = ActingUser(job.owner or "", job.args.address), "sending.all_submitted"
    for done in range(job.done, len(firsts)):
        job.progress(done, len(firsts))
        with change(job.office, by, job.now) as tx:
            if not (rows := batches.list_batch(tx.connection, Kind.TRANSFER, firsts[done], today)):
                continue
            if batches.flagged_texts(Kind.TRANSFER, rows):
                outcome = SOME_LEFT
                continue
            choice = save_choice(tx, open_choice(tx.connection, Kind.TRANSFER, rows), rows)
        with job.office.connect() as connection:
            paper = build_letter(connection, choice, rows, sender.council, today)
        if paper.outdated:
            outcome = SOME_LEFT
        else:
            submit_letter(job.office, job.settings, paper, sender, by, job.now, job)
    return Outcome(outcome, link=PATH)


SUBMIT_ALL = JobKind("sending.submitting", _submit_all, args=SubmitArgs)
