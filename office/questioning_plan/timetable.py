"""Works out how far each step is, and what the office can do about it."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Stage as SessionStage
from office.documents.dossiers.paths import item_path, list_path
from office.kit.council.profile import module_on
from office.opinions.rules import Stage
from office.outgoing.operations import STANDING, State
from office.paperwork.drafts import paper_path
from office.paperwork.store import last_editions
from office.questioning_plan.papers import WRITERS, paper_subject
from office.questioning_plan.requests import has_unissued, requests_of
from office.questioning_plan.resolution import Filing, load_resolution
from office.questioning_plan.rules import Progress, Step, current_steps
from office.questioning_plan.store import get_plan, list_proposals, standing_form
from office.tasks.rules import Status

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection

    from hub.web.requests import PageRequest
    from office.opinions.rules import Inquiry
    from office.questioning_plan.topics import Topics
    from office.tasks.requests import Request


class Line(NamedTuple):
    """`label` ends the catalogue key of the step's button, which opens `path` or posts to it."""

    progress: Progress
    label: str = ""
    path: str = ""
    post: bool = False


class Timetable:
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

    def _post(self, progress: Progress, action: str) -> Line:
        return Line(progress, action, f"{self.topics.path}/plan/{action}", post=True)

    def _paper(self, step: Step) -> Line:
        edition = self.editions.get(self.papers[step])
        path = paper_path(self.papers[step])
        if edition is None:
            return Line(Progress.TODO, f"write_{step}", path)
        if edition.state not in STANDING:
            return Line(Progress.DOING, f"write_{step}", path)
        return Line(Progress.DONE if edition.state == State.ISSUED else Progress.SENT)

    def _form(self, form: Inquiry) -> Line:
        path = f"/office/opinions/{form.id}"
        if form.stage(self.now) is Stage.DRAFT:
            return Line(Progress.DOING, "send_form", path)
        if form.stage(self.now) is Stage.OPEN:
            return Line(Progress.WAITING, "see_answers", path)
        return Line(Progress.DONE)

    def _collect(self) -> Line:
        if not module_on("opinions"):
            return Line(Progress.DONE if self.proposals else Progress.TODO)
        form = self.forms[Step.COLLECT]
        return self._form(form) if form else self._post(Progress.TODO, "proposal_form")

    def _consult(self) -> Line:
        requests = self.requests[Step.CONSULT]
        if not self.topics.groups:
            anchor = "group" if self.topics.meeting.questioning.office_holders else "holder"
            return Line(Progress.TODO, "list_topics", f"{self.topics.path}#{anchor}")
        if not requests:
            return self._post(Progress.TODO, "consult")
        if line := _to_accept(requests):
            return line
        owed = [request for request in requests if request.is_open]
        if in_time := [request for request in owed if request.task.due >= self.today]:
            return Line(Progress.WAITING, "see_task", in_time[0].path)
        return Line(Progress.SENT if owed else Progress.DONE)

    def _choose(self, applied: int | None) -> Line:
        form = self.forms[Step.CHOOSE]
        if form and form.id == applied:
            return Line(Progress.DONE)
        if not module_on("opinions") or not (form or self.topics.groups[1:]):
            return Line(Progress.TODO)
        if form is None:
            return self._post(Progress.TODO, "choice_form")
        line = self._form(form)
        return self._post(Progress.DOING, "apply") if line.progress is Progress.DONE else line

    def _reports(self, by_person: dict[str, Request], *, unissued: bool) -> Line:
        letter, requests = self._paper(Step.REPORTS), self.requests[Step.REPORTS]
        if not requests and letter.label:
            return letter
        if line := _to_accept(requests):
            return line
        if unissued:
            return Line(Progress.DOING, "issue", list_path(self.topics.session))
        asked = {person for person, request in by_person.items() if request in requests}
        if self.topics.respondents.keys() - asked and not self.begun:
            return self._post(Progress.DOING, "reports")
        return Line(Progress.SENT if any(one.is_open for one in requests) else Progress.DONE)

    def _resolution(self) -> Line:
        resolution = self.resolution
        filing, path = resolution.filing, f"{self.topics.path}/resolution"
        if resolution.is_decided or filing is Filing.ISSUED:
            return Line(Progress.DONE)
        if filing is Filing.FILED and resolution.item:
            return Line(Progress.DOING, "issue", item_path(self.topics.session, resolution.item.id))
        if filing is Filing.OUTDATED:
            return Line(Progress.DOING, "redraft", path)
        if resolution.is_due:
            return Line(Progress.TODO, "draft", path)
        if resolution.item or self.begun:
            return Line(Progress.TODO)
        return self._post(Progress.TODO, "agenda")


def _standing(requests: dict[str, Request]) -> list[Request]:
    return [request for request in requests.values() if request.task.status != Status.WITHDRAWN]


def _to_accept(requests: Sequence[Request]) -> Line | None:
    waiting = (request for request in requests if request.awaits_acceptance)
    return next((Line(Progress.DOING, "accept", request.path) for request in waiting), None)
