"""Gives a body petitions, tasks and cases with chosen deadlines, and runs jobs on chosen days."""

import re
from datetime import datetime, time

from msgspec.structs import replace

from hub.auth.service import Door
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.casework.feedback import dispatch
from office.casework.feedback import store as cases
from office.casework.petitions import store as petitions
from office.casework.petitions.sending.batches import Kind
from office.casework.petitions.sending.operations import note_letter
from office.kit.jobs import Job
from office.kit.registry import job_kinds
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from tests.hub.auth.hall import ADMIN, CLERK
from tests.office.casework.feedback.street import Street
from tests.office.casework.tasks.workshop import DAY


class Council(Street):
    def petition(self, days: int, body=None, **values) -> int:
        body = body or self.health
        with self.change() as tx:
            petition = petitions.add(
                tx,
                text="Sửa cầu.",
                received=self.today,
                source="counter",
                state="classified",
                level="province",
                **body._asdict(),
            )
            paper = operations.enter(tx, {"series": "transfer", "title": "kiến nghị"}, CLERK)
            note_letter(
                tx, paper, Kind.TRANSFER, [petitions.load_petition(tx.connection, petition)]
            )
            operations.issue(tx, paper, next_number(tx.connection, "transfer", self.today), None)
            petitions.amend(tx, petition, due=self.today + days * DAY, **values)
        return petition

    def task(self, days: int, body=None) -> int:
        return self.give("Thay cột", days, lead=body or self.health)

    def feedback(self, days: int, body=None, **report) -> int:
        case = self.reported(**report)
        due = self.today + days * DAY
        with self.change() as tx:
            cases.amend(tx, case, title="Ổ gà", text="Mặt đường hỏng.")
            dispatch.route(tx, case, body or self.health)
            cases.amend(tx, case, first_due=due, due=due)
        return case

    def run(self, day: int, hour: int = 0, name="assignments.reminding", smtp=None, **args) -> None:
        moment = datetime.combine(self.today + day * DAY, time(hour, 5), HALL_ZONE)
        settings = smtp.settings if smtp else self.house.doors.settings
        job = Job(
            id=0,
            args=job_kinds()[name].load_args(args),
            owner=None,
            done=0,
            progress=lambda *_: None,
            now=int(moment.timestamp()) * SECOND,
            office=self.house.office,
            settings=replace(settings, origins=(self.house.origin,), tls=False),
        )
        job_kinds()[name].run(job)

    def copy_link(self, page: str) -> str:
        clerk = self.house.clerk
        clerk.open(page)
        clerk.fill_in(f"{page}?copy")
        return links_in(clerk.page)[0]

    def merge_health_into_roads(self):
        """Return the administrator, who is on the page that can undo it."""
        admin = self.house.signed_in(ADMIN, Door.DESK)
        path = f"/office/units/{self.health.unit}/merge"
        admin.open(path)
        admin.follow(admin.fill_in(path, heir=str(self.roads.unit)))
        return admin


def links_in(content: str) -> list[str]:
    return re.findall(r"/(?:answer|task|case)/[\w-]{43}", content)
