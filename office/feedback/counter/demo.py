"""A report that the commune's counter has taken down today."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.auth.audit import By
from hub.clock import hall_time
from office.feedback import identity
from office.feedback.counter import slips
from office.feedback.counter.tables import codes
from office.feedback.demo import HOME
from office.feedback.receiving import Report, receive
from office.feedback.rules import Channel
from office.kit.changes import change
from office.petitions.directory import Directory
from office.petitions.evaluation.demo import COMMUNE

if TYPE_CHECKING:
    from hub.web.visit import Site

SAID = "Cụ nói cột điện đầu ngõ nghiêng hẳn về phía nhà dân từ sau cơn bão."


def add_demo_counter(site: Site) -> None:
    seal = identity.key_of(site.doors.settings)
    with change(site.office, By(COMMUNE.person, ""), site.now()) as c:
        code = slips.reserve(c.connection, COMMUNE.person, c.now)
        c.connection.execute(codes.update().filter_by(code=code).values(sending="demo"))
        home = Directory(c.connection).place(HOME, hall_time(c.now).date())
        report = Report(
            key=slips.key_of(seal, code),
            code=code,
            kind="power",
            channel=Channel.COUNTER,
            commune=home["commune"],
            place=home["place"],
            village="Thôn Trung",
            said=SAID,
            contact=identity.Contact(name="Báo qua trưởng thôn"),
            consents=True,
        )
        receive(c, seal, report)
