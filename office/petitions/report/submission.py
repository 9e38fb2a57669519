"""The office words the report and submits it; a job makes the paper that is to be signed."""

from __future__ import annotations

import io
from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import func, select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.meeting.base import UserError
from hub.meeting.people import Role
from office.kit.acts import run_idempotent
from office.kit.changes import change
from office.kit.confirm import read_remark
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.files.content import save_file
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs import JobKind, Outcome, enqueue
from office.kit.jobs.display import recent_jobs
from office.kit.rendering import paper_mark, render
from office.official.document import Signer
from office.official.files import MAKERS
from office.outgoing.issuers import delegation_signers
from office.outgoing.letters import with_symbol
from office.outgoing.operations import STANDING, Submission, submit
from office.outgoing.series import own_series, workspace_of
from office.outgoing.tables import outgoing
from office.petitions.report import paper, texts
from office.petitions.report.texts import OFFICIAL, WordingForm
from office.petitions.report.views import PATH, get_round, query_of, round_told
from office.record.resolutions.signer import CAPACITIES, capacity_by_post
from office.signing.issuing import load_issuing

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.meeting.state.meeting import Meeting
    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.jobs import Job
    from office.official.document import Official

SERIES = "report"


class Approval(Struct, frozen=True):
    """The report as its approver saw it."""

    round: str | None
    council: str
    seen: str
    now: int


class SubmitArgs(Struct, frozen=True):
    paper: Approval
    signer: Signer
    mark: str


def reword(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        round = get_round(connection, request)
        form = WordingForm(request.user.language, None, texts.wording_of(connection, round))
    if request.form:
        with change(request.site.office, request.acting_user, request.now) as tx:
            form = WordingForm(
                request.user.language, request.form, texts.wording_of(tx.connection, round)
            )
            if form.accepted():
                texts.reword(tx, round, form.data)
                return request.redirect(f"{PATH}/submit?{query_of(round)}")
    values = {"query": query_of(round), "round": round_told(request.user.language, round)}
    return render(request, "report/wording.html", form=form, **values)


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show the text as it will be signed, and ask who signs."""
    with request.site.office.connect() as connection:
        round = get_round(connection, request)
        official = paper.official_of(connection, round, request.site.council(), request.now)
        last, jobs = (
            texts.last_paper(connection, round),
            recent_jobs(connection, request, [SUBMIT]),
        )
    values = {
        "official": official,
        "annexes": paper.annex_titles(round).values(),
        "seen": _mark(official),
        "signers": signers_for(request),
        "paper": last,
        "issuing": load_issuing(request, last.id) if last and last.state in STANDING else None,
        "under_way": texts.is_under_way(last),
        "jobs": [job for job in jobs if request.query.get("job") == str(job.id)],
        "query": query_of(round),
        "round": round_told(request.user.language, round),
    }
    return render(request, "report/submit.html", refusal=refusal, **values)


def approve(request: PageRequest) -> Response:
    meeting = request.site.council_session()

    def work(tx: Change) -> str:
        round = get_round(tx.connection, request)
        signer = chosen_signer(request, signers_for(request))
        approval = Approval(
            round, request.site.council(), request.form.get("seen", ""), request.now
        )
        _approved(tx.connection, approval)
        args = SubmitArgs(approval, signer, paper_mark(meeting, OFFICIAL))
        job = enqueue(tx.connection, SUBMIT, args, owner=request.session.person)
        return f"{PATH}/submit?{query_of(round)}&job={job}"

    try:
        return request.redirect(run_idempotent(request, work) or PATH)
    except UserError as error:
        return index(request, error)


def chosen_signer(request: PageRequest, signers: dict[str, Signer]) -> Signer:
    """Without a session nobody has an account to sign with: a name is typed, and signs in ink."""
    raw_value = read_remark(request, "signer")
    if not raw_value or (signers and raw_value not in signers):
        raise UserError("report.no_signer")
    return signers.get(raw_value) or Signer("chair", text(OFFICIAL, "report.on_behalf"), raw_value)


def signers_for(request: PageRequest) -> dict[str, Signer]:
    """Return who signs for the body of the current workspace."""
    if for_delegation():
        return delegation_signers(request)
    return signers_in(request.site.council_session())


def signers_in(meeting: Meeting) -> dict[str, Signer]:
    """Return the presidium by account: the council's chair first, then its deputy chairs."""
    t, result = partial(text, OFFICIAL), {}
    leading = [entry for entry in meeting.people.values() if Role.PRESIDIUM in entry.roles]
    for person in sorted(
        leading, key=lambda entry: CAPACITIES.index(capacity_by_post(entry.title))
    ):
        post = capacity_by_post(person.title)
        below = "" if post == "presiding" else "\n" + t(f"resolutions.as_{post}")
        result[person.id] = Signer("chair", t("report.on_behalf") + below, person.name, person.id)
    return result


def _mark(official: Official) -> str:
    return fingerprint_of(replace(official, made_at=0))


def _approved(connection: Connection, approval: Approval) -> Official:
    """Return the paper, if its words and figures are still those that were read."""
    _require_none_under_way(connection, approval.round)
    official = paper.official_of(connection, approval.round, approval.council, approval.now)
    if _mark(official) != approval.seen:
        raise UserError("report.changed_since")
    return official


def _require_none_under_way(connection: Connection, round: str | None) -> None:
    if texts.is_under_way(texts.last_paper(connection, round)):
        raise UserError("outgoing.already_submitted")


def _submit(job: Job[SubmitArgs]) -> Outcome:
    round = job.args.paper.round
    subject, link = f"{texts.subject_of(round)}{job.id}", f"{PATH}?{query_of(round)}"
    with job.office.connect() as connection:
        last = texts.last_paper(connection, round)
        done = last is not None and last.subject == subject  # by an earlier attempt
        official = None if done else _approved(connection, job.args.paper)
        official = official and paper.with_annexes(connection, round, official)
    if official:
        _lock(job, official, subject, link)
    return Outcome("report.submitted", link=f"{PATH}/submit?{query_of(round)}")


def paper_page(request: PageRequest, row: Row[Any]) -> str | None:
    """The page shows the newest report of its round."""
    path, _, query = row.link.partition("?")
    if path != PATH:
        return None
    newest = select(func.max(outgoing.c.id)).filter_by(link=row.link, series=row.series)
    with request.site.office.connect() as connection:
        shown = connection.scalar(newest) == row.id
    return f"{PATH}/submit?{query}&workspace={workspace_of(row.series)}" if shown else None


def as_submission(
    official: Official, files: tuple[str, str], subject: str, link: str
) -> Submission:
    """`files` are the digests of its PDF and DOCX."""
    return Submission(
        subject=subject,
        series=own_series(SERIES),
        title=f"{official.kind.capitalize()} {official.title[0].lower()}{official.title[1:]}",
        place=official.place,
        link=link,
        pdf=files[0],
        docx=files[1],
        signers=official.signers,
        recipients=official.recipients,
    )


def _lock(job: Job[SubmitArgs], official: Official, subject: str, link: str) -> None:
    round, owner = job.args.paper.round, job.owner or ""
    official = replace(official, signers=(job.args.signer,), mark=job.args.mark)
    official = with_symbol(job.office, official, own_series(SERIES))
    files = {kind: io.BytesIO(make(official)) for kind, make in MAKERS.items()}
    pdf, docx = (
        save_file(job.office, job.settings, files[value], job.now) for value in ("pdf", "docx")
    )
    locked = as_submission(official, (pdf, docx), subject, link)
    with change(job.office, ActingUser(owner, ""), job.now) as tx:
        job.require_lease(tx.connection)
        _require_none_under_way(tx.connection, round)
        submit(tx, locked, owner)


SUBMIT = JobKind("report.submitting", _submit, args=SubmitArgs, quiet=True)
