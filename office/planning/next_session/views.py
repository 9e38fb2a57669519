"""Shows the proposed session, and stores it ready to open."""

from collections.abc import Sequence
from datetime import date, timedelta

from msgspec.structs import replace
from starlette.responses import Response

from hub.auth.first_run import guide_or
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.kinds import Convener
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Session, Sitting
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.council.profile import current_profile
from office.kit.doubles import check_new_name
from office.kit.fingerprints import fingerprint_of
from office.kit.rendering import format_iso_date, render
from office.kit.tabular.isolation import read_in_child
from office.kit.tabular.messages import format_problem
from office.kit.tabular.problems import Unreadable
from office.kit.tabular.review import Question
from office.planning.convening.mail import store_details
from office.planning.convening.queries import load_details
from office.planning.convening.rules import signer_fields
from office.planning.next_session.first_programme import first_programme
from office.planning.next_session.forms import DayForm, NextSessionForm
from office.planning.next_session.programme import read_programme
from office.planning.next_session.proposal import Proposal, propose
from office.planning.next_session.rules import with_signers
from office.sessions.session.convener import set_convener
from office.sessions.session.importing.by_hand import MOST_DAYS
from office.sessions.session.importing.operations import after_storing, mark_plan, store
from office.sessions.session.importing.placement import with_opening_hour
from office.sessions.session.reading import Reading
from office.sessions.session.reading.commands import plan_of

PATH = "/office/next-session"


def index(request: PageRequest) -> Response:
    proposal = propose(request, None)
    if not proposal.delegates:
        return render(request, "next_session/empty.html")
    return _page(request, _form(request, None, proposal))


def create(request: PageRequest) -> Response:
    """Store the session that the form describes, with the signer of its notice."""
    language = request.user.language
    proposal = propose(request, DayForm(language, request.form).starts.data)
    form = _form(request, request.form, proposal)
    if not form.accepted():
        return _page(request, form)
    if request.form.get("sessions") not in (None, str(len(proposal.sessions))):
        return _page(request, form, UserError("next_session.created_meanwhile"))
    if (chair := form.chairs[form.chair.data]).id == proposal.unused_id:
        check_new_name(chair.name, (person.name for person in proposal.plan.people))
    try:
        reading = _read_programme(request, form) if form.programme.data else None
        if reading and reading.review.unanswered:
            return _page(request, form, questions=reading.review.questions)
        plan = _plan(request, form, reading)
        number = store(request, mark_plan(request, plan), None, "")
    except UserError as error:
        return _page(request, form, error)
    set_convener(request, number, Convener.COUNCIL)
    meeting = request.site.sessions.meeting(number)
    with change(request.site.office, request.acting_user, request.now) as tx:
        signer = signer_fields(form.chairs[form.signer.data])
        store_details(tx, number, load_details(tx.connection, number, meeting) | signer)
    path = f"/office/sessions/{number}?saved"
    if not proposal.sessions:
        path = guide_or(request.site.auth, request.user.roles, path)
    return after_storing(request, number, path)


def _form(request: PageRequest, sent: dict[str, str] | None, proposal: Proposal) -> NextSessionForm:
    """Return the form. For a term's first session, it proposes the usual programme."""
    programme = ""
    if proposal.roster and proposal.is_first and not proposal.is_mid_term:
        programme = first_programme(request.db, current_profile(), proposal.roster.day)
    return NextSessionForm(request.user.language, sent, proposal, programme)


def _page(
    request: PageRequest,
    form: NextSessionForm,
    error: UserError | None = None,
    questions: Sequence[Question] = (),
) -> Response:
    return render(
        request,
        "next_session/form.html",
        form=form,
        refusal=error,
        questions=questions,
        answer_prefix=_answer_prefix(form),
    )


def _answer_prefix(form: NextSessionForm) -> str:
    """Return how the answers' field names begin. They lapse when the programme is changed."""
    return f"answer:{fingerprint_of(form.programme.data or '')}:"


def _plan(request: PageRequest, form: NextSessionForm, reading: Reading | None) -> Plan:
    language = request.site.auth.settings.language
    starts = form.starts.data
    plan = with_signers(form.proposal.plan, form.chairs[form.chair.data], form.secretary.data)
    if reading:
        pasted = _checked_programme(form, reading)
        plan = replace(plan, sittings=pasted.sittings, items=pasted.items)
    ends = form.ends.data or max([starts, *map(_day_of, plan.sittings)])
    session = Session(
        name=form.name.data,
        council=form.council_name,
        term=form.term.data,
        number=str(form.number.data),
        kind=text(language, f"office.session_kind_{form.kind.data}"),
        venue=form.venue.data,
        starts=str(starts),
        ends=str(ends),
    )
    plan = replace(plan, session=session, sittings=_with_all_days(plan.sittings, starts, ends))
    return with_opening_hour(plan, f"{starts}T{form.hour.data}")


def _read_programme(request: PageRequest, form: NextSessionForm) -> Reading:
    prefix, first_day = _answer_prefix(form), str(form.starts.data)
    answers = {
        name.removeprefix(prefix): answer
        for name, answer in request.form.items()
        if name.startswith(prefix)
    }
    try:
        return read_in_child(read_programme, form.programme.data, first_day, answers)
    except Unreadable as error:
        raise UserError(error.problem.key, **error.problem.values) from error


def _checked_programme(form: NextSessionForm, reading: Reading) -> Plan:
    """Return the pasted programme's sittings and items, or refuse if they miss the form's days."""
    starts = form.starts.data
    plan = plan_of(reading.plan)
    days = sorted(sitting.date for sitting in reading.plan.sittings if sitting.date)
    last = form.ends.data or starts + timedelta(days=MOST_DAYS - 1)
    if days and (days[0] != starts or days[-1] > last):
        wrong = days[0] if days[0] != starts else days[-1]
        raise UserError("next_session.other_day", day=format_iso_date(str(wrong)))
    if not plan.items or len(days) < len(plan.sittings):
        raise UserError("next_session.no_items")
    if not reading.acceptable:
        problem = format_problem(reading.problems[0], form.language)
        raise UserError("next_session.unreadable", problem=problem)
    return plan


def _day_of(sitting: Sitting) -> date:
    return date.fromisoformat(sitting.starts[:10])


def _with_all_days(sittings: tuple[Sitting, ...], starts: date, ends: date) -> tuple[Sitting, ...]:
    """Add a sitting for each day after the programme's last."""
    covered = max(map(_day_of, sittings), default=date.min)
    days = (starts + timedelta(days=count) for count in range((ends - starts).days + 1))
    added = (
        Sitting(
            id=f"N{day:%d%m}",
            title=text("vi", "next_session.sitting", day=f"{day:%d/%m}"),
            starts=str(day),
            ends=str(day),
        )
        for day in days
        if day > covered
    )
    return (*sittings, *added)
