"""The pages that import a session: upload the files, review and correct them, then store."""

from msgspec.structs import replace
from starlette.responses import Response

from db.journal import meeting_of
from hub.auth import accounts
from hub.auth.service import DAY
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.meeting.kinds import Mark
from hub.meeting.sitting.session import Plan
from hub.web.requests import PageRequest
from office.council.roster.queries import roster_on
from office.kit.changes import change
from office.kit.demo_hooks import demo_hooks
from office.kit.doubles import ask_if_listed, wording
from office.kit.download import download, make_file
from office.kit.hooks import Slot
from office.kit.parsed_uploads import ParsedUploads
from office.kit.preview.rules import (
    apply_form,
    layouts_to_save,
    parse_action,
    prune_decisions,
    reused_signatures,
)
from office.kit.preview.view import return_query
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.sessions.session.access import command_id
from office.sessions.session.convener import parse_convener, set_convener, settled_guess
from office.sessions.session.importing import by_hand, sample
from office.sessions.session.importing.appraisers import save_appraisers
from office.sessions.session.importing.contacts import contact_changes, save_contact_changes
from office.sessions.session.importing.labels import KIND, labels_in
from office.sessions.session.importing.operations import (
    after_storing,
    council_session,
    lender_session,
    mark_plan,
    open_to,
    roster_days,
    store,
)
from office.sessions.session.importing.placement import ROSTER, SEPARATE, lists_offered
from office.sessions.session.importing.plan import (
    PreparedImport,
    memory,
    prepare_import,
    read_again,
    start_import,
)
from office.sessions.session.importing.preview import preview_page
from office.sessions.session.importing.rules import as_convened, carry_over, refuse_more_rights
from office.sessions.session.importing.state import ImportState
from office.sessions.session.membership.plans import session_day, with_roster

FIELDS = 20_000  # for each row of two tables a question and a cell, as shown and as sent
ANSWER = "who-"


class ImportPages:
    def __init__(self) -> None:
        self.uploads = ParsedUploads(KIND, ImportState, DAY)

    def hand_in(self, request: PageRequest) -> Response:
        files, wanted = (
            handed_in(request),
            _parse_session_number(request.form.get("session", "")) or None,
        )
        if not files:
            return _front(request, UserError("office.no_file"))
        try:
            upload = self.uploads.add(request, files[0][0], start_import(request, files, wanted))
        except UserError as error:
            return _front(request, error)
        return request.redirect(
            f"/office/import/{upload}" + (f"?session={wanted}" if wanted else "")
        )

    def preview(self, request: PageRequest) -> Response:
        work = kept = self.uploads.find(request).read
        if "session" in request.query:
            work = replace(work, wanted=_parse_session_number(request.query["session"]))
        prepared = prepare_import(request, read_again(request, work))
        if prepared.work != kept:
            self.uploads.update(request, prepared.work)
        return preview_page(request, prepared)

    def send(self, request: PageRequest) -> Response:
        """Save the preview's form, whichever button was pressed.

        The main button also stores the session, if it is still what the page showed.
        """
        kept, more = self.uploads.find(request).read, handed_in(request)
        work, path = _with_form_values(request, kept), f"/office/import/{request.path['upload']}"
        try:
            prepared = prepare_import(
                request, read_again(request, _apply_action(request, work), more)
            )
            self.uploads.update(request, prepared.work)
        except UserError as error:
            prepared = prepare_import(request, replace(work, wanted=kept.wanted))
            self.uploads.update(request, prepared.work)
            return preview_page(request, prepared, error)
        if not parse_action(request.form)[0]:
            # Show the preview again, without storing, if files were added or the result is not what
            # the page showed.
            unseen = more or not (prepared.refusal or _was_seen(request, prepared))
            return request.redirect(f"{path}?again") if unseen else self._store(request, prepared)
        return request.redirect(path + _where_next(request, kept, prepared))

    def _store(self, request: PageRequest, prepared: PreparedImport) -> Response:
        """Store the session with its convener, appraisers and contacts, and end the import."""
        work, plan = prepared.work, prepared.plan
        error = prepared.refusal or _unsettled(prepared)
        if error or not work.placed.reading.acceptable:
            return preview_page(request, prepared, error)
        if prepared.target and work.details == "stored":
            plan = as_convened(plan, prepared.target.meeting)
        contacts = contact_changes(request, work, prepared.match)
        try:
            number = store(
                request, plan, prepared.target, ", ".join(file.name for file in work.files)
            )
            convener = prepared.convener or settled_guess(request, number)
            if convener != prepared.stored_convener:
                set_convener(request, number, convener)
        except UserError as refused:
            return preview_page(request, prepared, refused)
        save_appraisers(request.site.office, number, work.placed.reading.plan, plan)
        if contacts:
            with change(request.site.office, request.acting_user, request.now) as tx:
                save_contact_changes(tx, request, contacts)
        memory(request).keep(
            layouts_to_save(work.placed.reading.review, work.decisions), request.now
        )
        self.uploads.delete(request)
        return after_storing(request, number, f"/office/sessions/{number}")


def index(request: PageRequest) -> Response:
    return _front(request)


def template(request: PageRequest) -> Response:
    name = "mau-ky-hop.xlsx" if request.user.language == "vi" else "session-template.xlsx"
    return download(request, make_file(sample.blank_xlsx, request.user.language), name)


def _is_listed(request: PageRequest, plan: Plan) -> bool:
    with request.site.auth.engine.connect() as connection:
        created_by_form = meeting_of(connection, command_id(request))
    return any(
        (wording(other.session.name), other.session.starts)
        == (wording(plan.session.name), plan.session.starts)
        for number, other in request.site.sessions.outlines().items()
        if number != created_by_form
    )


def write_down(request: PageRequest) -> Response:
    chosen = request.form.get("people", "roster" if roster_days(request).spans else "")
    try:
        before = lender_session(request, int(chosen)) if chosen.isdecimal() else None
        plan = by_hand.parse_plan_form(request.form, before, LANGUAGES[0])
        plan = carry_over(plan, council_session(request)) if before is None else plan
        if chosen == "roster":
            plan = _from_roster(request, plan)
        ask_if_listed(plan.session.name, _is_listed(request, plan))
        number = store(request, mark_plan(request, plan), None, "")
        if convener := parse_convener(request.form.get("convener", "")):
            set_convener(request, number, convener)
    except UserError as error:
        return _front(request, written=error)
    return request.redirect(f"/office/sessions/{number}")


def _from_roster(request: PageRequest, plan: Plan) -> Plan:
    """Take the delegates from the roster, and guests, rooms and seats from the last session."""
    day = session_day(plan.session, plan.sittings, request.today)
    roster = roster_on(request.db, day, accounts.names(request.site.auth))
    if roster is None:
        raise UserError("membership.nobody_then", day=f"{day:%d/%m/%Y}")
    before = council_session(request)
    if before:
        plan = by_hand.with_people_of(plan, before, by_roster=True)
        plan = by_hand.for_later_session(plan, by_roster=True)
    plan = with_roster(plan, roster)
    refuse_more_rights(plan, request.session.person, request.user.roles, before)
    return plan


def _front(
    request: PageRequest, refusal: UserError | None = None, written: UserError | None = None
) -> Response:
    """Render the upload page. `refusal` is an upload's error, and `written` that of the form."""
    number = _parse_session_number(request.form.get("session", request.query.get("session", "")))
    stored = open_to(request)
    target = stored.get(number)
    return render(
        request,
        "importing/front.html",
        400 if written else None,
        refusal=refusal,
        written=written,
        target=target if target and not target.begun else None,
        number=number,
        lists={key: stored[key] for key in lists_offered(stored)},
        has_roster=bool(roster_days(request).spans),
        sections=load_sections(request, Slot.ROSTER, ""),
        kinds=by_hand.KINDS,
        form=request.form,
    )


def handed_in(request: PageRequest) -> list[tuple[str, bytes]]:
    if "sample" in request.form and request.site.mark() is Mark.DEMONSTRATION:
        return demo_hooks().session_files()
    files = [(upload.name[:200], upload.content) for upload in request.uploads if upload.name]
    if (pasted := request.form.get("pasted", "")).strip():
        files.append((text(request.user.language, "office.importing.pasted"), pasted.encode()))
    return files


def _parse_session_number(raw_value: str) -> int:
    """Parse a session's number. Anything else means a separate, new session."""
    return int(raw_value) if raw_value.isdecimal() and len(raw_value) < 9 else SEPARATE


def answers_in(request: PageRequest, work: ImportState) -> dict[str, str]:
    rows = (doubt.row for doubt in work.doubts if ANSWER + doubt.row in request.form)
    return {row: request.form[ANSWER + row] for row in rows}


def _with_form_values(request: PageRequest, work: ImportState) -> ImportState:
    form, placed = request.form, work.placed
    shown_for = form.get("was:session", str(placed.target))
    chosen = _parse_session_number(form.get("session", shown_for))
    target_changed = chosen != _parse_session_number(shown_for) or "separate" in form
    lender = placed.people_from
    if "people_from" in form:
        lender = (
            ROSTER
            if form["people_from"] == "roster"
            else _parse_session_number(form["people_from"])
        )
    convener = form.get("convener", "")
    labels = labels_in(request.user.language)
    return replace(
        work,
        decisions=apply_form(work.decisions, form, placed.reading.review, labels),
        wanted=chosen if target_changed else work.wanted,
        people_from=work.people_from if lender == placed.people_from else lender,
        convener=work.convener if convener == form.get("was:convener", "") else convener,
        who=work.who | answers_in(request, work),
        details="stored" if form.get("details", work.details) == "stored" else "file",
    )


def _apply_action(request: PageRequest, work: ImportState) -> ImportState:
    action, target = parse_action(request.form)
    if action == "forget":
        memory(request).forget(reused_signatures(work.placed.reading.review))
    # Only the last file can go: the ids of rows count the files before theirs.
    if action == "remove" and target == str(len(work.files)) and work.files[:-1]:
        work = read_again(request, replace(work, files=work.files[:-1]))
        if (review := work.placed.reading.review).rows:
            return replace(work, decisions=prune_decisions(work.decisions, review))
    return work


def _where_next(request: PageRequest, old: ImportState, prepared: PreparedImport) -> str:
    """Return the query that scrolls back to the edited rows.

    It is empty if something above them has changed: the files, the target or the matching of
    people.
    """
    new, reading = prepared.work, prepared.work.placed.reading
    guessed = reading.acceptable and any(doubt.likely is not None for doubt in prepared.match.open)
    moved = (new.placed.target, new.placed.people_from) != (
        old.placed.target,
        old.placed.people_from,
    )
    if guessed or new.files != old.files or moved:
        return ""
    return return_query(request.form, old.placed.reading.review, reading.review)


def _was_seen(request: PageRequest, prepared: PreparedImport) -> bool:
    """Return whether the page showed exactly what would be stored and what would be replaced."""
    return request.form.get("seen") == prepared.seen and prepared.over in (
        "",
        request.form.get("over"),
    )


def _unsettled(prepared: PreparedImport) -> UserError | None:
    """Return an error if this same session has already opened or doubts remain, else None."""
    if prepared.work.placed.begun:
        return UserError("office.importing.begun_open")
    return (
        UserError("office.match_open", count=len(prepared.match.open))
        if prepared.match.open
        else None
    )
