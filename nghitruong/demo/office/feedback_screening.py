"""A report that repeats another, one with words of an emergency, and a deadline by kind."""

from sqlalchemy import select

from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.feedback import identity
from office.casework.feedback.intake import CITIZEN, Report, receive
from office.casework.feedback.rules import State
from office.casework.feedback.tables import cases, limits
from office.kit.changes import change

SAID = {
    "power": "Dây điện đứt rơi xuống đường sau cơn gió. Tôi là Lê Văn Tám, gọi 0900 000 099.",
    "road": "Cống trước nhà văn hóa mất nắp, tối đi rất dễ sụt chân.",
}


def add_demo_screening(site: Site) -> None:
    seal = identity.key_of(site.auth.settings)
    with change(site.office, CLERK, site.now()) as tx:
        tx.insert(limits, kind="land", unit=None, days=10)
    with change(site.office, CITIZEN, site.now()) as tx:
        drain = select(cases).filter_by(state=State.HANDLING, kind="road", village="Thôn Đông")
        near = tx.connection.execute(drain.order_by(cases.c.id.desc())).mappings().all()[0]
        where = {value: near[value] for value in ("commune", "place", "village")}
        for number, (kind, text) in enumerate(SAID.items()):
            key = seal.digest("demo", kind.encode()).hex()
            at = near["lat"] + (0.0002 if number else 0.004), near["lon"]
            receive(tx, seal, Report(key=key, kind=kind, said=text, at=at, **where))
