"""Two forms of the made-up council: one locked with its answers, one that can be answered."""

from random import Random

from msgspec import to_builtins

from hub.auth.audit import ActingUser
from hub.auth.service import DAY
from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.web.users import Site
from office.decisions.opinions.tables import answers, forms
from office.kit.changes import change
from office.sessions.members.rules import roster_of

TOPICS = [
    "Quản lý, sử dụng đất công sau sắp xếp đơn vị hành chính",
    "Thuốc và vật tư tại trạm y tế xã",
    "Thu gom, xử lý rác ở nông thôn",
    "Dạy thêm, học thêm",
    "Xe quá tải trên đường xã",
]
WEIGHTS = (12, 8, 4, 2, 1)
REMARKS = {
    30: "Chất vấn rác nông thôn để kỳ họp sau, khi đã có số liệu cả quý.",
    40: "Nên mời cả Chủ tịch UBND xã có nhiều trụ sở bỏ trống.",
    67: "Trạm y tế thiếu thuốc là việc gấp, cử tri cả ba xã đều hỏi.",
}
WEEKS = ["Tuần đầu", "Tuần thứ hai", "Tuần cuối"]


def add_demo_forms(site: Site) -> None:
    now, roster, chance = site.now(), roster_of(site.at_hand()), Random(4)
    five = int(localtime(now).replace(hour=17, minute=0, second=0).timestamp()) * SECOND
    alike = {"about": "", "roster": to_builtins(roster), "sent_at": now - 9 * DAY}
    topics = {"question": "Kỳ họp thứ 4 nên chất vấn về việc gì?", "options": TOPICS, "most": 2}
    month = localtime(now + 180 * DAY).month
    options = [f"{week} của tháng {month}" for week in WEEKS]
    weeks = {"question": "Nên họp Kỳ họp thứ 4 vào tuần nào?", "options": options, "most": 1}
    with change(site.office, ActingUser("VP01", ""), now) as tx:
        locked = tx.insert(forms, **alike, **topics, proposed=2, deadline=five - DAY)
        tx.insert(forms, **alike, **weeks, proposed=1, deadline=five + 7 * DAY)
        rows = [
            {"person": delegate.id, "remark": REMARKS.get(place, "")}
            | {"chosen": sorted(set(chance.choices(range(len(TOPICS)), WEIGHTS, k=2)))}
            for place, delegate in enumerate(roster)
            if place % 12 != 5
        ]
        tx.connection.execute(answers.insert().values(form=locked, at=now - 3 * DAY), rows)
