"""What the Standing Committee of the made-up council has asked for, and how far each is."""

import csv
from datetime import date, timedelta
from pathlib import Path

from db.engine import write
from hub.auth import service
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions.directory import Directory
from office.casework.tasks import extensions, reports
from office.casework.tasks.kpi.sessions import COUNT
from office.casework.tasks.operations import NewTask, give
from office.casework.tasks.passages import Origin
from office.casework.tasks.rules import Source
from office.kit.changes import Change, change
from office.kit.jobs import enqueue
from office.kit.rights.bodies import Body

Line = dict[str, str]
DAY = timedelta(days=1)
RETURNED = "Cử tri thôn 3 cho biết nước vẫn chưa về cuối kênh."
MORE_TIME = "Còn 360 m qua tổ dân phố 3, 6 hộ chưa giao mặt bằng. Đã có phương án vận động."


def add_demo_tasks(site: Site) -> None:
    today = localtime(site.now()).date()
    lines = csv.DictReader(Path(__file__).with_suffix(".csv").read_text("utf-8").splitlines())
    with change(site.office, CLERK, site.now() - service.DAY) as tx:
        directory = Directory(tx.connection)
        for line in lines:
            new = _task(line, directory, today)
            task = give(tx, _origin(line, today), new)
            if line["claim"]:
                _report(tx, task, new.lead, line, today - int(line["reported"]) * DAY)
            if "mặt bằng" in line["report"]:
                extensions.ask(tx, task, new.due + 55 * DAY, MORE_TIME)


def _origin(line: Line, today: date) -> Origin:
    title = f"Kết luận phiên họp Thường trực ngày {today - int(line['ago']) * DAY:%d/%m/%Y}"
    quote = f"Giao {line['body']}: {line['title'][0].lower()}{line['title'][1:]}."
    return Origin(source=Source.INSTRUCTION, subject="", source_title=title, quote=quote)


def _task(line: Line, directory: Directory, today: date) -> NewTask:
    return NewTask(
        title=line["title"],
        lead=Body(**directory.body(line["body"])),
        helping=(Body(**directory.body(line["helping"])),),
        given_on=today - int(line["ago"]) * DAY,
        due=today + int(line["due"]) * DAY,
        product=line["product"],
        amount=int(line["amount"]) if line["amount"] else None,
        amount_of=line["amount_of"],
    )


def _report(tx: Change, task: int, lead: Body, line: Line, day: date) -> None:
    said: reports.ReportContent = {
        "claim": line["claim"],
        "text": line["report"],
        "notation": f"{870 + 37 * task}/BC",
    }
    said["day"], said["amount_done"] = day, int(line["done"]) if line["done"] else None
    report = reports.draft(tx, task, lead, on_paper=True, **said)
    reports.send(tx, report)
    if line["verdict"] != "sent":
        accepted = line["verdict"] == "accepted"
        reports.judge(tx, report, accepted=accepted, verdict="" if accepted else RETURNED)


def count_indicators(site: Site) -> None:
    with write(site.office) as connection:
        enqueue(connection, COUNT)
