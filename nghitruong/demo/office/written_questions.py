"""Two written questions to forward: a delegate's, and one that a leaver has left behind."""

from datetime import timedelta

from msgspec.structs import replace

from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.roster import LEAVER, LEAVER_NAME
from office.council.roster.in_office import former_delegates
from office.kit.changes import change
from office.oversight.written_questions.operations import submit
from office.oversight.written_questions.rules import Question
from office.sessions.members.rules import roster_of

TEXT = (
    "Cử tri phản ánh ba trạm y tế xã thiếu thuốc điều trị tăng huyết áp từ tháng trước, "
    "người có thẻ bảo hiểm y tế phải tự mua.\n"
    "Đề nghị cho biết nguyên nhân, trách nhiệm của Sở và thời hạn cấp đủ thuốc."
)


def add_demo_question(site: Site) -> None:
    now = site.now()
    delegate = next(one for one in roster_of(site.at_hand()) if not one.leads)
    question = Question(
        person=delegate.id,
        asker=delegate.name,
        respondent="Giám đốc Sở Y tế",
        body="Sở Y tế",
        topic="Trạm y tế xã thiếu thuốc bảo hiểm y tế",
        text=TEXT,
        day=localtime(now).date() - timedelta(days=1),
    )
    with change(site.office, ActingUser(delegate.id, ""), now) as tx:
        submit(tx, question)
        if last_day := former_delegates(tx.connection, localtime(now).date()).get(LEAVER):
            left_behind = replace(
                question,
                person=LEAVER,
                asker=LEAVER_NAME,
                topic="Xe cấp cứu cho các xã vùng cao",
                text="Đề nghị cho biết khi nào các xã vùng cao được bố trí xe cấp cứu.",
                day=last_day,
            )
            submit(tx, left_behind)
