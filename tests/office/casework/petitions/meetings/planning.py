"""A few communes, and a clerk who plans a meeting in one."""

from datetime import date

from sqlalchemy import Engine

from office.council.places.tables import communes
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from tests.hub.auth.hall import THE_HUB
from tests.office.secretariat import Visitor

PATH = "/office/voter-meetings"
ONE, ACT, TYPING = f"{PATH}/1", f"{PATH}/1/act", f"{PATH}/typing/1"
ROUND = "Trước Kỳ họp thứ 3"
BRIDGE = "Cầu treo thôn 5 mục ván, học sinh đi học rất nguy hiểm, đề nghị sửa cầu treo."


def add_communes(office: Engine) -> None:
    """Ưu Lộc has taken over Ưu Điềm; the last two differ only in their marks."""
    with change(office, THE_HUB, 0) as tx:
        for name in ("Ưu Lộc", "Phong Hải Đông", "Ưu Điềm", "Tân Lộc", "Tấn Lộc"):
            old = name == "Ưu Điềm"
            row = {"kind": "commune", "name": name, "district": "", "group_name": "Tổ 1"}
            row |= {"first_day": None, "last_day": date(2025, 6, 30) if old else None}
            tx.insert(
                communes, **row, **derived_values(communes, row), successor=1 if old else None
            )


def plan(clerk: Visitor, **typed: str):
    clerk.open(new := f"{PATH}/new")
    usual = {"place": "Ưu Lộc", "day": "hôm nay", "hour": "14", "round": ROUND}
    return clerk.fill_in(new, **usual | typed)
