"""Says how far a supervision is and what comes next, alike on every page.

A supervision goes through steps: its team (delegation) is formed, the notice goes to the supervised
bodies, they report by its outline, visits are made, the team reports, the conclusion is issued, and
that is split into tasks.
"""

from datetime import date
from typing import NamedTuple

from hub.catalogue import text
from office.casework.tasks.links import list_link
from office.casework.tasks.store import PATH as TASKS
from office.oversight.supervision.dossier import overseer_of
from office.oversight.supervision.permissions import PATH
from office.oversight.supervision.rules import (
    COUNCIL,
    Kind,
    Step,
    SupervisionStatus,
    conclusion_subject,
    paper_subject,
)
from office.papers.paperwork.drafts import paper_path


class Next(NamedTuple):
    """The next action on a supervision. It is `waiting` if signers or bodies must act."""

    label: str
    path: str
    waiting: bool = False


class StatusText:
    """The words and links that describe a supervision's status, in one language."""

    def __init__(self, language: str, status: SupervisionStatus) -> None:
        self.language = language
        self.status = status
        self.supervision = status.supervision
        self.path = f"{PATH}/{self.supervision.id}"

    def say(self, key: str, **values: object) -> str:
        return text(self.language, f"supervision.{key}", **values)

    def day(self, day: date) -> str:
        """Format a day shortly, with its year only if that is not this one."""
        year = "" if day.year == self.status.today.year else f"/{day.year}"
        return f"{day.day}/{day.month}{year}"

    @property
    def overseer(self) -> str:
        return overseer_of(self.language, self.supervision)

    @property
    def who(self) -> str:
        """Who supervises: the size of the council's delegation, or else the overseer's name."""
        whole = self.supervision.kind == COUNCIL and self.status.people
        return self.say("delegation_of", count=self.status.people) if whole else self.overseer

    @property
    def phrase(self) -> str:
        status = self.status
        if status.owed is None:
            return self._phrase_after_conclusion
        kind, due = status.owed
        if status.days_late:
            return self.say(f"late_{kind}", count=status.days_late)
        if status.at_signer:
            return self.say(f"signing_{status.at_signer}")
        tally = {
            Step.OUTLINE: status.answers,
            Step.VISITS: status.visits,
        }.get(status.step)
        if tally:
            return self.say(f"at_{status.step}", **tally._asdict())
        return self.say(f"by_day_{kind}", day=self.day(due))

    @property
    def _phrase_after_conclusion(self) -> str:
        tasks, closed = self.status.tasks, self.status.step is Step.CLOSED
        if not tasks.total:
            return self.say("at_closed_bare" if closed else "at_splitting")
        key = "at_closed" if closed else "at_tasks_late" if tasks.overdue else "at_tasks"
        held = self.say("held", count=self.status.held) if self.status.held and not closed else ""
        return self.say(key, **tasks._asdict()) + held

    @property
    def next(self) -> Next | None:
        """What is to be done next, or None once the supervision is closed."""
        status = self.status
        if status.owed is None:
            return None if status.step is Step.CLOSED else self._after_conclusion
        kind = status.owed[0]
        if status.step is Step.DELEGATION:
            return Next(self.say("do_delegation"), f"{self.path}/delegation")
        if sent := status.at_signer:
            return Next(self.say("do_see_paper"), self._paper_path(sent), waiting=True)
        if status.step is Step.NOTICE and status.lacks_plan:
            kind = Kind.PLAN
        early = status.step in (Step.OUTLINE, Step.VISITS) and not status.days_late
        return Next(self.say(f"do_{kind}"), self._paper_path(kind), waiting=early)

    def _paper_path(self, kind: Kind) -> str:
        return paper_path(paper_subject(self.supervision.id, kind))

    @property
    def _after_conclusion(self) -> Next:
        subject = conclusion_subject(self.supervision.id)
        if not self.status.tasks.total or self.status.held:
            return Next(self.say("do_split"), f"{TASKS}/new?subject={subject}")
        if self.status.all_ended:
            return Next(self.say("close"), f"{self.path}/close")
        return Next(self.say("do_follow"), list_link(subject=subject), waiting=True)

    @property
    def life(self) -> list[tuple[str, str, str]]:
        """The line of steps on a supervision's page: each one's CSS class, name, and day or count.

        A step that was left out is not shown as done.
        """
        status, steps = self.status, list(Step)
        had = {
            Step.DELEGATION: status.people,
            Step.OUTLINE: status.answers.total,
        }
        had |= {
            Step.VISITS: status.visits.done,
            Step.TASKS: status.tasks.total,
        }
        results = []
        for step, facts in self._facts.items():
            is_past = steps.index(step) < steps.index(status.step)
            done = is_past and had.get(step, step in status.issued)
            mark = "now" if step is status.step else "done" if done else ""
            results.append((mark, self.say(f"step_{step}"), facts))
        return results

    @property
    def _facts(self) -> dict[Step, str]:
        status, supervision = self.status, self.supervision
        tallies = {
            Step.OUTLINE: status.answers,
            Step.VISITS: status.visits,
            Step.TASKS: status.tasks,
        }
        counted = {
            step: self.say(f"count_{step}" if tally.total else f"none_{step}", **tally._asdict())
            for step, tally in tallies.items()
        }
        facts = counted | {
            Step.DELEGATION: self.day(supervision.formed_on) if supervision.formed_on else "",
            Step.NOTICE: self._paper(Kind.NOTICE, status.notice_by),
            Step.REPORT: self._paper(Kind.REPORT, supervision.report_due or supervision.last_day),
            Step.CONCLUSION: self._paper(Kind.CONCLUSION, supervision.last_day),
        }
        return {step: facts[step] for step in Step if step in facts}

    def _paper(self, kind: Kind, due: date) -> str:
        """Return when a paper was issued, or else by when it must be."""
        if kind in self.status.issued:
            return self.say("on_day", day=self.day(self.status.issued[kind]))
        if self.status.step is Step.CLOSED:
            return self.say("not_issued").lower()
        return self.say("until_day", day=self.day(due))
