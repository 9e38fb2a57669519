"""Says how far a supervision is and what comes next, alike on every page."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.catalogue import text
from office.paperwork.drafts import paper_path
from office.supervision.dossier import overseer_of
from office.supervision.permissions import PATH
from office.supervision.rules import COUNCIL, Kind, Step, conclusion_subject, paper_subject
from office.tasks.links import list_link
from office.tasks.store import PATH as TASKS

if TYPE_CHECKING:
    from datetime import date

    from office.supervision.rules import SupervisionStatus


class Next(NamedTuple):
    """`waiting`: it is the turn of signers or bodies."""

    label: str
    path: str
    waiting: bool = False


class StatusText:
    def __init__(self, language: str, status: SupervisionStatus) -> None:
        self.language, self.it, self.row = language, status, status.row
        self.path = f"{PATH}/{self.row['id']}"

    def say(self, key: str, **values: object) -> str:
        return text(self.language, f"supervision.{key}", **values)

    def day(self, day: date) -> str:
        return f"{day.day}/{day.month}" + ("" if day.year == self.it.today.year else f"/{day.year}")

    @property
    def overseer(self) -> str:
        return overseer_of(self.language, self.row)

    @property
    def who(self) -> str:
        whole = self.row["kind"] == COUNCIL and self.it.people
        return self.say("delegation_of", count=self.it.people) if whole else self.overseer

    @property
    def phrase(self) -> str:
        status = self.it
        if status.owed is None:
            return self._following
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
    def _following(self) -> str:
        tasks, closed = self.it.tasks, self.it.step is Step.CLOSED
        if not tasks.total:
            return self.say("at_closed_bare" if closed else "at_splitting")
        key = "at_closed" if closed else "at_tasks_late" if tasks.overdue else "at_tasks"
        held = self.say("held", count=self.it.held) if self.it.held and not closed else ""
        return self.say(key, **tasks._asdict()) + held

    @property
    def next(self) -> Next | None:
        status = self.it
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
        return paper_path(paper_subject(self.row["id"], kind))

    @property
    def _after_conclusion(self) -> Next:
        subject = conclusion_subject(self.row["id"])
        if not self.it.tasks.total or self.it.held:
            return Next(self.say("do_split"), f"{TASKS}/new?subject={subject}")
        if self.it.all_ended:
            return Next(self.say("close"), f"{self.path}/close")
        return Next(self.say("do_follow"), list_link(subject=subject), waiting=True)

    @property
    def life(self) -> list[tuple[str, str, str]]:
        """Return each step's class, name and facts. One that was left out is not drawn as done."""
        status, steps = self.it, list(Step)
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
            done = steps.index(step) < steps.index(status.step) and had.get(
                step, step in status.issued
            )
            mark = "now" if step is status.step else "done" if done else ""
            results.append((mark, self.say(f"step_{step}"), facts))
        return results

    @property
    def _facts(self) -> dict[Step, str]:
        status, row = self.it, self.row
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
            Step.DELEGATION: self.day(row["formed_on"]) if row["formed_on"] else "",
            Step.NOTICE: self._paper(Kind.NOTICE, status.notice_by),
            Step.REPORT: self._paper(Kind.REPORT, row["report_due"] or row["last_day"]),
            Step.CONCLUSION: self._paper(Kind.CONCLUSION, row["last_day"]),
        }
        return {step: facts[step] for step in Step if step in facts}

    def _paper(self, kind: Kind, due: date) -> str:
        if kind in self.it.issued:
            return self.say("on_day", day=self.day(self.it.issued[kind]))
        if self.it.step is Step.CLOSED:
            return self.say("not_issued").lower()
        return self.say("until_day", day=self.day(due))
