"""The made-up council's programme, with a change in draft and a proposal that repeats a subject."""

from datetime import date, timedelta

from sqlalchemy import select

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.kit.changes import change
from office.kit.database.rows import Values
from office.oversight.supervision.rules import COUNCIL
from office.oversight.supervision.store import bodies_of
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.year import operations
from office.oversight.supervision.year.rules import State
from office.oversight.supervision.year.store import load_programmes

NEED = "Cử tri kiến nghị nhiều lần qua các kỳ tiếp xúc."
# Subject, proposer, supervised body, and the round that it is accepted for.
PROPOSED = (
    (
        "Cấp nước sạch cho các xã vùng cao",
        "Ban Văn hóa - Xã hội",
        "Sở Nông nghiệp và Môi trường",
        1,
    ),
    ("Quản lý đất công dôi dư sau sắp xếp", "Ban Kinh tế - Ngân sách", "Sở Tài chính", None),
)


def add_demo_programme(site: Site) -> None:
    with change(site.office, CLERK, site.now()) as tx:
        today = localtime(tx.now).date()
        programme, adopted_on = (
            load_programmes(tx.connection, today.year)[COUNCIL],
            date(today.year - 1, 12, 10),
        )
        own = select(supervisions).filter_by(kind=COUNCIL).order_by(supervisions.c.id)
        for row in tx.connection.execute(own).mappings().all():
            line: Values = {name: row[name] for name in ("title", "scope", "first_day", "last_day")}
            line["bodies"] = "\n".join(body.body for body in bodies_of(tx.connection, row["id"]))
            line |= {"proposer": "Thường trực HĐND", "received_on": adopted_on - timedelta(days=35)}
            line |= {"state": State.ACCEPTED, "round": 0, "supervision": row["id"]}
            operations.propose(tx, programme, kind=COUNCIL, reason=NEED, **line)
        operations.set_decision(tx, programme, 0, notation="112/NQ-HĐND", day=adopted_on)
        for title, proposer, body, number in PROPOSED:
            state = State.ACCEPTED if number else State.PROPOSED
            line = {"title": title, "proposer": proposer, "bodies": body, "round": number}
            line |= {"first_day": today, "last_day": today + timedelta(days=90)}
            operations.propose(tx, programme, kind=COUNCIL, reason=NEED, **line, state=state)
