"""Imports a list of delegates into the roster, after a preview of who is new, changed or gone."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth import accounts, first_run
from hub.auth.service import DAY
from hub.errors import UserError
from hub.meeting.sitting.plan_checks import refuse_wrong_plan
from hub.web.requests import PageRequest
from office.council.roster import operations, queries
from office.council.roster.accounts import change_roster, closable, close_leavers
from office.council.roster.paths import HANDOVER, parse_day, requested_day, to_roster
from office.council.roster.rules import (
    Delegate,
    Differences,
    Term,
    compare,
    first_term,
    is_same_term,
)
from office.council.roster.term_end import ends_a_term
from office.kit.acts.idempotency import is_resubmission, submission_key
from office.kit.changes import Change
from office.kit.council.profile import current_profile
from office.kit.fingerprints import fingerprint_of
from office.kit.parsed_uploads import ParsedUploads
from office.kit.preview.rules import apply_form, layouts_to_save, parse_action, reused_signatures
from office.kit.preview.view import View, return_query
from office.kit.rendering import render
from office.kit.tabular.isolation import read_in_child
from office.kit.tabular.review import Decisions
from office.sessions.session.importing.contacts import contact_changes, save_contact_changes
from office.sessions.session.importing.labels import labels_in
from office.sessions.session.importing.placement import Placement
from office.sessions.session.importing.plan import find_doubts, memory, reading_files
from office.sessions.session.importing.state import ImportState
from office.sessions.session.importing.views import answers_in, handed_in
from office.sessions.session.matching.rules import MatchResult, match_people
from office.sessions.session.membership.queries import known_people, stored_delegates
from office.sessions.session.membership.reader import read_list
from office.sessions.session.membership.rules import merge_list
from office.sessions.session.reading.commands import plan_of

PATH = "/office/roster/import"


class ListImportState(ImportState, frozen=True, kw_only=True):
    """An import of a list in progress. `close` names the leavers whose accounts are closed."""

    day: date  # from which the list applies
    close: tuple[str, ...] = ()


class Preview(NamedTuple):
    work: ListImportState
    term: Term  # with the id 0 if saving would begin the first term
    match: MatchResult
    delegates: list[Delegate]
    differences: Differences
    refusal: UserError | None

    @property
    def seen(self) -> str:
        """A fingerprint of the changes that the page shows."""
        return fingerprint_of((self.term, self.work.day, self.differences))


UPLOADS = ParsedUploads("roster", ListImportState, DAY)


def index(request: PageRequest, error: UserError | None = None) -> Response:
    day = parse_day(request.form.get("day", "")) or requested_day(request)
    return render(request, "membership/front.html", refusal=error, form=request.form, shown=day)


def hand_in(request: PageRequest) -> Response:
    more = handed_in(request)
    if not more:
        return index(request, UserError("office.no_file"))
    decisions = Decisions(layouts=memory(request).recall())
    try:
        with reading_files(len(more)):
            files, reading = read_in_child(read_list, (), more, decisions, *_council(request))
        placed = Placement(reading, plan_of(reading.plan))
        day = _likely_day(request, placed.plan.session.term)
        work = ListImportState(
            files=files, decisions=decisions, wanted=None, placed=placed, day=day
        )
        return request.redirect(f"{PATH}/{UPLOADS.add(request, more[0][0], work)}")
    except UserError as error:
        return index(request, error)


def _council(request: PageRequest) -> tuple[dict[str, str], str]:
    """Return the council's bodies and its name, by which a list's committees are recognised."""
    day = parse_day(request.form.get("day", "")) or request.today
    return queries.body_kinds(request.db, day), current_profile().name


def _likely_day(request: PageRequest, stated: str) -> date:
    """Return the day from which a list probably applies.

    That is the term's first day for its first list, and the day shown for a later one.
    """
    day = parse_day(request.form.get("day", "")) or request.today
    coming = (term for term in queries.list_terms(request.db) if term.first_day > day)
    term = next((term for term in coming if stated and is_same_term(term.label, stated)), None)
    term = term or queries.nearest_term(request.db, day) or first_term(stated, day)
    day = term.nearest(day)
    return day if queries.roster_on(request.db, day) else term.first_day


def preview(request: PageRequest) -> Response:
    work = UPLOADS.find(request).read
    prepared = _prepare(request, work)
    if prepared.work != work:
        UPLOADS.update(request, prepared.work)
    return _page(request, prepared)


def send(request: PageRequest) -> Response:
    """Save the preview's form. The main button also saves the list, if it is still as shown."""
    if is_resubmission(request.db, request):
        return to_roster(request, request.today)
    kept = UPLOADS.find(request).read
    prepared = _prepare(request, _with_form_values(request, kept))
    UPLOADS.update(request, prepared.work)
    path = f"{PATH}/{request.path['upload']}"
    reading = prepared.work.placed.reading
    if "day" in request.form and not parse_day(request.form["day"]):
        return _page(request, prepared, UserError("parts.date_unreadable"))
    if parse_action(request.form)[0]:
        return request.redirect(
            path + return_query(request.form, kept.placed.reading.review, reading.review)
        )
    if prepared.refusal or not reading.acceptable:
        return _page(request, prepared, prepared.refusal)
    if unanswered := prepared.match.open:
        return _page(request, prepared, UserError("office.match_open", count=len(unanswered)))
    if request.form.get("seen") != prepared.seen:
        return request.redirect(f"{path}?again")
    try:
        return _save(request, prepared)
    except UserError as error:
        return _page(request, prepared, error)


def _with_form_values(request: PageRequest, work: ListImportState) -> ListImportState:
    """Return the import with the form's choices. The files are read again if needed."""
    review = work.placed.reading.review
    decisions = apply_form(work.decisions, request.form, review, labels_in(request.user.language))
    if parse_action(request.form)[0] == "forget":
        memory(request).forget(reused_signatures(review))
    placed = work.placed
    if decisions != work.decisions:
        with reading_files():
            _, reading = read_in_child(read_list, work.files, (), decisions, *_council(request))
        placed = Placement(reading, plan_of(reading.plan))
    return replace(
        work,
        decisions=decisions,
        placed=placed,
        who=work.who | answers_in(request, work),
        day=parse_day(request.form.get("day", "")) or work.day,
        close=tuple(request.form_lists.get("close", ())),
    )


def _prepare(request: PageRequest, work: ListImportState) -> Preview:
    plan, years = work.placed.plan, work.placed.birth_years
    names = accounts.names(request.site.auth)
    council = request.site.council_session()
    known = known_people(request.db, names, plan, work.day, [council])
    work = find_doubts(work, known)
    likely = {doubt.row: doubt.likely for doubt in work.doubts if doubt.likely is not None}
    refusal = None
    match = match_people(plan, known, {}, work.doubts, years)
    try:
        match = match_people(plan, known, likely | work.who, work.doubts, years)
        if work.placed.reading.acceptable:
            refuse_wrong_plan(match.plan)
    except UserError as error:
        refusal = error
    return _compare(request.db, work, match, refusal)


def _compare(
    connection: Connection,
    work: ListImportState,
    match: MatchResult,
    refusal: UserError | None = None,
) -> Preview:
    session = match.plan.session
    term = queries.nearest_term(connection, work.day)
    term = term or replace(first_term(session.term, work.day), first_day=work.day)
    if work.day < term.first_day:
        refusal = UserError("roster.too_early", day=f"{term.first_day:%d/%m/%Y}")
    before = queries.delegates_on(connection, work.day)
    rows = list(zip(match.plan.people, work.placed.reading.plan.delegates, strict=True))
    session = replace(session, council=session.council or current_profile().name)
    delegates = merge_list(
        replace(match.plan, session=session),
        stored_delegates(connection, work.day),
        queries.body_kinds(connection, work.day),
        {person.id: row.committee for person, row in rows},
        years={person.id: str(row.birth_year) for person, row in rows if row.birth_year},
        redrawn=not before and len(queries.list_terms(connection)) > 1,
    )
    differences = _sure_differences(before.values(), delegates, match)
    return Preview(work, term, match, delegates, differences, refusal)


def _sure_differences(
    before: Iterable[Delegate], after: Iterable[Delegate], match: MatchResult
) -> Differences:
    """Compare two lists. Nobody is called new or gone while it is open who a row means."""
    unsure = {known.person.id for doubt in match.open for known in doubt.among} | match.unsure
    return compare(
        (delegate for delegate in before if delegate.person not in unsure),
        (delegate for delegate in after if delegate.person not in unsure),
    )


def _save(request: PageRequest, prepared: Preview) -> Response:
    """Save the list and its contacts, close the chosen accounts, and redirect to the next step."""
    work = prepared.work
    contacts = contact_changes(request, work, prepared.match)

    def save(tx: Change) -> bool:
        if _compare(tx.connection, work, prepared.match).seen != prepared.seen:
            raise UserError("data.stale")
        term = prepared.term
        if not term.id:
            term = operations.begin_term(tx, term.name, term.years, term.first_day)
        operations.save_list(tx, term, work.day, prepared.delegates)
        save_contact_changes(tx, request, contacts)
        return True

    change_roster(request, save)
    gone = {delegate.person for delegate in prepared.differences.gone}
    left_open = close_leavers(request, work.close, gone)
    memory(request).keep(layouts_to_save(work.placed.reading.review, work.decisions), request.now)
    UPLOADS.delete(request)
    if not prepared.term.id and first_run.is_guided(request.site.auth, request.user.roles):
        return request.redirect(first_run.GUIDE)
    if _ends_a_term(request, work.day) and not left_open:
        return request.redirect(f"{HANDOVER}?done={submission_key(request)}")
    return to_roster(request, work.day, left_open=left_open)


def _ends_a_term(request: PageRequest, day: date) -> bool:
    """Return whether a list from `day` ends a term of office.

    The hand-over page then follows, and closes the accounts of those who leave.
    """
    return ends_a_term(request.db, request.today, day)


def _page(request: PageRequest, prepared: Preview, error: UserError | None = None) -> Response:
    work = prepared.work
    reading = work.placed.reading
    stated = work.placed.plan.session.term
    labels = labels_in(request.user.language)
    return render(
        request,
        "membership/preview.html",
        400 if error else 200,
        **prepared._replace(
            refusal=error or prepared.refusal, differences=_against_last_term(request, prepared)
        )._asdict(),
        seen=prepared.seen,
        contacts=contact_changes(request, work, prepared.match),
        upload=request.path["upload"],
        again="again" in request.query,
        view=View(reading.review, reading.problems, work.decisions, labels, request.query),
        other_term="" if is_same_term(stated, prepared.term.label) else stated,
        closable=closable(request)
        if work.day <= request.today and not _ends_a_term(request, work.day)
        else {},
    )


def _against_last_term(request: PageRequest, prepared: Preview) -> Differences:
    """Return the differences to show. A term's first list is compared with the last term."""
    day = prepared.work.day
    if queries.roster_on(request.db, day):
        return prepared.differences
    last = queries.delegates_on(request.db, prepared.term.first_day - operations.ONE_DAY)
    return _sure_differences(last.values(), prepared.delegates, prepared.match)
