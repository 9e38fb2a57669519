"""The made-up council's supervisions, each at another step. The second is on its visits."""

from __future__ import annotations

import tomllib
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.clock import hall_time
from office.kit.changes import change
from office.kit.derived_columns import blank
from office.outgoing.series import TYPE_CODES
from office.petitions.directory import Directory
from office.registers.demo import CLERK
from office.supervision import conclusion, issuing, records
from office.supervision.dossier import WITH_FACTS, dossier_of
from office.supervision.rules import Kind, outline_subject
from office.supervision.tables import bodies, members, programmes, supervisions
from office.tasks import extending, reporting
from office.tasks.assigning import Body, NewTask, give
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from datetime import date

    from hub.web.visit import Site
    from office.kit.changes import Change

DAY = timedelta(days=1)
BASIS = "Nghị quyết 112/NQ-HĐND về chương trình giám sát năm {year}"


def add_demo_supervisions(site: Site) -> None:
    told = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    with change(site.office, CLERK, site.now()) as c:
        directory, today = Directory(c.connection), hall_time(c.now).date()
        c.insert(programmes, id=today.year, basis=BASIS.format(year=today.year))
        for one in told["supervisions"]:
            made = _add(c, site, directory, one)
            for kind, days in one.get("issued", {}).items():
                _issue(c, made, Kind(kind), one, today + days * DAY)
            _answer(c, made, one)
            for line in one.get("tasks", ()):
                _give(c, made, Body(**directory.body(line[0])), *line[1:])


def _add(c: Change, site: Site, directory: Directory, told: dict[str, Any]) -> int:
    today, people = hall_time(c.now).date(), site.at_hand().people
    row = {name: told.get(name, "") for name in blank(supervisions)} | {"owner": CLERK.actor}
    row |= {name: today + days * DAY for name, days in told["days"].items()}
    made = int(c.insert(supervisions, **row, unit=directory.body(row["overseer"])["unit"]))
    for at, one in enumerate(people[it] for it in told["people"] if it in people):
        rank = "member" if at > told["deputies"] else "deputy" if at else "head"
        c.insert(
            members, supervision=made, person=one.id, name=one.name, title=one.title, rank=rank
        )
    for name in told["bodies"]:
        c.insert(bodies, supervision=made, **directory.body(name))
    return made


def _issue(c: Change, id: int, kind: Kind, told: dict[str, Any], day: date) -> None:
    if kind not in WITH_FACTS:
        demands = told.get("demands") or [f"{body} {what}." for body, what, *_ in told["tasks"]]
        numbered = (f"{at}. {it}" for at, it in enumerate(demands, 1))
        lines = ("I. ĐÁNH GIÁ CHUNG", told["found"], "II. KIẾN NGHỊ", *numbered)
        records.set_paper(c, id, kind, text="\n".join(lines))
    issuing.fix(c, dossier_of(c.connection, records.read(c.connection, id), day), kind, None)
    issuing.note_issue(c, id, kind, f"{10 + 3 * id}/{TYPE_CODES[kind]}-ĐGS", day, CLERK.actor)


def _answer(c: Change, id: int, told: dict[str, Any]) -> None:
    owing = told.get("owing", [])
    for one in c.connection.execute(select(tasks).filter_by(subject=outline_subject(id))).all():
        if one.body not in owing:
            _finish(
                c, one.id, Body(one.body, one.unit), one.due - 2 * DAY, "Gửi báo cáo theo đề cương."
            )
        elif one.body == owing[0]:
            extending.ask(c, one.id, one.due + 14 * DAY, told["more_time"])


def _give(c: Change, id: int, lead: Body, what: str, *days: int) -> None:
    due, *done = (hall_time(c.now).date() + it * DAY for it in days)
    (passage,) = conclusion.passages(c.connection, str(id), None)
    new = NewTask(title=what[0].upper() + what[1:], lead=lead, due=due, given_on=passage.day)
    task = give(c, replace(passage.origin, quote=f"{lead.body} {what}."), new)
    if done:
        _finish(c, task, lead, done[0], f"Đã {what}.")


def _finish(c: Change, task: int, lead: Body, day: date, words: str) -> None:
    said = {"claim": "done", "text": words, "notation": f"{400 + 13 * task}/BC"}
    report = reporting.draft(c, task, lead, on_paper=True, day=day, **said)
    reporting.send(c, report)
    reporting.judge(c, report, accepted=True)
