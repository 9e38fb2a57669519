"""A report that the commune's counter has taken down today."""

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.feedback import HOME
from nghitruong.demo.office.petitions_evaluation import COMMUNE
from office.casework.feedback import identity
from office.casework.feedback.counter import slips
from office.casework.feedback.counter.tables import codes
from office.casework.feedback.intake import Report, receive
from office.casework.feedback.rules import Channel
from office.casework.petitions.directory import Directory
from office.kit.changes import change

SAID = "Cụ nói cột điện đầu ngõ nghiêng hẳn về phía nhà dân từ sau cơn bão."


def add_demo_counter(site: Site) -> None:
    seal = identity.key_of(site.auth.settings)
    with change(site.office, ActingUser(COMMUNE.person, ""), site.now()) as tx:
        code = slips.reserve(tx.connection, COMMUNE.person, tx.now)
        tx.connection.execute(codes.update().filter_by(code=code).values(sending="demo"))
        home = Directory(tx.connection).place(HOME, localtime(tx.now).date())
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
        receive(tx, seal, report)
