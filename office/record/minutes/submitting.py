"""The secretary approves the lines; a job then makes the paper, submits it and so locks them."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING, Any

import msgspec
from msgspec.structs import replace

from hub.auth.audit import By
from hub.meeting.base import Refused
from office.documents.pipeline.erasing import discard
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.rendering import show
from office.official.files import MAKERS
from office.outgoing.flow import Submission, submit
from office.outgoing.series import MINUTES
from office.record.minutes import paper
from office.record.minutes.editing import require_same_secrets
from office.record.minutes.records import customs_of, minutes_of
from office.record.minutes.rules import is_over, mark_of_all
from office.record.minutes.tables import editions
from office.record.minutes.visiting import OPEN, visit
from office.record.minutes.word import hand_out
from office.record.reading import account_in
from office.record.transcripts.said import said_in

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.official.document import Official
    from office.record.minutes.records import Minutes

RECIPIENTS_LETTERS = 2000


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    found = visit(ask)
    with ask.site.office.connect() as connection:
        minutes, said = found.minutes(connection), said_in(connection, found.held.number)
        usual = customs_of(connection, found.language).recipients
    if minutes.course.under_way:
        return ask.go(found.path)
    _require_ready(minutes)
    unsure = {f"said:{speech}" for speech, words in said.items() if not words.confirmed}
    papers = minutes.course.papers
    values = {
        "minutes": minutes,
        "unconfirmed": [one for one in minutes.entries if one.line.key in unsure and not one.hand],
        "candidates": paper.candidates(found.account),
        "recipients": "\n".join(papers[-1].recipients) if papers else usual,
        "seen": mark_of_all(minutes.entries),
    }
    shown = {"held": found.held, "visit": found, "typed": ask.form, "refusal": refusal}
    return show(ask, "minutes/submit.html", 400 if refusal else 200, **values, **shown)


def approve(ask: Ask) -> Response:
    found = visit(ask)

    def work(c: Change) -> int:
        minutes, seen = found.minutes(c.connection), ask.form.get("seen", "")
        _require_approved(minutes, seen)
        args = {"session": found.held.number, "seen": seen, **_chosen(ask, minutes)}
        return enqueue(c.connection, SUBMIT, args, owner=ask.session.person)

    try:
        return ask.go(f"{found.path}?job={act_once(ask, work)}")
    except Refused as refusal:
        return front(ask, refusal)


def _chosen(ask: Ask, minutes: Minutes) -> dict[str, object]:
    signers, recipients = {}, ask.form.get("recipients", "")
    for field, people in paper.candidates(minutes.account).items():
        signers[field] = ask.form.get(field, "")
        if signers[field] not in (one.id for one in people):
            raise Refused(f"minutes.no_{field}")
    if len(recipients) > RECIPIENTS_LETTERS:
        raise Refused("parts.too_long", count=len(recipients), limit=RECIPIENTS_LETTERS)
    return {"signers": signers, "recipients": "\n".join(paper.recipients_in(recipients))}


def _require_ready(minutes: Minutes) -> None:
    if minutes.course.under_way:
        raise Refused("minutes.locked")
    if not is_over(minutes.account):
        raise Refused("minutes.not_over")
    if minutes.course.issued and not any(one.pending for one in minutes.entries):
        raise Refused("minutes.nothing_corrected")


def _require_approved(minutes: Minutes, seen: str) -> None:
    _require_ready(minutes)
    if mark_of_all(minutes.entries) != seen:
        raise Refused("minutes.changed_since")


def _submit(job: Job) -> Outcome:
    account = account_in(job.settings, job.office, job.args["session"])
    with job.office.connect() as connection:
        minutes = minutes_of(connection, account, job.settings.language)
    done = Outcome("minutes.submitted", link=OPEN.format(session=account.session))
    if minutes.course.under_way and mark_of_all(minutes.entries) == job.args["seen"]:
        return done  # by an earlier attempt, or by a colleague
    _require_approved(minutes, job.args["seen"])
    made, digests = _official(job, minutes), {}
    for step, (kind, make) in enumerate(MAKERS.items(), 1):
        job.progress(step, len(MAKERS) + 1)
        digests[kind] = save_file(job.office, job.settings, io.BytesIO(make(made)), job.now)
    try:
        with change(job.office, By(job.owner or "", ""), job.now) as c:
            job.require_lease(c.connection)
            _lock(c, job, minutes_of(c.connection, account, minutes.language), made, digests)
    except Refused:
        discard(job.office, job.settings, list(digests.values()))  # they may tell of a new secret
        raise
    return done


def _official(job: Job, minutes: Minutes) -> Official:
    made = paper.official_of(minutes, minutes.entries, job.args["recipients"], job.now)
    made = replace(made, signers=paper.signers_of(minutes, job.args["signers"]))
    if minutes.course.issued:
        return paper.correction_of(minutes, made)
    made = hand_out(job.office, minutes.account, made, job.now)
    return paper.with_annexes(made, minutes.account, minutes.language)


def _lock(c: Change, job: Job, minutes: Minutes, made: Official, digests: dict[str, Any]) -> None:
    require_same_secrets(c, minutes)
    _require_approved(minutes, job.args["seen"])
    account = minutes.account
    submission = Submission(
        subject=minutes.course.subject,
        series=MINUTES,
        title=f"{made.kind.capitalize()} {made.title}",
        place=made.place,
        link=OPEN.format(session=account.session),
        signers=made.signers,
        session=account.session,
        head=account.export.head.digest,
        recipients=made.recipients,
        **digests,
    )
    kept = {"entries": msgspec.to_builtins(minutes.entries), "withheld": False}
    c.connection.execute(editions.insert().values(paper=submit(c, submission, c.by.actor), **kept))


SUBMIT = JobKind("minutes.submitting", _submit, quiet=True)
