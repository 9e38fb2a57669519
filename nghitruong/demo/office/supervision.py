"""The made-up council's supervisions, each at another step. The second is on its visits."""

import tomllib
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions.directory import Directory
from office.casework.tasks import extensions, reports
from office.casework.tasks.operations import NewTask, give
from office.casework.tasks.tables import tasks
from office.kit.changes import Change, change
from office.kit.derived_columns import empty_text_values
from office.kit.rights.bodies import Body
from office.oversight.supervision import conclusion, hooks, store
from office.oversight.supervision.dossier import WITH_FACTS, dossier_of
from office.oversight.supervision.rules import Kind, outline_subject, paper_subject
from office.oversight.supervision.tables import bodies, members, supervisions
from office.papers.outgoing.series import TYPE_CODES
from office.papers.paperwork.store import rewritten_blocks, store_text
from office.papers.paperwork.word_body import encode_body

DAY = timedelta(days=1)


def add_demo_supervisions(site: Site) -> None:
    payload = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    with change(site.office, CLERK, site.now()) as tx:
        directory, today = Directory(tx.connection), localtime(tx.now).date()
        for entry in payload["supervisions"]:
            result = _add(tx, site, directory, entry)
            for kind, days in entry.get("issued", {}).items():
                _issue(tx, result, Kind(kind), entry, today + days * DAY)
            if typed_over := entry.get("plan_in_word"):
                _edit_plan(tx, result, today, *typed_over)
            _answer(tx, result, entry)
            for line in entry.get("tasks", ()):
                _give(tx, result, Body(**directory.body(line[0])), *line[1:])


def _add(tx: Change, site: Site, directory: Directory, payload: dict[str, Any]) -> int:
    today, people = localtime(tx.now).date(), site.at_hand().people
    row = {name: payload.get(name, "") for name in empty_text_values(supervisions)} | {
        "owner": CLERK.actor
    }
    row |= {name: today + days * DAY for name, days in payload["days"].items()}
    result = int(tx.insert(supervisions, **row, unit=directory.body(row["overseer"])["unit"]))
    for at, person in enumerate(people[entry] for entry in payload["people"] if entry in people):
        rank = "member" if at > payload["deputies"] else "deputy" if at else "head"
        tx.insert(
            members,
            supervision=result,
            person=person.id,
            name=person.name,
            title=person.title,
            rank=rank,
        )
    for name in payload["bodies"]:
        tx.insert(bodies, supervision=result, **directory.body(name))
    return result


def _issue(tx: Change, id: int, kind: Kind, payload: dict[str, Any], day: date) -> None:
    if kind not in WITH_FACTS:
        demands = payload.get("demands") or [
            f"{body} {what}." for body, what, *_ in payload["tasks"]
        ]
        numbered = (f"{at}. {demand}" for at, demand in enumerate(demands, 1))
        lines = ("I. ĐÁNH GIÁ CHUNG", payload["found"], "II. KIẾN NGHỊ", *numbered)
        store_text(tx.connection, paper_subject(id, kind), text="\n".join(lines))
    hooks.store_words(
        tx, dossier_of(tx.connection, store.load_supervision(tx.connection, id), day), kind, None
    )
    hooks.note_issue(tx, id, kind, f"{10 + 3 * id}/{TYPE_CODES[kind]}-ĐGS", day, CLERK.actor)


def _edit_plan(tx: Change, id: int, today: date, old: str, new: str) -> None:
    """Store a version from Word that names another body, so that the plan's page asks about it."""
    dossier = dossier_of(tx.connection, store.load_supervision(tx.connection, id), today)
    plan = dossier.paper(tx.connection, Kind.PLAN)
    body = list(rewritten_blocks(plan.body, lambda words: words.replace(old, new)))
    store_text(tx.connection, plan.subject, upload=encode_body(body, plan.proposed))


def _answer(tx: Change, id: int, payload: dict[str, Any]) -> None:
    owing = payload.get("owing", [])
    for row in tx.connection.execute(select(tasks).filter_by(subject=outline_subject(id))).all():
        if row.body not in owing:
            _finish(
                tx,
                row.id,
                Body(row.body, row.unit),
                row.due - 2 * DAY,
                "Gửi báo cáo theo đề cương.",
            )
        elif row.body == owing[0]:
            extensions.ask(tx, row.id, row.due + 14 * DAY, payload["more_time"])


def _give(tx: Change, id: int, lead: Body, what: str, *days: int) -> None:
    due, *done = (localtime(tx.now).date() + day * DAY for day in days)
    (passage,) = conclusion.passages(tx.connection, str(id), None)
    new = NewTask(title=what[0].upper() + what[1:], lead=lead, due=due, given_on=passage.day)
    task = give(tx, replace(passage.origin, quote=f"{lead.body} {what}."), new)
    if done:
        _finish(tx, task, lead, done[0], f"Đã {what}.")


def _finish(tx: Change, task: int, lead: Body, day: date, words: str) -> None:
    said: reports.ReportContent = {
        "day": day,
        "claim": "done",
        "text": words,
        "notation": f"{400 + 13 * task}/BC",
    }
    report = reports.draft(tx, task, lead, on_paper=True, **said)
    reports.send(tx, report)
    reports.judge(tx, report, accepted=True)
