"""Three cases from a made-up older system, read as any file is."""

from datetime import timedelta

import msgspec

from hub.auth.audit import ActingUser
from hub.catalogue import LANGUAGES
from hub.clock import localtime
from hub.web.users import Site
from office.casework.feedback.old_cases.lookup import NameLookup
from office.casework.feedback.old_cases.old_case import OldCase
from office.casework.feedback.old_cases.operations import store
from office.casework.feedback.old_cases.parser import CaseReader
from office.casework.feedback.old_cases.schema import RowForm, schema
from office.casework.petitions.directory import Directory
from office.kit.changes import change
from office.kit.imports.draft import ImportDraft

AGO = timedelta(days=800)  # before every period that the command centre compares
FILE = """Mã;Ngày gửi;Nội dung;Lĩnh vực;Vĩ độ;Kinh độ;Trạng thái;Ngày đóng
PA-0412;{day};Đèn đường tắt cả tuần;Chiếu sáng;16.48;107.31;Đã xử lý;{later}
PA-0413;{day};Rác đổ ven kênh;Môi trường;107.35;16.46;Đã xử lý;{later}
PA-0414;{later};Ổ gà trước nhà ông Tám;Giao thông;0;0;Đã xử lý;{day}
"""


def add_demo_cases(site: Site) -> None:
    today = localtime(site.now()).date()
    content = FILE.format(day=today - AGO, later=today - AGO + timedelta(days=4)).encode()
    with change(site.office, ActingUser("", ""), site.now()) as tx:
        naming = NameLookup(Directory(tx.connection))
        reader = CaseReader(schema(), RowForm, LANGUAGES[0], {}, naming, today)
        read = reader.read(ImportDraft(name="phan-anh-cu.csv"), content).records.values()
        store(tx, [(msgspec.json.decode(record.values, type=OldCase), False) for record in read])
