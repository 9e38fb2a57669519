"""Whatever happens to sources and their tasks, marks and verdicts are those of a simple model.

`CORRECTION_SEEDS=30` tries more seeds. A failure prints the steps that led to it.
"""

import os
import re
from collections import Counter
from dataclasses import dataclass
from datetime import date
from functools import partial
from random import Random

import pytest
from msgspec.structs import force_setattr, replace

from hub.app.replay import BackgroundReplay
from hub.meeting.questioning.promises import CapturePromise
from office.casework.tasks.giving.sources import passages_of, task_sources
from office.casework.tasks.tables import tasks
from office.kit.rights.bodies import Body
from office.oversight.ledger.verdicts import judged_promises
from office.public.publishing import editions
from office.public.publishing.promises import offers
from tests.office.casework.tasks.review import model, sources
from tests.office.kit.register.stock import on_sqlite
from tests.office.oversight.ledger import hall
from tests.portal.promises.verdicts import OneSession, Verdicts
from tests.portal.sessions.reader import Reader

SEEDS = range(1, 1 + int(os.environ.get("CORRECTION_SEEDS", "1")))
ENDED = ("done", "withdrawn", "not_implemented")


@dataclass
class Task:
    id: int
    source: model.Source
    seen: object  # the state of its source when it was given or updated
    kept: object = None  # the state in which the clerk kept it
    status: str = "open"
    done_on: date | None = None


class Council:
    """Has a source of every kind, and two published promises."""

    def __init__(self, public, seed: int) -> None:
        self.public = public
        self.shop = public.street
        self.house = self.shop.house
        self.random = Random(seed)
        self.house.now = hall.NOW
        self.shop.pass_days(90)
        self.promises = self._make_promises()
        sources.supervision(self.shop)
        self.outline = model.Outline(self.shop, self.random)
        self.concluded = model.MeetingConclusion(self.shop, self.random)
        self.tasks: list[Task] = []
        self._read_outline_tasks()
        self._expect_meeting_task()
        others = [kind(self.shop, self.random) for kind in model.OTHERS]
        for source in (*self.promises, *others):
            self.give(source)
        self.sources = [self.outline, self.concluded, *self.promises, *others]
        assert {source.subject.split(":")[0] for source in self.sources} == set(task_sources())
        self._publish()

    def _make_promises(self) -> list[model.Promise]:
        first = sources.promise(self.shop).rpartition(":")[2]
        answer = self._meeting().questioning.promises[first].answer
        sources.at_the_desk(self.shop, CapturePromise(answer=answer, text="Nâng cấp"))
        *_, second = self._meeting().questioning.promises
        return [
            model.Promise(self.shop, self.random, first, "Xây mới"),
            model.Promise(self.shop, self.random, second, "Nâng cấp"),
        ]

    def _publish(self) -> None:
        with self.shop.change() as tx:
            for draft in offers.drafts(tx.connection):
                editions.publish(tx, "promises", draft.key, offers.draft_of(draft))
        reader = Reader(self.public)
        spoken = reader.session.promises[0]
        reader.publish(
            promises=tuple(
                replace(spoken, id=promise.id, text=promise.facts["text"])
                for promise in self.promises
            )
        )
        self.guest = reader.guest

    def _meeting(self):
        return BackgroundReplay(1).run(self.house.doors.engine).meeting

    def _read_outline_tasks(self) -> None:
        """The model does not predict which reports a notice asks for or ends."""
        for id, subject, status in self.house.rows(tasks, "id", "subject", "status"):
            if subject != self.outline.subject:
                continue
            if id not in [task.id for task in self.tasks]:
                self.tasks.append(Task(id, self.outline, self.outline.state))
            [task] = (task for task in self.tasks if task.id == id)
            task.status = status if status in ENDED else "open"

    def _expect_meeting_task(self) -> None:
        """Issuing a notice gives a task, unless the conclusion has one that was not withdrawn."""
        source = self.concluded
        known = {task.id: task.status for task in self.tasks if task.source is source}
        rows = self.house.rows(tasks, "id", "subject")
        new = [id for id, subject in rows if subject == source.subject and id not in known]
        assert len(new) == int(source.stands and set(known.values()) <= {"withdrawn"})
        self.tasks += (Task(id, source, source.state) for id in new)

    def run(self):
        """Yield after each checked step. Faults need several in a row on one source."""
        for source in self.random.sample(self.sources, len(self.sources)):
            for _ in range(5):
                step = self._choose(source)
                print(source, step.func.__name__, *step.args)
                step()
                if step.func == self.concluded.reissue:
                    self._expect_meeting_task()
                self.check_tasks()
                self.check_verdicts()
                yield

    def _choose(self, source):
        task = self.random.choice([task for task in self.tasks if task.source is source])
        if task.status != "open":
            decisions = [self.reopen]
        elif self.shop.read(task.id, "source_change") == ("",):
            decisions = [self.report, self.report, self.withdraw]
        else:
            decisions = [self.keep, self.update] * 3 + [self.report, self.withdraw, self.undo]
        steps = [partial(decision, task) for decision in decisions]
        corrections = source.corrections() + ([source.undo] if source.undoable else [])
        if corrections:
            steps += (partial(step) for step in self.random.choices(corrections, k=4))
        if source.stands and source is not self.outline:
            steps.append(partial(self.give, source))
        return self.random.choice([*steps, partial(self.pass_days)])

    def give(self, source) -> None:
        with self.house.office.connect() as connection:
            [passage] = passages_of(connection, source.subject, None)
        self.tasks.append(
            Task(
                self.shop.give(
                    days=(passage.due - self.shop.today).days if passage.due else 5,
                    origin=replace(passage.origin, quote=passage.text),
                    lead=self.shop.roads if passage.lead == "Sở Xây dựng" else self.shop.health,
                    amount=19,
                ),
                source,
                source.state,
            )
        )

    def pass_days(self) -> None:
        self.shop.pass_days(self.random.choice((1, 5)))
        sources.sweep(self.shop)
        vars(self.house).pop("clerk", None)  # signs in again

    def report(self, task: Task) -> None:
        amount, *body = self.shop.read(task.id, "amount", "body", "unit")
        outcome = self.random.choice(("done", "done", "done", "short", "returned"))
        amount_done = amount - 1 if amount and outcome == "short" else amount
        report = self.shop.report(task.id, body=Body(*body), amount_done=amount_done)
        self.shop.judge(report, accepted=outcome != "returned")
        if outcome != "returned" and amount_done == amount:
            task.status = "done"
            task.done_on = self.shop.today

    def keep(self, task: Task) -> None:
        self._decide(task, "keep")
        task.kept = task.source.state
        assert self.shop.read(task.id, "source_change") == ("",)

    def update(self, task: Task) -> None:
        if not task.source.stands:
            assert sources.decide(self.shop, task.id, "update").status_code == 400
            return
        self._decide(task, "update")
        task.seen = task.source.state
        task.kept = None

    def withdraw(self, task: Task) -> None:
        [due] = self.shop.read(task.id, "first_due")
        self._decide(task, "withdraw", remark="Thôi")
        task.status = "not_implemented" if due < self.shop.today else "withdrawn"

    def reopen(self, task: Task) -> None:
        self._decide(task, "reopen", remark="Nhầm")
        task.status = "open"

    def undo(self, task: Task) -> None:
        """Take a decision and undo it, which leaves the model as it was."""
        steps = ["keep", "withdraw", "update"] if task.source.stands else ["keep", "withdraw"]
        clerk = self.house.clerk
        clerk.follow(self._decide(task, self.random.choice(steps), remark="Nhầm"))
        assert clerk.fill_in(f"/office/tasks/{task.id}/undo").is_redirect, clerk.text()

    def _decide(self, task: Task, step: str, **fields):
        response = sources.decide(self.shop, task.id, step, **fields)
        assert response.is_redirect, self.house.clerk.text()
        return response

    def check_tasks(self) -> None:
        self._read_outline_tasks()
        rows = {id: rest for id, *rest in self.house.rows(tasks, "id", "status", "source_change")}
        for task in self.tasks:
            status, mark = rows[task.id]
            state = task.source.state
            assert (status if status in ENDED else "open") == task.status, task
            if task.status != "open" or task.source.agrees_with(task.seen):
                assert not mark, task
            elif state != task.kept:
                assert mark, task
                assert (mark in ("gone", "repealed")) == (not task.source.stands), task
            if task.status == "open" and task.source.stands and state != task.kept:
                task.kept = None  # the decision was about another state

    def verdicts(self) -> dict[model.Promise, str]:
        return {one: one.verdict(self.tasks) for one in self.promises if one.stands}

    def check_verdicts(self) -> None:
        with self.house.office.connect() as connection:
            judged = judged_promises(connection, self.shop.today)
        found = {f"promise:{one.promise.id}": one.judgement.verdict for one in judged}
        assert found == {one.subject: verdict for one, verdict in self.verdicts().items()}

    def check_pages(self) -> None:
        sessions = self.house.site.sessions
        force_setattr(self.house.site, "sessions", OneSession(self.house, self._meeting()))
        self.public.rebuilt()
        pages = Verdicts(self.house.clerk, self.guest, session_is_public=True)
        verdicts = self.verdicts()
        for promise, verdict in verdicts.items():
            found = pages.of(f"1:{promise.id}", promise.words)
            assert found == dict.fromkeys(found, verdict)
        expected = Counter(verdicts.values())
        counts = pages.counts()
        assert counts == dict.fromkeys(counts, expected)
        assert pages.not_kept_today() == expected["not_kept"]
        today = pages.text("/office")
        listed = sum(map(int, set(re.findall(r"(\d+) nhiệm vụ cần xem lại", today))))
        marked = sum(map(bool, sources.marks(self.shop)))
        assert (listed or int("cần xem lại nhiệm vụ của" in today)) == marked
        force_setattr(self.house.site, "sessions", sessions)


@on_sqlite
def test_marks_and_verdicts_follow_random_corrections(public):
    assert len(list(Council(public, 0).run())) == 50


@on_sqlite
@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_all_pages_agree_after_random_corrections(public, seed):
    """Pages are costly, so they are read whenever a verdict changes and at the end."""
    council = Council(public, seed)
    verdicts = council.verdicts()
    for _ in council.run():
        if verdicts != council.verdicts():
            verdicts = council.verdicts()
            council.check_pages()
    council.check_pages()


@on_sqlite
@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_tasks_follow_many_editions_of_a_meetings_notice(public, seed):
    """Five steps seldom hold a rewritten note, a new edition and a decision."""
    council = Council(public, seed)
    council.sources = [council.concluded] * 10
    assert len(list(council.run())) == 50
