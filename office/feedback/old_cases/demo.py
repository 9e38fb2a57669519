"""Three cases from a made-up older system, read as any file is."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

import msgspec

from hub.auth.audit import By
from hub.catalogue import LANGUAGES
from hub.clock import hall_time
from office.feedback.old_cases.naming import Naming
from office.feedback.old_cases.old_case import OldCase
from office.feedback.old_cases.reading import CaseReader
from office.feedback.old_cases.schema import RowForm, schema
from office.feedback.old_cases.storing import store
from office.kit.changes import change
from office.kit.imports.draft import Draft
from office.petitions.directory import Directory

if TYPE_CHECKING:
    from hub.web.visit import Site

AGO = timedelta(days=800)  # before every period that the command centre compares
FILE = """Mã;Ngày gửi;Nội dung;Lĩnh vực;Vĩ độ;Kinh độ;Trạng thái;Ngày đóng
PA-0412;{day};Đèn đường tắt cả tuần;Chiếu sáng;16.48;107.31;Đã xử lý;{later}
PA-0413;{day};Rác đổ ven kênh;Môi trường;107.35;16.46;Đã xử lý;{later}
PA-0414;{later};Ổ gà trước nhà ông Tám;Giao thông;0;0;Đã xử lý;{day}
"""


def add_demo_cases(site: Site) -> None:
    today = hall_time(site.now()).date()
    content = FILE.format(day=today - AGO, later=today - AGO + timedelta(days=4)).encode()
    with change(site.office, By("", ""), site.now()) as c:
        naming = Naming(Directory(c.connection))
        reader = CaseReader(schema(), RowForm, LANGUAGES[0], {}, naming, today)
        read = reader.read(Draft(name="phan-anh-cu.csv"), content).records.values()
        store(c, [(msgspec.json.decode(it.values, type=OldCase), False) for it in read])
