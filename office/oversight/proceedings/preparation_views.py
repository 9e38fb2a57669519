"""The section of a meeting's page for its plan and surveys, and the form of a survey."""

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.forms import DateField, Form, LongTextField, TextField
from office.kit.forms.views import render_form, save_form
from office.kit.shortcuts import or_404
from office.oversight.proceedings.preparation import due_papers, is_prepared, survey_subject
from office.oversight.proceedings.tables import Survey, surveys
from office.papers.outgoing.operations import State, active_edition
from office.papers.paperwork.drafts import paper_path, say
from office.papers.paperwork.store import erase_texts, last_editions, withdraw_paper
from office.planning.invitations.access import get_managed
from office.sessions.meetings.operations import host_of
from office.sessions.meetings.permissions import may_manage

SURVEYS = "/office/meetings/{session}/surveys"


class SurveyForm(Form):
    topic = TextField("proceedings.survey_topic", required=True, longest=500, width=6)
    day = DateField("proceedings.survey_day", required=True)
    hosts = LongTextField("proceedings.survey_hosts", required=True, longest=2000)
    members = LongTextField("proceedings.survey_members", required=True, longest=4000)

    def row(self) -> dict[str, object]:
        """Return the values for the table, without the dashes and gaps of a pasted list."""
        values = dict(self.data)
        for name in ("hosts", "members"):
            lines = (line.strip().lstrip("-–•+ \t") for line in values[name].splitlines())
            values[name] = "\n".join(dict.fromkeys(filter(None, lines)))
        return values


def section(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Load the plan and surveys for a meeting's page. Members see only issued papers."""
    session = parse_id(subject.removeprefix("session:"))
    outline = request.site.sessions.schedule().outlines.get(session)
    if not (outline and request.user.roles_in(session)):
        return None
    manages = may_manage(request, session)
    papers = list(due_papers(request.db, session, outline))
    editions = last_editions(request.db, [paper.subject for paper in papers])
    if not manages:
        editions = {
            key: edition for key, edition in editions.items() if edition.state == State.ISSUED
        }
    open_to_change = manages and not outline.begun
    if not open_to_change:
        papers = [paper for paper in papers if paper.subject in editions]
    may_add = open_to_change and is_prepared(outline.host)
    if not (papers or may_add):
        return None
    return {
        "papers": papers,
        "editions": editions,
        "manages": manages,
        "may_add": may_add,
        "path": SURVEYS.format(session=session),
        "today": request.today,
    }


def edit_survey(request: PageRequest) -> Response:
    context = get_managed(request)
    meeting, host = context.meeting, host_of(context.meeting)
    survey = parse_id(request.path.get("id", ""))
    if "id" not in request.path and not is_prepared(host):
        raise NotFound

    def build_form(connection: Connection) -> SurveyForm:
        """Return the stored survey's form, or a new one that lists the body's members."""
        sent = request.form or None
        if "id" in request.path:
            return SurveyForm(
                request.user.language, sent, _get_survey(connection, request).as_dict()
            )
        names = (meeting.people[key].name for key in host.members if key in meeting.people)
        return SurveyForm(
            request.user.language, sent, None if sent else {"members": "\n".join(names)}
        )

    def save(tx: Change, form: SurveyForm) -> int:
        if not survey:
            return int(tx.insert(surveys, session=context.number, **form.row()))
        tx.update(surveys, survey, **form.row())
        return survey

    if saved := save_form(request, build_form, save):
        back = f"/office/meetings/{context.number}#preparation"
        return request.redirect(back if survey else paper_path(survey_subject(saved)))
    form = build_form(request.db)
    return render_form(request, form, "proceedings/survey.html", held=context, survey=survey)


def remove_survey(request: PageRequest) -> Response:
    """Delete a survey and take back its notice. Refuse if the notice has a number."""
    context = get_managed(request)

    def work(tx: Change) -> int:
        survey = _get_survey(tx.connection, request).id
        subject = survey_subject(survey)
        withdraw_paper(tx, subject, say("proceedings.survey_removed"))
        if active_edition(tx.connection, subject):
            raise UserError("proceedings.survey_announced")
        erase_texts(tx, [subject])
        tx.delete(surveys, survey)
        return survey

    run_idempotent(request, work)
    return request.redirect(f"/office/meetings/{context.number}#preparation")


def _get_survey(connection: Connection, request: PageRequest) -> Survey:
    """Return the survey in the path, or raise NotFound if it is another meeting's."""
    query = surveys.select().filter_by(
        id=parse_id(request.path["id"]), session=parse_id(request.path["session"])
    )
    return or_404(fetch_first(connection, Survey, query))
