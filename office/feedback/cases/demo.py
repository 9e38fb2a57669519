"""The commune of the demonstration has an answer that came back, and is asked for proof."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth.audit import By
from hub.catalogue import text
from office.feedback import resolving
from office.feedback.cases import proof
from office.feedback.cases.review import OFFICIAL
from office.feedback.demo import HOME
from office.feedback.rules import State
from office.feedback.tables import cases
from office.kit.changes import change
from office.petitions.evaluation.demo import COMMUNE
from office.registers.demo import CLERK

if TYPE_CHECKING:
    from hub.web.visit import Site

SENT = "Đã đặt tấm đan tạm và rào chắn quanh miệng cống."


def add_demo_answers(site: Site) -> None:
    theirs = select(cases.c.id).filter_by(body=f"UBND xã {HOME}").order_by(cases.c.id.desc())
    drain = theirs.filter_by(state=State.HANDLING, title="Cống hở nắp trước nhà văn hóa")
    wanted = text(OFFICIAL, "cases.proof_wanted")
    with change(site.office, By(COMMUNE.person, ""), site.now()) as c:
        case = c.connection.execute(drain.limit(1)).scalar_one()
        resolving.send(c, resolving.draft(c, case, SENT, team="Tổ hạ tầng xã"))
    with change(site.office, CLERK, site.now()) as c:
        resolving.send_back(c, case, wanted)
        for closed in c.connection.scalars(theirs.where(proof.UNPROVEN).limit(1)).all():
            proof.ask_for(c, closed, wanted)
