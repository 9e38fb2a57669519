"""The page on which two people each enter their count of a personnel ballot on paper.

Each enters alone, and then the differences are shown.
"""

from collections.abc import Mapping

from msgspec.structs import asdict
from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.personnel.sheet_counts import PAPERS, ConfirmSheets, EnterSheets, differences
from hub.meeting.personnel.sheets import MARKS, MOST_CANDIDATES, InvalidScope, Sheet
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.count_figures import entries_of, names_of, optional_figures, sheet_tally
from hub.meeting.votes.hands import OFFICE, SECOND_PERSON
from hub.meeting.votes.votes import sheet_of
from hub.web.requests import PageRequest
from office.kit.rendering import render
from office.sessions.session.access import SessionContext, get_session, run_commands

MOST = 1000
MOST_FIELDS = 3 * MOST_CANDIDATES + 100  # two marks and what is not counted, and the papers
MOST_MEMBERS = 60


def page(request: PageRequest) -> Response:
    context = get_session(request)
    return _page(request, context, _vote(request, context))


def enter(request: PageRequest) -> Response:
    context = get_session(request)
    vote = _vote(request, context)
    try:
        run_commands(request, context, _entry(vote, request.form))
    except UserError as error:
        return _page(request, context, vote, error)
    return request.redirect(f"{context.path}/counts/{vote.id}/sheets?saved")


def confirm(request: PageRequest) -> Response:
    context = get_session(request)
    vote = _vote(request, context)
    try:
        run_commands(request, context, ConfirmSheets(vote=vote.id, room=vote.room))
    except UserError as error:
        return _page(request, context, vote, error)
    return request.redirect(f"{context.path}/counts/{vote.id}/sheets?saved")


def committee(request: PageRequest) -> Response:
    context = get_session(request)
    head, others = request.form.get("head", ""), request.form_lists.get("member", [])
    members = tuple(dict.fromkeys((head, *others))) if head else tuple(others)
    run_commands(
        request, context, ChooseCommittee(members=members, vote=request.form.get("vote", ""))
    )
    return request.redirect(f"{context.path}/counts?saved")


def _entry(vote: Vote, form: Mapping[str, str]) -> EnterSheets:
    optional = optional_figures(vote)
    names = [name for name in names_of(vote) if form.get(name, "").strip() or name not in optional]
    tally = sheet_tally(vote, {name: parse_count(form, name) for name in names})
    return EnterSheets(vote=vote.id, room=vote.room, **asdict(tally))


def by_line(sheet: Sheet) -> bool:
    return sheet.invalid_scope is InvalidScope.LINE


def parse_count(form: Mapping[str, str], field: str) -> int:
    given = form.get(field, "").strip()
    if not (given.isascii() and given.isdecimal() and len(given) < 10 and int(given) <= MOST):
        raise UserError("office.number_wrong", least=0, most=MOST)
    return int(given)


def _vote(request: PageRequest, context: SessionContext) -> Vote:
    vote = context.meeting.votes.get(request.path["vote"])
    if vote is None or vote.sheet is None or vote.form is not Form.PAPER:
        raise UserError("unknown_vote")
    return vote


def _page(
    request: PageRequest, context: SessionContext, vote: Vote, error: UserError | None = None
) -> Response:
    me = request.session.person
    mine = vote.sheet_entries.get(me)
    return render(
        request,
        "paper/sheet_counts.html",
        **_vote_context(context, vote),
        held=context,
        page="counts",
        refusal=error,
        mine=mine,
        form=request.form if error else entries_of(vote).get(me, {}),
        may_enter=bool(OFFICE & context.roles) and may_enter(vote, me),
        most=MOST,
        saved="saved" in request.query,
    )


def _vote_context(context: SessionContext, vote: Vote) -> dict[str, object]:
    sheet, wrong = sheet_of(vote), differences(vote)
    people = {person.id: person.name for person in told_apart(context.meeting).values()}
    members = vote.committee.members if vote.committee else ()
    return {
        "vote": vote,
        "sheet": sheet,
        "marks": MARKS[sheet.kind],
        "papers": PAPERS,
        "posts": {part.id: part.name for part in sheet.parts},
        "by_line": by_line(sheet),
        "by": [people.get(value, value) for value in vote.sheet_entries],
        "committee": [people.get(member, member) for member in members],
        "differences": wrong,
        "wrong": {_field(difference.what, difference.line) for difference in wrong or ()},
        "may_confirm": bool(SECOND_PERSON & context.roles) and wrong == (),
    }


def _field(what: str, line: int | None) -> str:
    """Return the name of a figure's form field. `line` is None for a figure of the whole ballot."""
    return what if line is None else f"{what}-{line}"


def may_enter(vote: Vote, person: str) -> bool:
    """Return whether a person may enter a count: only two may, and only until it is confirmed."""
    running = vote.stage in (VoteStage.OPEN, VoteStage.CLOSED) and vote.sheet_tally is None
    return running and (person in vote.sheet_entries or len(vote.sheet_entries) < 2)
