"""A clerk who gives tasks, and two departments with an official each."""

import io
from datetime import date, timedelta

from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.clock import localtime
from office.casework.tasks import operations, store
from office.casework.tasks import reports as task_reports
from office.casework.tasks.operations import NewTask
from office.casework.tasks.passages import Origin
from office.casework.tasks.tables import Task, reports
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.notices.tables import notice
from office.kit.rights.bodies import Body
from office.kit.rights.tables import post, unit
from tests.hub.auth.hall import CLERK, SON
from tests.office.backoffice import BackOffice
from tests.office.kit.files.sending import PDF

DAY = timedelta(days=1)
ROADS_OFFICIAL = "sxd.nam"  # has a post and no account
SAID = Origin(source="instruction", subject="", source_title="Giao ban tháng 3", quote="Làm <b>")


class Workshop:
    def __init__(self, house: BackOffice) -> None:
        self.house, self.today = house, localtime(house.now).date()
        self.health = self.found("Sở Y tế", SON)
        self.roads = self.found("Sở Xây dựng", ROADS_OFFICIAL)

    def change(self, person: str = CLERK):
        return change(self.house.office, ActingUser(person, ""), self.house.now)

    def found(self, name: str, person: str, kind: str = "department") -> Body:
        with self.change() as tx:
            row = {"kind": kind, "name": name, "first_day": None}
            made = tx.insert(unit, **row, **derived_values(unit, row))
            held = {"rank": "member", "title": "", "first_day": date(2020, 1, 1)}
            tx.insert(post, unit=made, person=person, **held)
        return Body(name, made)

    def official(self):
        """Return the official of the health department, signed in."""
        return self.house.signed_in(SON, Door.DESK)

    def give(self, title: str = "Bố trí <b>bác sĩ", days: int = 30, origin=SAID, **more) -> int:
        values = {"title": title, "lead": self.health, "due": self.today + days * DAY} | more
        with self.change() as tx:
            return operations.give(tx, origin, NewTask(**values))

    def report(self, task: int, claim: str = "done", body: Body | None = None, **said) -> int:
        """Send a report with one file of evidence."""
        house = self.house
        file = save_file(house.office, house.doors.settings, io.BytesIO(PDF), house.now)
        with self.change(SON) as tx:
            said = {"claim": claim, "text": "Đã làm."} | said
            made = task_reports.draft(tx, task, body or self.health, **said)
            attach(tx, reports.name, made, file, "bien-ban.pdf")
            task_reports.send(tx, made)
        return made

    def judge(self, report: int, *, accepted: bool = True) -> None:
        with self.change() as tx:
            task_reports.judge(
                tx, report, accepted=accepted, verdict="" if accepted else "Chưa đủ."
            )

    def read(self, task: int, *columns: str) -> tuple:
        with self.house.office.connect() as connection:
            row = store.get_task(connection, task)
        return tuple(getattr(row, name) for name in columns)

    def notices(self, person: str) -> list[str]:
        told = self.house.rows(notice, "person", "key")
        return [key.partition(".notice_")[2] for who, key in told if who == person]


def task_with(**fields) -> Task:
    """Return a task that has only these fields set, for rules that read no others."""
    return Task.from_mapping(dict.fromkeys(Task.__struct_fields__) | fields)
