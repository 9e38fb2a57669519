"""A report's sentences, ranking and annex equal a plain recount of a random history."""

import re
from collections import Counter
from dataclasses import dataclass, field
from datetime import date, timedelta
from html import unescape
from random import Random

import pytest
from sqlalchemy import select

from office.casework.feedback import answers, dispatch
from office.casework.feedback.screening import mergers
from office.casework.petitions import store as petitions
from office.casework.tasks import operations
from office.kit.rights.tables import unit
from office.oversight.centre.periodic import paper, snapshot
from office.oversight.centre.periods import PROVINCE, QUARTER, YEAR, Period, Scope
from tests.office.casework.feedback.street import Street
from tests.office.council.maps.province import add_communes

pytestmark = pytest.mark.slow
NOBODY = "Chưa giao cơ quan nào"
SEEDS = (1, 2)


@dataclass
class Case:
    """What the test itself remembers of a case."""

    work: str
    id: int
    received: date
    due: date
    holders: list[tuple[date, str]] = field(default_factory=list)
    done: date | None = None
    merged: bool = False

    def holder_on(self, day: date) -> str:
        return [body for since, body in self.holders if since <= day][-1] or NOBODY


class History:
    """Random work from October to the middle of January."""

    def __init__(self, street: Street, seed: int) -> None:
        self.street, self.random, self.cases = street, Random(seed), list[Case]()
        others = (street.found(f"Sở {name}", f"so.{name}") for name in "ABCDEF")
        self.bodies = [street.health, street.roads, *others]
        [self.commune] = add_communes(street, "Ưu Lộc")
        self.year = street.today.year + 1
        street.pass_days((date(self.year, 10, 1) - street.today).days)
        while street.today < date(self.year + 1, 1, 15):
            self.random.choice((self.report, self.report, self.task, self.petition))()
            self.random.choice((self.hand_over, self.hand_over, self.finish, self.merge))()
            street.pass_days(self.random.randint(1, 3))
        self.merge_bodies()
        for _ in range(5):
            self.hand_over()

    def add(self, work: str, id: int, due: date, body: str) -> None:
        today = self.street.today
        self.cases.append(Case(work, id, today, due, [(today, body)]))

    def open(self, *works: str) -> list[Case]:
        return [it for it in self.cases if it.work in works and not (it.done or it.merged)]

    def report(self) -> None:
        id, body = self.street.reported(commune=self.commune), self.random.choice(self.bodies)
        self.street.do(dispatch.route, id, body)
        self.add("feedback", id, self.street.case(id).first_due, body.body)

    def task(self) -> None:
        body, days = self.random.choice(self.bodies), self.random.randint(3, 30)
        id = self.street.give(days=days, lead=body)
        self.add("tasks", id, self.street.today + timedelta(days), body.body)

    def petition(self) -> None:
        body, today = self.random.choice(self.bodies), self.street.today
        due = today + timedelta(self.random.randint(3, 30))
        sent = {"state": "sent", "due": due, **body._asdict()}
        with self.street.change() as tx:
            id = petitions.add(tx, text=f"Nước {today}", received=today, source="file", **sent)
        self.add("petitions", id, due, body.body)

    def hand_over(self) -> None:
        if not (cases := self.open("feedback", "tasks", "petitions")):
            return
        case, today = self.random.choice(cases), self.street.today
        body = self.random.choice([it for it in self.bodies if it.body != case.holder_on(today)])
        if case.work == "feedback":
            self.street.do(dispatch.pass_on, case.id, body, "Đúng thẩm quyền")
        elif case.work == "petitions":
            self.street.do(petitions.amend, case.id, **body._asdict())
        elif case.due >= today or today.year > self.year:  # else it also leaves an ended task
            self.street.do(operations.reassign, case.id, body)
        else:
            return
        case.holders.append((today, body.body))

    def finish(self) -> None:
        for case in self.random.sample(cases := self.open("petitions"), min(1, len(cases))):
            case.done = self.street.today
            self.street.do(petitions.amend, case.id, state="answered", answered_on=case.done)

    def merge(self) -> None:
        if len(cases := self.open("feedback")) > 4:
            main, case = sorted(self.random.sample(cases, 2), key=lambda it: it.due)
            self.street.do(dispatch.merge, case.id, main.id)
            case.merged = True

    def merge_bodies(self) -> None:
        today = self.street.today
        name = self.open("feedback")[0].holder_on(today)
        self.bodies = [it for it in self.bodies if it.body != name]
        with self.street.change() as tx:
            units = {row.name: row for row in tx.connection.execute(select(unit))}
            mergers.on_unit_merged(tx, units[name], units[self.bodies[0].body])
        for case in self.open("feedback"):
            if case.holder_on(today) == name:
                case.holders.append((today, self.bodies[0].body))

    def periods(self) -> list[Period]:
        year = self.year
        return [
            Period(year, 11),
            Period(year, 12),
            Period(year, 10, QUARTER),
            Period(year, 1, YEAR),
        ]

    def owed(self, last: date) -> list[Case]:
        still_open = self.open("feedback", "tasks", "petitions")
        return [it for it in still_open if it.due <= last and it.due < self.street.today]

    def freeze(self, period: Period, scope: Scope = PROVINCE) -> snapshot.FrozenReport:
        head = snapshot.Letterhead("HĐND tỉnh Thử", "")
        with self.street.change() as tx:
            frozen = snapshot.take(tx.connection, period, scope, tx.now, head, "")
            snapshot.keep(tx, frozen)
        return frozen


@pytest.fixture
def street(backoffice) -> Street:
    return Street(backoffice)


def text_of(frozen: snapshot.FrozenReport) -> str:
    return " ".join(getattr(block, "text", "") for block in paper.official_of(frozen).blocks)


def annex_rows(frozen: snapshot.FrozenReport, columns: int) -> list[tuple[str, ...]]:
    blocks = (block for annex in paper.official_of(frozen).annexes for block in annex.blocks)
    return [row for block in blocks for row in getattr(block, "rows", ()) if len(row) == columns]


@pytest.mark.parametrize("seed", SEEDS)
def test_a_period_counts_for_who_held_each_case_at_its_end(street, seed):
    history = History(street, seed)
    for period in history.periods():
        first, last = period.days
        due = [it for it in history.cases if first <= it.due <= last and not it.merged]
        counted = Counter[tuple[str, str]]()
        for line in history.freeze(period).lines:
            counted.update({(line.work, body): it.due for body, it in line.bodies.items()})
        assert +counted == Counter((it.work, it.holder_on(last)) for it in due)


@pytest.mark.parametrize("seed", SEEDS)
def test_sentences_ranking_and_annex_say_what_a_recount_says(street, seed):
    history = History(street, seed)
    for period in (*history.periods(), Period.around(street.today)):
        frozen, last = history.freeze(period), period.days[1]
        said, owed = text_of(frozen), history.owed(last)
        by_body = Counter(case.holder_on(last) for case in owed)
        named = {body: int(count) for body, count in re.findall(r"(Sở [\w ]+): (\d+) ", said)}
        assert named == {body: by_body[body] for body in named}
        assert list(named.values()) == sorted(by_body.values(), reverse=True)[: max(3, len(named))]
        assert f"Còn {len(owed)} việc quá hạn" in said
        assert f"lâu nhất trễ {(street.today - min(it.due for it in owed)).days} ngày" in said
        assert {row[1]: int(row[2]) for row in annex_rows(frozen, 4)} == by_body
        listed = annex_rows(frozen, 5)
        assert Counter((row[2].partition(" (")[0], int(row[4])) for row in listed) == Counter(
            (it.holder_on(last), (street.today - it.due).days) for it in owed
        )
        given = (next((to for to in it.holders if to[0] > last), None) for it in owed)
        notes = re.findall(r"chuyển cho (.+?) ngày ([\d/]+)", " ".join(row[2] for row in listed))
        assert Counter(notes) == Counter(
            (body, f"{day:%d/%m/%Y}") for day, body in filter(None, given)
        )


def test_each_bar_and_point_opens_a_list_of_as_many_cases(street):
    history = History(street, SEEDS[0])
    clerk, owed = street.house.clerk, history.owed(street.today)

    def listed(path: str) -> int:
        page = clerk.open(unescape(path)).text
        count = int(re.search(r"<h1[^>]*>(\d+) ", page)[1])
        assert count == page.count('scope="row"')
        return count

    page = clerk.open("/office/centre").text
    assert listed(re.search(r'class="total" href="([^"]+)', page)[1]) == len(owed)
    bars = re.findall(r'href="([^"]+)"><span class="debtor">([^<]+).*?<td>(\d+) ', page, re.DOTALL)
    recounted = Counter(case.holder_on(street.today) for case in owed)
    assert {body: int(count) for _, body, count in bars} == recounted
    assert {body: listed(path) for path, body, _ in bars} == recounted
    points = re.findall(r'href="([^"]+period=([\d-]+)&amp;klass=(received|done))">(\d+)<', page)
    assert {month for _, month, *_ in points} == {f"{history.year}-{it}" for it in (10, 11, 12)}
    for path, month, name, count in points:
        days = (getattr(case, name) for case in history.cases if not case.merged)
        assert listed(path) == int(count) == sum(str(day).startswith(month) for day in days)
    for body, count in history.freeze(december := Period(history.year, 12)).lines[0].bodies.items():
        assert listed(f"/office/centre/list?klass=due&period={december}&body={body}") == count.due
    by_commune = clerk.open("/office/centre?by=commune").text
    [path] = re.findall(r'href="([^"]+)"><span class="debtor">xã Ưu Lộc', by_commune)
    assert listed(path) == sum(case.work == "feedback" for case in owed)


def test_a_commune_has_no_row_for_what_is_not_counted_by_commune(street):
    history = History(street, SEEDS[0])
    frozen = history.freeze(Period(history.year, 12), Scope(commune=history.commune))
    assert [line.work for line in frozen.lines] == ["feedback", "petitions"]
    assert not re.search("đơn thư|nhiệm vụ", f"{frozen.title} {text_of(frozen)}")


def test_a_later_report_says_why_its_figures_differ(street):
    history = History(street, SEEDS[0])
    year = Period(history.year, 1, YEAR)
    first = history.freeze(year)
    assert "Số liệu khác" not in text_of(history.freeze(year))
    main, merged, finished = sorted(history.open("feedback"), key=lambda it: it.due)[:3]
    street.do(dispatch.merge, merged.id, main.id)
    street.answer(finished.id)
    street.do(answers.publish, finished.id)
    why = "1 phản ánh đã xong; 1 phản ánh được ghép vào việc khác."
    for _ in range(2):
        assert f"(mã {first.code}) vì: {why}" in text_of(history.freeze(year))
    assert f"Lý do: {why}" in street.house.clerk.open("/office/centre/reports/1").text
