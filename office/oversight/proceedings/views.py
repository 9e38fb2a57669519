"""The pages on which a meeting's papers are read, changed and submitted."""

import dataclasses
from collections.abc import Iterator
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.meeting.conditions import has_begun
from hub.meeting.people import Role
from hub.meeting.sitting.notes import NOTE_TAKERS, RemoveNote, WriteNote
from hub.meeting.state.host_state import BodyKind, Note, NoteKind
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS
from office.casework.tasks.store import COUNTED, TASKS
from office.casework.tasks.tables import Task
from office.decisions.record.account import Account
from office.decisions.record.loader import account_for
from office.decisions.record.minutes.paper import recipients_in
from office.decisions.record.minutes.submission import RECIPIENTS_LETTERS
from office.decisions.record.signing_order import SigningOrder, signing_order
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id, to_iso_date
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.oversight.proceedings import agenda, appraisals, papers
from office.oversight.proceedings.corrections import fragments_of
from office.oversight.proceedings.drafts import (
    BINDING,
    MeetingPaperDraft,
    load_draft,
    save_fragment,
    subject_of,
    submit_draft,
)
from office.oversight.proceedings.editing import MeetingWordTarget, settle
from office.oversight.proceedings.papers import Kind, MeetingEdition, MeetingPaperKey
from office.papers.outgoing.operations import STANDING, State
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.journal_queue import queued_update
from office.papers.paperwork.signers import edition_signers, is_head_suspended
from office.papers.paperwork.store import erase_texts
from office.papers.paperwork.submitting import typesetting
from office.papers.paperwork.substitutes import read_reason, store_reason
from office.papers.paperwork.word import take_upload
from office.papers.signing.issuing import load_issuing
from office.sessions.documents.access import KEEPERS, reader_of
from office.sessions.meetings.permissions import MANAGERS, may_manage
from office.sessions.meetings.rules import GUEST_ROLES
from office.sessions.session.access import (
    SessionContext,
    get_session,
    require_unchanged,
    run_commands,
)
from office.text.official import texts
from office.text.official.files import MAKERS

READERS = MANAGERS | {Role.DELEGATE}
FILE_READERS = READERS | GUEST_ROLES

CLOSED_ITEM = "proceedings.closed_item"


class DraftSource(NamedTuple):
    """What a draft is made from. It is read before a change begins, because that takes time."""

    paper: MeetingPaperKey
    account: Account
    target: appraisals.AppraisalTarget | None
    correct: bool

    def draft(self, connection: Connection) -> MeetingPaperDraft:
        about = self.target.title if self.target else ""
        return load_draft(connection, self.paper, self.account, about, correct=self.correct)


def _may_read(roles: frozenset[Role], paper: MeetingPaperKey) -> bool:
    """Return whether these roles may read a paper. Guests may read all but the minutes."""
    return bool(roles & (READERS if paper.kind is Kind.MINUTES else FILE_READERS))


def _get_paper(
    request: PageRequest,
) -> tuple[SessionContext, MeetingPaperKey, MeetingEdition | None]:
    """Return the meeting, paper and last edition in the path, or raise NotFound.

    A paper that the user may not read is not found.
    """
    context = get_session(request)
    listed = papers.list_papers(
        request.db, context.number, context.meeting, manages=bool(context.roles & MANAGERS)
    )
    name = request.path["name"].removeprefix(papers.CORRECT)
    paper = or_404(next((paper for paper in listed if paper.name == name), None))
    if not _may_read(context.roles, paper):
        raise NotFound
    return context, paper, listed[paper]


def _get_source(
    request: PageRequest, context: SessionContext, paper: MeetingPaperKey
) -> DraftSource:
    """Load what a paper is drafted from. Refuse all but managers, and a meeting yet to begin."""
    if not context.roles & MANAGERS:
        raise UserError("doors.not_allowed")
    if not has_begun(context.meeting):
        raise UserError("proceedings.not_begun")
    target = appraisals.target_of(request.site, request.db, paper)
    account = account_for(request, paper.session, strict=True)
    return DraftSource(paper, account, target, request.path["name"].startswith(papers.CORRECT))


def _submitted_drafts(request: PageRequest, source: DraftSource) -> Iterator[MeetingPaperDraft]:
    """Yield the drafts of the meeting's other submitted papers.

    Editing a note no longer changes those, so the page lists them.
    """
    for paper, edition in papers.last_editions(request.db, source.paper.session, STANDING).items():
        if paper != source.paper and edition.state in STANDING and not edition.withheld:
            target = appraisals.target_of(request.site, request.db, paper)
            yield DraftSource(paper, source.account, target, correct=False).draft(request.db)


def _read_draft(request: PageRequest, source: DraftSource) -> MeetingPaperDraft:
    return source.draft(request.db)


def overview(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Load the section of the meeting's page. Members see a paper once it is issued."""
    site = request.site
    number = parse_id(subject.removeprefix("session:"))
    roles = request.user.roles_in(number)
    if not roles & FILE_READERS:
        return None
    meeting = site.sessions.meeting(number, OPEN_SECONDS)
    manages = may_manage(request, number)
    with site.office.connect() as connection:
        listed = papers.list_papers(connection, number, meeting, manages=manages)
        items = papers.appraisable_items(connection, number, meeting) if manages else []
        linked = papers.targets_of(connection, number)
        offered = appraisals.list_targets(site, connection, number) if items else {}
        titles = papers.open_items(connection, number, meeting)
        secret = papers.secret_items(connection, number, meeting)
    shows_open_conclusions = not papers.is_over(meeting) and roles & READERS
    bodies = agenda.body_keys(meeting.host) if shows_open_conclusions else ()
    return {
        "path": papers.PATH.format(session=number),
        "manages": manages,
        "papers": [
            (paper, edition)
            for paper, edition in listed.items()
            if _may_read(roles, paper) and has_begun(meeting) and paper.item not in secret
            if manages or (edition and edition.state == State.ISSUED and not edition.withheld)
        ],
        "agenda": titles,
        "appraised": items,
        "linked": {item: appraisals.target_key(link) for item, link in linked.items()},
        "offered": offered,
        "open": agenda.concluded_by(
            agenda.open_conclusions(site), site.sessions.schedule(), bodies
        ),
        "today": request.today,
    }


def link_drafts(request: PageRequest) -> Response:
    """Save which of the council's items each item of a meeting appraises."""
    context = get_session(request)
    items = papers.appraisable_items(request.db, context.number, context.meeting)
    offered = appraisals.list_targets(request.site, request.db, context.number)
    # A link opens the item's file to the members only if this user may read it too.
    kept = reader_of(request).sessions_as(KEEPERS)

    def work(tx: Change) -> bool:
        for item in items:
            chosen = request.form.get(f"draft-{item.id}")
            if chosen and chosen not in offered:
                raise UserError("unknown_item")
            if chosen is not None:
                paper = MeetingPaperKey(context.number, Kind.APPRAISAL, item.id)
                target = offered.get(chosen)
                opens_file = bool(target and target.plenary in kept)
                appraisals.set_target(tx, paper, target, opens_file=opens_file)
        return True

    run_idempotent(request, work)
    return request.redirect(f"/office/meetings/{context.number}")


def show(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show a paper's page to the meeting's managers. Anybody else gets its file."""
    context, paper, edition = _get_paper(request)
    if not context.roles & MANAGERS:
        return as_file(request)
    source = _get_source(request, context, paper)
    given = TASKS.filter_by(session=paper.session).where(COUNTED)
    draft = source.draft(request.db)
    by_subject = {task.subject: task for task in fetch_all(request.db, Task, given)}
    submitted = list(_submitted_drafts(request, source))
    history = papers.editions_of(request.db, paper)
    update = draft.standing and queued_update(request.db, draft.standing.id)
    locked = draft.locked
    lines = fragments_of(edition) if edition and locked else draft.lines
    letterhead = draft.issuer.letterhead
    return render(
        request,
        "proceedings/paper.html",
        paper=paper,
        draft=draft,
        edition=edition,
        locked=locked,
        issuing=load_issuing(request, edition.id) if edition and locked else None,
        submitted=submitted,
        update=update,
        returned=history[-1].reason if history else "",
        lines=lines,
        target=source.target,
        superior=texts.superior(letterhead),
        issuer=texts.issuer(letterhead),
        kind=text("vi", f"proceedings.text_kind_{paper.kind}"),
        state_lines=[text("vi", f"office.paper_{name}") for name in ("country", "motto")],
        notes={note.id: note for note in draft.account.notes},
        duties={subject_of(paper.session, note): note for note in draft.duties},
        tasks=by_subject,
        units=draft.known_bodies,
        choices=_choices(draft, request.user.language),
        took_over=_signing_order(request, draft).took_over,
        former=edition_signers(request, history[-1].id if history else None),
        new_note=Note(
            id="", text="", kind=BINDING.get(paper.kind, NoteKind.CONCLUSION), item=paper.item
        ),
        editing="" if locked else request.form.get("line") or request.query.get("line", ""),
        typed=request.form,
        asks_closed=refusal is not None and refusal.reason == CLOSED_ITEM,
        fingerprint_of=fingerprint_of,
        today=request.today,
        refusal=refusal,
    )


def paper_page(request: PageRequest, paper: OutgoingPaper) -> str | None:
    """Return the page that shows this edition to the user, or None if there is none.

    A paper's page shows only its last edition, and only to those who manage the meeting.
    """
    if not paper.subject.startswith("proceedings:"):
        return None
    if paper.session is None or not may_manage(request, paper.session):
        return None
    shown = papers.last_editions(request.db, paper.session, STANDING).values()
    is_shown = any(edition.id == paper.id and not edition.withheld for edition in shown)
    return paper.link if is_shown and may_see(request.site, request.user, paper.link) else None


def _choices(draft: MeetingPaperDraft, language: str) -> dict[str, dict[str, str]]:
    account = draft.account
    return {
        "kind": {kind: text(language, f"proceedings.note_{kind}") for kind in NoteKind},
        "item": {key: item.title for key, item in account.items.items() if item.title},
        "speaker": {key: person.name for key, person in account.people.items()},
        **{
            field: {signer.person: signer.name for signer in signers}
            for field, signers in draft.places.items()
        },
    }


def act(request: PageRequest) -> Response:
    context, paper, _ = _get_paper(request)
    step = or_404(STEPS.get(request.path["step"]))
    source = _get_source(request, context, paper)
    try:
        # The step "word" takes an upload, unless the form asks to discard the last one.
        if step is _discard_upload and "discard" not in request.form:
            target = MeetingWordTarget(_read_draft(request, source), source.draft, request.now)
            return take_upload(request, target)
        step(request, context, source)
    except UserError as error:
        return show(request, error)
    still_correcting = source.correct and step is not _submit
    return request.redirect(paper.correction_path if still_correcting else paper.path)


def _save_line(request: PageRequest, context: SessionContext, source: DraftSource) -> None:
    """Save the form's words for one line, or restore the record's."""
    form = request.form
    key = form.get("line", "")

    def work(tx: Change) -> bool:
        draft = source.draft(tx.connection)
        require_unchanged(request, next((line for line in draft.lines if line.key == key), None))
        save_fragment(tx, draft, key, None if "restore" in form else form.get("text", ""))
        return True

    run_idempotent(request, work)


def _save_note(request: PageRequest, context: SessionContext, source: DraftSource) -> None:
    """Write or remove a note, conclusion or promise in the meeting's journal."""
    form = request.form
    note = form.get("note", "")
    version = parse_id(form.get("version", ""))
    if note and note not in (known.id for known in source.account.notes):
        raise UserError("changed_meanwhile")
    if "remove" in form:
        run_commands(request, context, RemoveNote(note=note, version=version))
        return
    if form.get("item") in source.account.secret:
        raise UserError("documents.paper_only")
    item = form.get("item", "")
    if item in source.account.closed.items:
        if form.get("closed") not in ("keep", "disclose"):
            raise UserError(CLOSED_ITEM)
        item = "" if form["closed"] == "disclose" else item
    command = WriteNote(
        text="\n".join(form.get("text", "").splitlines()),
        kind=or_404(next((kind for kind in NoteKind if kind == form.get("kind")), None)),
        item=item,
        speaker=form.get("speaker", ""),
        assignee=form.get("assignee", ""),
        due=to_iso_date(form.get("due", "")),
        note=note,
        version=version,
    )
    run_commands(request, context, command)


def _discard_upload(request: PageRequest, context: SessionContext, source: DraftSource) -> None:
    """Drop the body that was uploaded from Word, so that the paper's lines apply again."""

    def work(tx: Change) -> bool:
        current = source.draft(tx.connection)
        if current.locked:
            raise UserError("proceedings.locked")
        erase_texts(tx, [current.subject])
        return True

    run_idempotent(request, work)


def _settle(request: PageRequest, context: SessionContext, source: DraftSource) -> None:
    """Save the answers on the differences. Only note takers may ask to change the record."""

    def work(tx: Change) -> bool:
        if "ask" in request.form.values() and not context.roles & NOTE_TAKERS:
            raise UserError("proceedings.may_not_ask")
        settle(tx, request, source.draft)
        return True

    run_idempotent(request, work)


def _signing_order(request: PageRequest, draft: MeetingPaperDraft) -> SigningOrder:
    """Return who signs by right. A head who is suspended is not among the meeting's heads."""
    order, body = signing_order(draft.account), draft.host.bodies[0]
    if body.kind is BodyKind.TEAM or not body.suspended:
        return order
    is_headless = is_head_suspended(request.db, body.unit, draft.held_on)
    return order._replace(head="", took_over=True) if is_headless else order


def _submit(request: PageRequest, context: SessionContext, source: DraftSource) -> None:
    office = request.site.office
    settings = request.site.auth.settings
    draft = _read_draft(request, source)
    recipients = request.form.get("recipients", "")
    if draft.obstacle:
        raise UserError(draft.obstacle)
    if len(recipients) > RECIPIENTS_LETTERS:
        raise UserError("parts.too_long", count=len(recipients), limit=RECIPIENTS_LETTERS)
    require_unchanged(request, draft.shown)
    if draft.warnings and not request.form.get("confirmed"):
        raise UserError("proceedings.confirm_needed")
    official = draft.official(request.form, recipients_in(recipients), request.now)
    is_substitute = _signing_order(request, draft).is_substitute(official.signers[-1].person)
    reason = read_reason(request, is_substitute=is_substitute)
    draft.review.require_settled()
    sent_to = dataclasses.replace(draft, typed_recipients=[*official.recipients] or [""])
    for missing in sent_to.review.questions:
        raise UserError("proceedings.recipient_needed", body=missing.recorded)

    def work(tx: Change) -> int:
        current = source.draft(tx.connection)
        require_unchanged(request, current.shown)
        update = current.standing and queued_update(tx.connection, current.standing.id)
        if update and not update.refusal:  # its new notes have no ids yet
            raise UserError("proceedings.update_waits")
        edition = submit_draft(tx, current, files)
        store_reason(tx, edition, reason)
        return edition

    with typesetting(office, settings, official, draft.series, make_file) as files:
        run_idempotent(request, work)


STEPS = {
    "line": _save_line,
    "note": _save_note,
    "word": _discard_upload,
    "settle": _settle,
    "submit": _submit,
}


def as_file(request: PageRequest) -> Response:
    """Send a paper's PDF or DOCX: the submitted edition's, or for a manager a marked draft."""
    context, paper, edition = _get_paper(request)
    kind = "docx" if "docx" in request.query else "pdf"
    name = f"{paper.name}-{paper.session}.{kind}"
    states = STANDING if context.roles & MANAGERS else (State.ISSUED,)
    if edition and edition.state in states and request.path["name"] == paper.name:
        if edition.withheld:
            raise UserError("proceedings.withheld")
        return send_file(request, or_404(getattr(edition, kind)), name)
    draft = _read_draft(request, _get_source(request, context, paper))
    official = draft.official({}, draft.recipients, request.now)
    mark = " · ".join(filter(None, (text("vi", "minutes.mark_draft"), official.mark)))
    return download(request, make_file(MAKERS[kind], replace(official, mark=mark)), name)
