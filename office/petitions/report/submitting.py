"""The office words the report and submits it; a job makes the paper that is to be signed."""

from __future__ import annotations

import io
from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec import convert, to_builtins
from msgspec.structs import replace

from hub.auth.audit import By
from hub.catalogue import text
from hub.meeting.base import Refused
from hub.meeting.people import Role
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.form_marks import mark_of
from office.kit.jobs import JobKind, Outcome, enqueue
from office.kit.jobs.telling import recent_jobs
from office.kit.rendering import paper_mark, show
from office.official.document import Signer
from office.official.files import MAKERS
from office.outgoing.flow import Submission, submit
from office.petitions.report import paper, wording
from office.petitions.report.pages import PATH, asked_round, query_of, round_told
from office.petitions.report.wording import OFFICIAL, WordingForm
from office.record.resolutions.signer import CAPACITIES, capacity_by_post
from office.registers.asking import remark_in

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.meeting.state.meeting import Meeting
    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.jobs import Job
    from office.official.document import Official

SERIES = "report"


def reword(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        round = asked_round(connection, ask)
        form = WordingForm(ask.here.language, None, wording.wording_of(connection, round))
    if ask.form:
        with change(ask.site.office, ask.by, ask.now) as c:
            form = WordingForm(ask.here.language, ask.form, wording.wording_of(c.connection, round))
            if form.accepted():
                wording.reword(c, round, form.data)
                return ask.go(f"{PATH}/submit?{query_of(round)}")
    values = {"query": query_of(round), "round": round_told(ask.here.language, round)}
    return show(ask, "report/wording.html", 400 if form.errors else 200, form=form, **values)


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show the text as it will be signed, and ask who signs."""
    meeting = ask.site.at_hand()
    with ask.site.office.connect() as connection:
        round = asked_round(connection, ask)
        made = paper.official_of(connection, round, ask.site.council(), ask.now)
        last, jobs = wording.last_paper(connection, round), recent_jobs(connection, ask, [SUBMIT])
    values = {
        "official": made,
        "annexes": paper.annex_titles(round).values(),
        "seen": _mark(made),
        "signers": signers_in(meeting),
        "paper": last,
        "under_way": wording.is_under_way(last),
        "jobs": [one for one in jobs if ask.query.get("job") == str(one.id)],
        "query": query_of(round),
        "round": round_told(ask.here.language, round),
    }
    return show(ask, "report/submit.html", 400 if refusal else 200, refusal=refusal, **values)


def approve(ask: Ask) -> Response:
    meeting = ask.site.at_hand()

    def work(c: Change) -> str:
        round = asked_round(c.connection, ask)
        signer = chosen_signer(ask, signers_in(meeting))
        args: dict[str, Any] = {"round": round, "council": ask.site.council()}
        args |= {"seen": ask.form.get("seen", ""), "now": ask.now}
        _approved(c.connection, **args)
        more = {"signer": to_builtins(signer), "mark": paper_mark(meeting, OFFICIAL)}
        job = enqueue(c.connection, SUBMIT, {"paper": args, **more}, owner=ask.session.person)
        return f"{PATH}/submit?{query_of(round)}&job={job}"

    try:
        return ask.go(act_once(ask, work) or PATH)
    except Refused as refusal:
        return front(ask, refusal)


def chosen_signer(ask: Ask, signers: dict[str, Signer]) -> Signer:
    """Without a session nobody has an account to sign with: a name is typed, and signs in ink."""
    typed = remark_in(ask, "signer")
    if not typed or (signers and typed not in signers):
        raise Refused("report.no_signer")
    return signers.get(typed) or Signer("chair", text(OFFICIAL, "report.on_behalf"), typed)


def signers_in(meeting: Meeting) -> dict[str, Signer]:
    """Return the presidium by account: the council's chair first, then its deputy chairs."""
    say, found = partial(text, OFFICIAL), {}
    leading = [one for one in meeting.people.values() if Role.PRESIDIUM in one.roles]
    for one in sorted(leading, key=lambda it: CAPACITIES.index(capacity_by_post(it.title))):
        post = capacity_by_post(one.title)
        below = "" if post == "presiding" else "\n" + say(f"resolutions.as_{post}")
        found[one.id] = Signer("chair", say("report.on_behalf") + below, one.name, one.id)
    return found


def _mark(made: Official) -> str:
    return mark_of(replace(made, made_at=0))


def _approved(
    connection: Connection, now: int, round: str | None, council: str, seen: str
) -> Official:
    """Return the paper, if its words and figures are still those that were read."""
    _require_none_under_way(connection, round)
    made = paper.official_of(connection, round, council, now)
    if _mark(made) != seen:
        raise Refused("report.changed_since")
    return made


def _require_none_under_way(connection: Connection, round: str | None) -> None:
    if wording.is_under_way(wording.last_paper(connection, round)):
        raise Refused("outgoing.already_submitted")


def _submit(job: Job) -> Outcome:
    round = job.args["paper"]["round"]
    subject, link = f"{wording.subject_of(round)}{job.id}", f"{PATH}?{query_of(round)}"
    with job.office.connect() as connection:
        last = wording.last_paper(connection, round)
        done = last is not None and last.subject == subject  # by an earlier attempt
        made = None if done else _approved(connection, **job.args["paper"])
        made = made and paper.with_annexes(connection, round, made)
    if made:
        _lock(job, made, subject, link)
    return Outcome("report.submitted", link=link)


def as_submission(made: Official, files: tuple[str, str], subject: str, link: str) -> Submission:
    """`files` are the digests of its PDF and DOCX."""
    return Submission(
        subject=subject,
        series=SERIES,
        title=f"{made.kind.capitalize()} {made.title[0].lower()}{made.title[1:]}",
        place=made.place,
        link=link,
        pdf=files[0],
        docx=files[1],
        signers=made.signers,
        recipients=made.recipients,
    )


def _lock(job: Job, made: Official, subject: str, link: str) -> None:
    round, owner = job.args["paper"]["round"], job.owner or ""
    made = replace(made, signers=(convert(job.args["signer"], Signer),), mark=job.args["mark"])
    files = {kind: io.BytesIO(make(made)) for kind, make in MAKERS.items()}
    pdf, docx = (save_file(job.office, job.settings, files[it], job.now) for it in ("pdf", "docx"))
    locked = as_submission(made, (pdf, docx), subject, link)
    with change(job.office, By(owner, ""), job.now) as c:
        job.require_lease(c.connection)
        _require_none_under_way(c.connection, round)
        submit(c, locked, owner)


SUBMIT = JobKind("report.submitting", _submit, quiet=True)
