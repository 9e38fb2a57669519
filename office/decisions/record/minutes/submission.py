"""The secretary approves the paragraphs; a job then makes the paper, submits it and so locks them.

`seen` is the fingerprint of all paragraphs as the secretary approved them.
"""

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import one_line, within
from office.decisions.record.loader import account_in
from office.decisions.record.minutes import paper
from office.decisions.record.minutes.access import OPEN, MinutesContext
from office.decisions.record.minutes.handouts import record_export
from office.decisions.record.minutes.operations import require_same_secrets
from office.decisions.record.minutes.queries import Minutes, load_settings, minutes_of
from office.decisions.record.minutes.rules import fingerprint_minutes, is_over
from office.decisions.record.minutes.tables import editions
from office.decisions.record.resolutions import access as resolutions
from office.decisions.record.signing_order import signing_order
from office.decisions.record.transcripts.queries import speech_texts
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.papers.outgoing.series import MINUTES
from office.papers.paperwork.corrections import replaced_edition, replacement_note
from office.papers.paperwork.signers import choose_signers, edition_signers
from office.papers.paperwork.submitting import Typeset, submit_typeset, typesetting
from office.papers.paperwork.substitutes import read_reason, store_reason
from office.papers.paperwork.word import LONGEST_TITLE
from office.text.official.document import Official

RECIPIENTS_LETTERS = 2000


class SubmitArgs(Struct, frozen=True):
    session: int
    seen: str
    signers: dict[str, str]  # the person, by signature field
    recipients: str
    title: str = ""  # empty: the proposed one
    substitute_reason: str = ""


def approval_context(
    request: PageRequest, context: MinutesContext, minutes: Minutes
) -> dict[str, object] | None:
    """Return the values of `minutes/approval.html`, if the user can submit the minutes now."""
    if context.closed or not context.may_write or _obstacle(minutes):
        return None
    transcripts = speech_texts(request.db, context.held.number)
    usual = load_settings(request.db, context.language).recipients
    unsure = {f"said:{speech}" for speech, words in transcripts.items() if not words.confirmed}
    papers = minutes.course.papers
    with_resolutions = context.account.decisions and not minutes.course.issued
    voted = resolutions.visit(request).resolutions if with_resolutions else []
    return {
        "unconfirmed": [
            entry for entry in minutes.entries if entry.paragraph.key in unsure and not entry.hand
        ],
        "title": paper.title_of(minutes),
        "former": edition_signers(request, papers[-1].id if papers else None),
        "candidates": paper.places_of(minutes),
        "took_over": signing_order(minutes.account).took_over,
        "recipients": "\n".join(papers[-1].recipients) if papers else usual,
        "seen": fingerprint_minutes(minutes.entries),
        "resolutions": [
            resolution
            for resolution in voted
            if resolution.decided.passed and not (resolution.locked or resolution.closed)
        ],
        "ticked": request.form_lists.get("item", ()),
    }


def queue(request: PageRequest, context: MinutesContext) -> int | None:
    """Queue the submission of the minutes and the ticked resolutions. Return the minutes' job."""
    ticked = request.form_lists.get("item", ())
    voted = resolutions.visit(request) if ticked else None

    def work(tx: Change) -> int:
        minutes, seen = context.minutes(tx.connection), request.form.get("seen", "")
        _require_approved(minutes, seen)
        is_confirmed = request.form.get("compared") == seen
        if not is_confirmed and any(entry.is_uncompared for entry in minutes.entries):
            raise UserError("minutes.compare_first")
        signers, recipients, title = _chosen(request, minutes)
        is_substitute = signing_order(minutes.account).is_substitute(signers["chair"])
        reason = read_reason(request, is_substitute=is_substitute)
        args = SubmitArgs(context.held.number, seen, signers, recipients, title, reason)
        if voted:
            voted.queue_ready(tx.connection, request, ticked)
        return enqueue(tx.connection, SUBMIT, args, owner=request.session.person)

    return run_idempotent(request, work)


def _chosen(request: PageRequest, minutes: Minutes) -> tuple[dict[str, str], str, str]:
    signers, recipients = {}, request.form.get("recipients", "")
    for field, candidates in paper.places_of(minutes).items():
        signers[field] = request.form.get(field, "")
        if signers[field] not in (signer.person for signer in candidates if signer.person):
            raise UserError(f"minutes.no_{field}")
    if len(recipients) > RECIPIENTS_LETTERS:
        raise UserError("parts.too_long", count=len(recipients), limit=RECIPIENTS_LETTERS)
    title = within(one_line(request.form.get("title", "")), LONGEST_TITLE)
    return signers, "\n".join(paper.recipients_in(recipients)), title


def _obstacle(minutes: Minutes) -> str:
    """Return why the minutes cannot be submitted now, as a catalogue key; else nothing."""
    if minutes.course.under_way:
        return "minutes.locked"
    if not is_over(minutes.account):
        return "minutes.not_over"
    if minutes.course.issued and not any(entry.pending for entry in minutes.entries):
        return "minutes.nothing_corrected"
    return ""


def _require_approved(minutes: Minutes, seen: str) -> None:
    """Refuse unless the minutes can be submitted, and are still as the secretary saw them."""
    if obstacle := _obstacle(minutes):
        raise UserError(obstacle)
    for entry in minutes.entries:
        if entry.pending and entry.finding and not entry.is_uncompared:
            raise UserError(entry.finding.key)
    if fingerprint_minutes(minutes.entries) != seen:
        raise UserError("minutes.changed_since")


def _submit(job: Job[SubmitArgs]) -> Outcome:
    """Typeset the approved minutes or correction, and submit the paper for signature."""
    account = account_in(job.settings, job.office, job.args.session)
    with job.office.connect() as connection:
        minutes = minutes_of(connection, account, job.settings.language)
    done = Outcome("minutes.submitted", link=OPEN.format(session=account.session))
    if minutes.course.under_way and fingerprint_minutes(minutes.entries) == job.args.seen:
        return done  # by an earlier attempt, or by a colleague
    _require_approved(minutes, job.args.seen)
    job.progress(1, 2)
    with (
        typesetting(job.office, job.settings, _official(job, minutes), MINUTES) as files,
        change(job.office, ActingUser(job.owner or "", ""), job.now) as tx,
    ):
        job.require_lease(tx.connection)
        _lock(tx, job, minutes_of(tx.connection, account, minutes.language), files)
    return done


def _official(job: Job[SubmitArgs], minutes: Minutes) -> Official:
    """Return the paper to submit: the minutes with annexes, or else a correction."""
    official = paper.official_of(minutes, minutes.entries, job.args.recipients, job.now)
    chosen = {
        "signers": choose_signers(paper.places_of(minutes), job.args.signers),
        "title": job.args.title or paper.title_of(minutes),
    }
    if minutes.course.issued:
        return replace(paper.correction_of(minutes, official), **chosen)
    official = record_export(job.office, minutes.account, official, job.now)
    with job.office.connect() as connection:
        annulled = replaced_edition(connection, minutes.course.subject)
    *body, closing = official.blocks
    blocks = (*body, *replacement_note(annulled, body), closing)
    official = replace(official, blocks=blocks, **chosen)
    return paper.with_annexes(official, minutes.account, minutes.language)


def _lock(tx: Change, job: Job[SubmitArgs], minutes: Minutes, files: Typeset) -> None:
    """Check the approval again, submit the typeset paper, and store its paragraphs."""
    require_same_secrets(tx, minutes)
    _require_approved(minutes, job.args.seen)
    account, official = minutes.account, files.official
    id = submit_typeset(
        tx,
        files,
        minutes.course.subject,
        OPEN.format(session=account.session),
        session=account.session,
        head=account.export.head.digest,
        title=f"{official.kind.capitalize()} {official.title}",
    )
    store_reason(tx, id, job.args.substitute_reason)
    entries = msgspec.to_builtins(minutes.entries)
    tx.connection.execute(editions.insert().values(paper=id, entries=entries))


SUBMIT = JobKind("minutes.submitting", _submit, args=SubmitArgs, quiet=True)
