"""The health department of the demonstration has a report that came back, and one in draft."""

from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from nghitruong.demo.office.units import OFFICIAL
from office.casework.tasks import reports
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import tasks
from office.kit.changes import change
from office.kit.rights.bodies import Body

SENT = "Sở đã yêu cầu các trạm y tế kiểm kê. Nhìn chung thuốc thiết yếu đủ dùng trong quý."
RETURNED = "Chưa có bảng số liệu theo từng trạm. Đề nghị nêu rõ trạm nào thiếu thuốc gì."
DRAFTED = "Đã tuyển thêm 5 bác sĩ, nhận việc từ đầu tháng. 7 trạm còn lại có bác sĩ luân phiên."


def add_demo_reports(site: Site) -> None:
    with change(site.office, ActingUser(OFFICIAL.person, ""), site.now()) as tx:
        theirs = select(tasks).filter_by(body="Sở Y tế").order_by(tasks.c.id).limit(2)
        doctors, medicines = tx.connection.execute(theirs).all()
        body, claim = Body(doctors.body, doctors.unit), Status.PARTLY_DONE
        reports.draft(tx, doctors.id, body, claim=claim, text=DRAFTED, amount_done=12)
        reports.send(tx, report := reports.draft(tx, medicines.id, body, claim=claim, text=SENT))
    with change(site.office, CLERK, site.now()) as tx:
        reports.judge(tx, report, accepted=False, verdict=RETURNED)
