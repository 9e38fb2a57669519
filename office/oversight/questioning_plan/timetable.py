"""Works out how far each step is, and what the office can do about it."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import Connection

from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Stage as SessionStage
from hub.web.requests import PageRequest
from office.casework.tasks.requests import Request
from office.casework.tasks.rules import Status
from office.decisions.opinions.rules import Inquiry, Stage
from office.kit.council.profile import module_on
from office.oversight.questioning_plan.papers import WRITERS, paper_subject
from office.oversight.questioning_plan.requests import has_unissued, requests_of
from office.oversight.questioning_plan.resolution import FilingState, load_resolution
from office.oversight.questioning_plan.rules import Progress, Step, current_steps
from office.oversight.questioning_plan.store import get_plan, list_proposals, standing_form
from office.oversight.questioning_plan.topics import Topics
from office.papers.outgoing.operations import STANDING, State
from office.papers.paperwork.drafts import paper_path
from office.papers.paperwork.store import last_editions
from office.sessions.documents.dossiers.paths import item_path, list_path


class StepLine(NamedTuple):
    """A step's progress, and its button if it has one.

    `label` ends the catalogue key of the button, which opens `path` or posts to it.
    """

    progress: Progress
    label: str = ""
    path: str = ""
    post: bool = False


class Timetable:
    """A session's steps with their progress. `next` is the one that the office should take."""

    def __init__(self, connection: Connection, request: PageRequest, topics: Topics) -> None:
        session = topics.session
        plan = get_plan(connection, session)
        self.topics = topics
        self.now, self.today = request.now, request.today
        self.begun = has_begun(topics.meeting)
        self.closed = topics.meeting.session.stage is SessionStage.CLOSED
        self.papers = {step: paper_subject(step, session) for step in WRITERS}
        self.editions = last_editions(connection, self.papers.values())
        self.forms = {
            Step.COLLECT: standing_form(connection, plan.proposal_form, request.today),
            Step.CHOOSE: standing_form(connection, plan.choice_form, request.today),
        }
        self.proposals = list_proposals(connection, session, self.forms[Step.COLLECT])
        opinions = requests_of(connection, session, Step.CONSULT)
        reports = requests_of(connection, session, Step.REPORTS)
        self.requests = {Step.CONSULT: _standing(opinions), Step.REPORTS: _standing(reports)}
        self.resolution = load_resolution(connection, topics)
        unissued = has_unissued(connection, session, reports.values())
        self.lines = {
            Step.CALL: self._paper(Step.CALL),
            Step.COLLECT: self._collect(),
            Step.COMPILE: self._paper(Step.COMPILE),
            Step.CONSULT: self._consult(),
            Step.CHOOSE: self._choose(plan.applied_form),
            Step.REPORTS: self._reports(reports, unissued=unissued),
            Step.PROGRAMME: self._paper(Step.PROGRAMME),
            Step.RESOLUTION: self._resolution(),
        }
        self.buttons = {step: line for step, line in self.lines.items() if line.post}
        if topics.respondents and not self.requests[Step.REPORTS]:
            # The letter may have been written elsewhere.
            self.buttons[Step.REPORTS] = self._post(Progress.TODO, "reports")
        progress = {step: line.progress for step, line in self.lines.items()}
        ahead = [] if self.closed else current_steps(progress, begun=self.begun)
        self.ahead = [step for step in ahead if self.lines[step].label]
        self.next = next(iter(self.ahead), None)

    def _post(self, progress: Progress, action: str) -> StepLine:
        return StepLine(progress, action, f"{self.topics.path}/plan/{action}", post=True)

    def _paper(self, step: Step) -> StepLine:
        edition = self.editions.get(self.papers[step])
        path = paper_path(self.papers[step])
        if edition is None:
            return StepLine(Progress.TODO, f"write_{step}", path)
        if edition.state not in STANDING:
            return StepLine(Progress.DOING, f"write_{step}", path)
        return StepLine(Progress.DONE if edition.state == State.ISSUED else Progress.SENT)

    def _form(self, form: Inquiry) -> StepLine:
        path = f"/office/opinions/{form.id}"
        if form.stage(self.now) is Stage.DRAFT:
            return StepLine(Progress.DOING, "send_form", path)
        if form.stage(self.now) is Stage.OPEN:
            return StepLine(Progress.WAITING, "see_answers", path)
        return StepLine(Progress.DONE)

    def _collect(self) -> StepLine:
        if not module_on("opinions"):
            return StepLine(Progress.DONE if self.proposals else Progress.TODO)
        form = self.forms[Step.COLLECT]
        return self._form(form) if form else self._post(Progress.TODO, "proposal_form")

    def _consult(self) -> StepLine:
        requests = self.requests[Step.CONSULT]
        if not self.topics.groups:
            anchor = "group" if self.topics.meeting.questioning.office_holders else "holder"
            return StepLine(Progress.TODO, "list_topics", f"{self.topics.path}#{anchor}")
        if not requests:
            return self._post(Progress.TODO, "consult")
        if line := _to_accept(requests):
            return line
        owed = [request for request in requests if request.is_open]
        if in_time := [request for request in owed if request.task.due >= self.today]:
            return StepLine(Progress.WAITING, "see_task", in_time[0].path)
        return StepLine(Progress.SENT if owed else Progress.DONE)

    def _choose(self, applied: int | None) -> StepLine:
        """Return the line for the delegates' choice. `applied` is the form last applied."""
        form = self.forms[Step.CHOOSE]
        if form and form.id == applied:
            return StepLine(Progress.DONE)
        if not module_on("opinions") or not (form or self.topics.groups[1:]):
            return StepLine(Progress.TODO)
        if form is None:
            return self._post(Progress.TODO, "choice_form")
        line = self._form(form)
        return self._post(Progress.DOING, "apply") if line.progress is Progress.DONE else line

    def _reports(self, by_person: dict[str, Request], *, unissued: bool) -> StepLine:
        """Return the line for the respondents' reports: ask, accept, then issue them."""
        letter, requests = self._paper(Step.REPORTS), self.requests[Step.REPORTS]
        if not requests and letter.label:
            return letter
        if line := _to_accept(requests):
            return line
        if unissued:
            return StepLine(Progress.DOING, "issue", list_path(self.topics.session))
        asked = {person for person, request in by_person.items() if request in requests}
        if self.topics.respondents.keys() - asked and not self.begun:
            return self._post(Progress.DOING, "reports")
        return StepLine(
            Progress.SENT if any(request.is_open for request in requests) else Progress.DONE
        )

    def _resolution(self) -> StepLine:
        """Return the line for the resolution: put it on the agenda, draft it, then issue it."""
        resolution = self.resolution
        filing, path = resolution.filing, f"{self.topics.path}/resolution"
        if resolution.is_decided or filing is FilingState.ISSUED:
            return StepLine(Progress.DONE)
        if filing is FilingState.FILED and resolution.item:
            return StepLine(
                Progress.DOING, "issue", item_path(self.topics.session, resolution.item.id)
            )
        if filing is FilingState.OUTDATED:
            return StepLine(Progress.DOING, "redraft", path)
        if resolution.is_due:
            return StepLine(Progress.TODO, "draft", path)
        if resolution.item or self.begun:
            return StepLine(Progress.TODO)
        return self._post(Progress.TODO, "agenda")


def _standing(requests: dict[str, Request]) -> list[Request]:
    return [request for request in requests.values() if request.task.status != Status.WITHDRAWN]


def _to_accept(requests: Sequence[Request]) -> StepLine | None:
    """Return a line that leads to the first report which waits to be accepted, if any."""
    waiting = (request for request in requests if request.awaits_acceptance)
    return next((StepLine(Progress.DOING, "accept", request.path) for request in waiting), None)
