"""The list of acts to review, the section on an act's page, and its forms."""

from collections.abc import Callable

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.tasks import reports
from office.decisions.library.acts import Act
from office.decisions.library.draft_check.issued import check_act
from office.decisions.record.life.tables import entered
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import confirm_action, read_remark
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.rights import actor_of, may, require
from office.kit.shortcuts import or_404
from office.kit.subjects import Subject
from office.oversight.legal_review import agenda, operations
from office.oversight.legal_review.acts import (
    WITH_CHECKS,
    act_id,
    acts_by_id,
    is_reviewed,
    reviewed_acts,
    warning_counts,
)
from office.oversight.legal_review.forms import FindingForm, finding_form, reviewers
from office.oversight.legal_review.queries import (
    COUNTED,
    IN_PROGRESS,
    WRITE,
    Finding,
    cite,
    load_finding,
    load_findings,
)
from office.oversight.legal_review.rules import ESCALATED, FINISHED, PATH
from office.oversight.legal_review.tables import checks, findings
from office.papers.outgoing.issuers import issuer_name
from office.papers.paperwork.store import last_editions
from office.sessions.session.access import get_session


def index(request: PageRequest) -> Response:
    unreviewed = entered.c.id.not_in(select(findings.c.act).where(COUNTED))
    with request.site.office.connect() as connection:
        reviewed = reviewed_acts(connection)
        views = {
            "new": reviewed & unreviewed,
            "warned": reviewed & unreviewed & (checks.c.warnings > 0),
            "open": entered.c.id.in_(select(findings.c.act).where(IN_PROGRESS)),
            "all": reviewed | entered.c.id.in_(select(findings.c.act)),
        }
        view = request.query.get("view", "") if request.query.get("view") in views else "new"
        totals = select(*(func.count().filter(which) for which in views.values()))
        counted = connection.execute(totals.select_from(WITH_CHECKS)).one()
        counts = dict(zip(views, counted, strict=True))
        paginator = Paginator(request, counts[view])
        query = select(entered.c.id).select_from(WITH_CHECKS).where(views[view])
        query = query.order_by(entered.c.day.desc().nulls_last(), entered.c.id.desc())
        ids = connection.scalars(query.offset(paginator.offset).limit(paginator.size)).all()
        acts = acts_by_id(connection, ids, request.today)
        found = load_findings(connection, findings.c.act.in_(ids), request.today)
        warnings = warning_counts(connection, acts)
    return render(
        request,
        "legal_review/list.html",
        path=PATH,
        view=view,
        counts=counts,
        paginator=paginator,
        acts={id: acts[id] for id in ids if id in acts},
        latest={finding.row.act: finding for finding in reversed(found)},
        warnings=warnings,
    )


def section(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Return the review panel of an act's page. Whoever reads the act also reads its findings."""
    id, language = act_id(Subject.parse(subject).key), request.user.language
    if not id:
        return None
    with request.site.office.connect() as connection:
        found = load_findings(connection, findings.c.act == id, request.today)
        is_ours = is_reviewed(connection, id)
        if not (found or is_ours):
            return None
        act = acts_by_id(connection, [id], request.today)[id]
        is_free = is_ours and all(finding.state in FINISHED for finding in found)
        choices = reviewers(connection, request) if is_free else {}
        return {
            "report": check_act(connection, act, language),
            "findings": [_describe(connection, request, finding) for finding in found],
            "form": finding_form(request, choices) if choices else None,
            "action": f"{PATH}/acts/{act.key}",
        }


def _describe(connection: Connection, request: PageRequest, finding: Finding) -> dict[str, object]:
    obsolete = agenda.obsolete_items_of(connection, request, finding)
    placed = agenda.placements_of(request.site, [finding])
    is_escalated = finding.state in ESCALATED
    meetings = agenda.next_meetings(request.site, finding, placed) if is_escalated else []
    return {
        "finding": finding,
        "reviewer": issuer_name(connection, finding.row.reviewer, request.user.language),
        "may_write": may(actor_of(request), WRITE, finding.row),
        "editions": last_editions(connection, [finding.subject, finding.submission]),
        "session": agenda.council_placement(request.site, finding),
        "obsolete": obsolete,
        "meetings": [meeting for meeting in meetings if request.user.knows_of(meeting.number)],
    }


def add(request: PageRequest) -> Response:
    id = act_id(request.path["act"])

    def build_form(connection: Connection) -> FindingForm:
        if not is_reviewed(connection, id):
            raise NotFound
        return finding_form(request, reviewers(connection, request))

    act = or_404(acts_by_id(request.db, [id], request.today).get(id))
    return _show_or_save(request, act, build_form)


def edit(request: PageRequest) -> Response:
    """Show or save the form of a finding, unless it is closed or its paper is submitted."""

    def build_form(connection: Connection) -> FindingForm:
        finding = _get_writable(connection, request)
        if not finding.is_editable:
            raise UserError("legal_review.locked")
        return finding_form(request, reviewers(connection, request), finding.row)

    finding = _get_writable(request.db, request)
    return _show_or_save(request, finding.act, build_form, finding.row.id)


def _show_or_save(
    request: PageRequest, act: Act, build_form: Callable[[Connection], FindingForm], id: int = 0
) -> Response:
    def save(tx: Change, form: FindingForm) -> int:
        return operations.save_finding(tx, act_id(act.key), operations.FindingText(**form.data), id)

    refusal = None
    try:
        if save_form(request, build_form, save):
            return request.redirect(act.path)
    except UserError as error:
        refusal = error
    form = build_form(request.db)
    values = {"act": act, "cited": cite(act), "refusal": refusal}
    return render_form(request, form, "legal_review/form.html", **values)


def show(request: PageRequest) -> Response:
    finding = or_404(load_finding(request.db, parse_id(request.path["id"]), request.today))
    return request.redirect(finding.act.path)


def close(request: PageRequest) -> Response:
    def perform(tx: Change, reason: str) -> None:
        operations.close_finding(tx, _get_writable(tx.connection, request), reason)

    finding = _get_writable(request.db, request)
    return confirm_action(request, "legal_review.close", cite(finding.act), perform)


def judge(request: PageRequest) -> Response:
    """Accept or refuse the issuer's answer.

    Any member of the committee may do so here, whereas a task's page lets only its owner decide.
    """

    def work(tx: Change) -> str:
        finding = _get_writable(tx.connection, request)
        answer = finding.owed.report if finding.owed else None
        if answer is None or request.form.get("seen") != str(answer.id):
            raise UserError("tasks.moved_on")
        accepted = request.form.get("act") == "accept"
        reports.judge(tx, answer.id, accepted=accepted, verdict=read_remark(request, "remark"))
        return finding.act.path

    return request.redirect(str(run_idempotent(request, work)))


def change_agenda(request: PageRequest) -> Response:
    context = get_session(request)
    finding = or_404(load_finding(request.db, parse_id(request.path["id"]), request.today))
    if "remove" in request.form:
        agenda.take_off_agenda(request, context.number, finding)
    else:
        agenda.put_on_agenda(request, context.number, finding)
    return request.redirect(finding.act.path)


def _get_writable(connection: Connection, request: PageRequest) -> Finding:
    """Return the finding in the address, or raise NotFound unless the user may change it."""
    finding = or_404(load_finding(connection, parse_id(request.path["id"]), request.today))
    require(actor_of(request), WRITE, finding.row)
    return finding
