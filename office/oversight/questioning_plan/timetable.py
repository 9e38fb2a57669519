"""Works out how far each step is, and what the office can do about it."""

from collections.abc import Sequence
from typing import NamedTuple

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


class StepRow(NamedTuple):
    """A step's progress, and its button if it has one.

    `label` ends the catalogue key of the button, which opens `path` or posts to it.
    """

    progress: Progress
    label: str = ""
    path: str = ""
    post: bool = False


class Timetable:
    """A session's steps with their progress. `next` is the one that the office should take."""

    def __init__(self, request: PageRequest, topics: Topics) -> None:
        session = topics.session
        plan = get_plan(request.db, session)
        self.topics = topics
        self.now, self.today = request.now, request.today
        self.begun = has_begun(topics.meeting)
        self.closed = topics.meeting.session.stage is SessionStage.CLOSED
        self.papers = {step: paper_subject(step, session) for step in WRITERS}
        self.editions = last_editions(request.db, self.papers.values())
        self.forms = {
            Step.COLLECT: standing_form(request.db, plan.proposal_form, request.today),
            Step.CHOOSE: standing_form(request.db, plan.choice_form, request.today),
        }
        self.proposals = list_proposals(request.db, session, self.forms[Step.COLLECT])
        opinions = requests_of(request.db, session, Step.CONSULT)
        reports = requests_of(request.db, session, Step.REPORTS)
        self.requests = {Step.CONSULT: _standing(opinions), Step.REPORTS: _standing(reports)}
        self.resolution = load_resolution(request.db, topics)
        unissued = has_unissued(request.db, session, reports.values())
        self.rows = {
            Step.CALL: self._paper(Step.CALL),
            Step.COLLECT: self._collect(),
            Step.COMPILE: self._paper(Step.COMPILE),
            Step.CONSULT: self._consult(),
            Step.CHOOSE: self._choose(plan.applied_form),
            Step.REPORTS: self._reports(reports, unissued=unissued),
            Step.PROGRAMME: self._paper(Step.PROGRAMME),
            Step.RESOLUTION: self._resolution(),
        }
        self.buttons = {step: row for step, row in self.rows.items() if row.post}
        if topics.respondents and not self.requests[Step.REPORTS]:
            # The letter may have been written elsewhere.
            self.buttons[Step.REPORTS] = self._post(Progress.TODO, "reports")
        progress = {step: row.progress for step, row in self.rows.items()}
        ahead = [] if self.closed else current_steps(progress, begun=self.begun)
        self.ahead = [step for step in ahead if self.rows[step].label]
        self.next = next(iter(self.ahead), None)

    def _post(self, progress: Progress, action: str) -> StepRow:
        return StepRow(progress, action, f"{self.topics.path}/plan/{action}", post=True)

    def _paper(self, step: Step) -> StepRow:
        edition = self.editions.get(self.papers[step])
        path = paper_path(self.papers[step])
        if edition is None:
            return StepRow(Progress.TODO, f"write_{step}", path)
        if edition.state not in STANDING:
            return StepRow(Progress.DOING, f"write_{step}", path)
        return StepRow(Progress.DONE if edition.state == State.ISSUED else Progress.SENT)

    def _form(self, form: Inquiry) -> StepRow:
        path = f"/office/opinions/{form.id}"
        if form.stage(self.now) is Stage.DRAFT:
            return StepRow(Progress.DOING, "send_form", path)
        if form.stage(self.now) is Stage.OPEN:
            return StepRow(Progress.WAITING, "see_answers", path)
        return StepRow(Progress.DONE)

    def _collect(self) -> StepRow:
        if not module_on("opinions"):
            return StepRow(Progress.DONE if self.proposals else Progress.TODO)
        form = self.forms[Step.COLLECT]
        return self._form(form) if form else self._post(Progress.TODO, "proposal_form")

    def _consult(self) -> StepRow:
        requests = self.requests[Step.CONSULT]
        if not self.topics.groups:
            anchor = "group" if self.topics.meeting.questioning.office_holders else "holder"
            return StepRow(Progress.TODO, "list_topics", f"{self.topics.path}#{anchor}")
        if not requests:
            return self._post(Progress.TODO, "consult")
        if row := _to_accept(requests):
            return row
        owed = [request for request in requests if request.is_open]
        if in_time := [request for request in owed if request.task.due >= self.today]:
            return StepRow(Progress.WAITING, "see_task", in_time[0].path)
        return StepRow(Progress.SENT if owed else Progress.DONE)

    def _choose(self, applied: int | None) -> StepRow:
        """Return the row for the delegates' choice. `applied` is the form last applied."""
        form = self.forms[Step.CHOOSE]
        if form and form.id == applied:
            return StepRow(Progress.DONE)
        if not module_on("opinions") or not (form or self.topics.groups[1:]):
            return StepRow(Progress.TODO)
        if form is None:
            return self._post(Progress.TODO, "choice_form")
        row = self._form(form)
        return self._post(Progress.DOING, "apply") if row.progress is Progress.DONE else row

    def _reports(self, by_person: dict[str, Request], *, unissued: bool) -> StepRow:
        """Return the row for the respondents' reports: ask, accept, then issue them."""
        letter, requests = self._paper(Step.REPORTS), self.requests[Step.REPORTS]
        if not requests and letter.label:
            return letter
        if row := _to_accept(requests):
            return row
        if unissued:
            return StepRow(Progress.DOING, "issue", list_path(self.topics.session))
        asked = {person for person, request in by_person.items() if request in requests}
        if self.topics.respondents.keys() - asked and not self.begun:
            return self._post(Progress.DOING, "reports")
        return StepRow(
            Progress.SENT if any(request.is_open for request in requests) else Progress.DONE
        )

    def _resolution(self) -> StepRow:
        """Return the row for the resolution: put it on the agenda, draft it, then issue it."""
        resolution = self.resolution
        filing, path = resolution.filing, f"{self.topics.path}/resolution"
        if resolution.is_decided or filing is FilingState.ISSUED:
            return StepRow(Progress.DONE)
        if filing is FilingState.FILED and resolution.item:
            return StepRow(
                Progress.DOING, "issue", item_path(self.topics.session, resolution.item.id)
            )
        if filing is FilingState.OUTDATED:
            return StepRow(Progress.DOING, "redraft", path)
        if resolution.is_due:
            return StepRow(Progress.TODO, "draft", path)
        if resolution.item or self.begun:
            return StepRow(Progress.TODO)
        return self._post(Progress.TODO, "agenda")


def _standing(requests: dict[str, Request]) -> list[Request]:
    return [request for request in requests.values() if request.task.status != Status.WITHDRAWN]


def _to_accept(requests: Sequence[Request]) -> StepRow | None:
    """Return a row that leads to the first report which waits to be accepted, if any."""
    waiting = (request for request in requests if request.awaits_acceptance)
    return next((StepRow(Progress.DOING, "accept", request.path) for request in waiting), None)
