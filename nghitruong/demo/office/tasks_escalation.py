"""How the made-up council has pressed the bodies that are late."""

from datetime import timedelta

from sqlalchemy import select

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.tasks.escalation import explanations, operations
from office.casework.tasks.escalation.rules import EXPLAINING_LIMITS, Rung
from office.casework.tasks.store import overdue
from office.casework.tasks.tables import tasks
from office.kit.changes import change
from office.papers.paperwork.drafts import say

DAY = timedelta(days=1)
WHY = (
    "Đợt tuyển dụng tháng trước chỉ có 4 hồ sơ cho 12 vị trí. Sở đã trình phương án luân phiên"
    " bác sĩ từ trung tâm y tế khu vực, mỗi trạm ba ngày một tuần, bắt đầu từ tháng sau."
)


def add_demo_steps(site: Site) -> None:
    """The two oldest overdue tasks of the demonstration are 30 and 4 days late."""
    today, question = localtime(site.now()).date(), say("escalation.usual_question")
    late = select(tasks.c.id).where(overdue(today)).order_by(tasks.c.id).limit(2)
    with change(site.office, CLERK, site.now()) as tx:
        first, second = tx.connection.scalars(late).all()
        for rung, ago, number in ((Rung.URGE, 28, 212), (Rung.URGE_AGAIN, 14, 231)):
            operations.enter(
                tx,
                operations.load_escalation_in(tx, first),
                rung,
                today - ago * DAY,
                f"{number}/HĐND-VP",
            )
        for task, ago in ((first, 14), (second, 2)):
            day = today - ago * DAY
            explanations.ask(
                tx, operations.load_escalation_in(tx, task), question, EXPLAINING_LIMITS[0], day
            )
        explanations.give(
            tx, operations.load_escalation_in(tx, first), WHY, "1874/SYT-TCCB", today - DAY
        )
