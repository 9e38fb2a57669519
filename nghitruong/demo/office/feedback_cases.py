"""The commune of the demonstration has an answer that came back, and is asked for proof."""

from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.web.users import Site
from nghitruong.demo.office.feedback import HOME
from nghitruong.demo.office.petitions_evaluation import COMMUNE
from nghitruong.demo.office.registers import CLERK
from office.casework.assignments.links import Action
from office.casework.feedback import answers
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.cases import proof
from office.casework.feedback.cases.review_views import OFFICIAL_LANGUAGE
from office.casework.feedback.rules import State
from office.casework.feedback.tables import cases
from office.kit.changes import change

SENT = "Đã đặt tấm đan tạm và rào chắn quanh miệng cống."


def add_demo_answers(site: Site) -> None:
    theirs = select(cases.c.id).filter_by(body=f"UBND xã {HOME}").order_by(cases.c.id.desc())
    drain = theirs.filter_by(state=State.HANDLING, title="Cống hở nắp trước nhà văn hóa")
    wanted = text(OFFICIAL_LANGUAGE, "cases.proof_wanted")
    with change(site.office, ActingUser(COMMUNE.person, ""), site.now()) as tx:
        case = tx.connection.execute(drain.limit(1)).scalar_one()
        answers.send(tx, answers.draft(tx, case, SENT, team="Tổ hạ tầng xã"))
    with change(site.office, CLERK, site.now()) as tx:
        answers.send_back(tx, case, wanted)
        link = LINKS.grant(tx, case, f"UBND xã {HOME}", "")
        for action in (Action.OPENED, Action.DOWNLOADED):
            LINKS.log(tx.connection, link, action, tx.now)
        for closed in tx.connection.scalars(theirs.where(proof.UNPROVEN).limit(1)).all():
            proof.ask_for(tx, closed, wanted)
