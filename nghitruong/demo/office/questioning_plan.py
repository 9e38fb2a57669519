"""The proposals from which the session's topics came, and the assessment for its resolution."""

from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.kit.changes import change
from office.oversight.questioning_plan.resolution import assessment_subject
from office.oversight.questioning_plan.tables import proposals
from office.papers.paperwork.store import store_text

PROPOSALS = {
    "Ban Kinh tế - Ngân sách": "Vốn đầu tư công giải ngân chậm; Giám đốc Sở Tài chính trả lời",
    "Tổ đại biểu số 2": "Sạt lở bờ sông và việc bố trí tái định cư cho các hộ phải di dời",
    "Ban Văn hóa - Xã hội": "Trạm y tế xã thiếu bác sĩ; Giám đốc Sở Y tế trả lời",
}
ASSESSMENT = (
    "Người bị chất vấn đã trả lời đúng trọng tâm và nhận trách nhiệm. Tuy nhiên, một số công trình "
    "còn chậm tiến độ, chủ yếu do vướng mặt bằng và các cơ quan phối hợp chưa chặt chẽ."
)


def add_demo_plan(site: Site) -> None:
    session = site.sessions.current() or 1
    with change(site.office, CLERK, site.now()) as tx:
        for author, text in PROPOSALS.items():
            tx.insert(proposals, session=session, author=author, text=text)
        store_text(tx.connection, assessment_subject(session), text=ASSESSMENT)
