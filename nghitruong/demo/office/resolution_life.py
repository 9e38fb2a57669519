"""Resolutions of the made-up council from before this record began, and one that is proposed."""

from datetime import date, timedelta

from sqlalchemy import select

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.decisions.record.life.operations import mark
from office.decisions.record.life.rules import BASED_ON, Stage, entered_key
from office.decisions.record.life.tables import entered, links
from office.kit.changes import Change, change
from office.oversight.supervision.tables import supervisions

DAY = timedelta(days=1)
AID = "Quy định mức hỗ trợ khôi phục sản xuất nông nghiệp sau thiên tai"
OLDER = (  # number, day of issue, title, and what it does to which
    ("09/2021/NQ-HĐND", date(2021, 8, 13), AID, None),
    ("21/2023/NQ-HĐND", date(2023, 12, 8), AID, ("replaces", 0)),
    ("06/2022/NQ-HĐND", date(2022, 7, 14), "Quy định chính sách thu hút bác sĩ về cơ sở", None),
    ("11/2024/NQ-HĐND", date(2024, 7, 11), "Sửa đổi chính sách thu hút bác sĩ", ("amends", 2)),
    ("58/NQ-HĐND", date(2024, 12, 6), "Phân bổ kinh phí hỗ trợ sau bão số 3", (BASED_ON, 1)),
)
COURSE = (  # days from the issue
    (Stage.PROPOSED, -120, "Văn bản đề nghị số {}/UBND-TH"),
    (Stage.APPRAISED, -45, "Báo cáo số {}/BC-STP"),
    (Stage.SUBMITTED, -30, "Tờ trình số {}/TTr-UBND"),
    (Stage.VERIFIED, -12, "Báo cáo số {}/BC-HĐND"),
    (Stage.PASSED, 0, ""),
    (Stage.PUBLISHED, 8, "Công báo tỉnh số {}"),
    (Stage.IN_FORCE, 10, ""),
)
EXAMINED_BY = {  # words in the title of a supervision
    "06/2022/NQ-HĐND": "y tế cơ sở",
    "21/2023/NQ-HĐND": "hỗ trợ sau bão",
}
PROPOSAL = "Quy định mức hỗ trợ tiền ăn cho học sinh bán trú tại các xã miền núi"


def add_demo_lives(site: Site) -> None:
    today = localtime(site.now()).date()
    with change(site.office, CLERK, site.now()) as tx:
        for place, (notation, day, title, relation) in enumerate(OLDER):
            key = entered_key(int(tx.insert(entered, title=title, notation=notation, day=day)))
            for stage, days, paper in COURSE:
                mark(tx, key, stage, day + days * DAY, paper.format(40 + 17 * place - days))
            if notation in EXAMINED_BY:
                _link_supervision(tx, key, EXAMINED_BY[notation])
            if relation:
                other, issued, *_ = OLDER[relation[1]]
                tx.insert(links, resolution=key, kind=relation[0], notation=other, year=issued.year)
        key = entered_key(int(tx.insert(entered, title=PROPOSAL, notation="")))
        for (stage, _, paper), ago in zip(COURSE, (50, 6), strict=False):
            mark(tx, key, stage, today - ago * DAY, paper.format(300 + ago))


def _link_supervision(tx: Change, resolution: str, words: str) -> None:
    query = select(supervisions.c.id).where(supervisions.c.title.contains(words))
    if id := tx.connection.scalar(query):
        tx.update(supervisions, id, resolution=resolution)
