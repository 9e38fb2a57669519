"""A recipient without a territory is the council's own body of that name."""

from datetime import date

import pytest

from office.kit.council.profile import CouncilLevel, Profile, call_with_profile
from office.kit.rights import Actor
from office.papers.exchange.organs.directory import Directory
from office.papers.exchange.organs.forms import OrganForm
from office.papers.exchange.organs.slice import ORGANS
from tests.hub.auth.hall import CLERK
from tests.office.papers.outgoing.papers import on

BODIES = {
    "H1.02": ("Ủy ban nhân dân tỉnh Hương Giang", ""),
    "H1.03": ("Ủy ban Mặt trận Tổ quốc Việt Nam tỉnh Hương Giang", ""),
    "H2.02": ("Ủy ban nhân dân tỉnh Lam Sơn", ""),
    "H1.31": ("UBND xã Tân Phú", "UBND xã"),
    "H1.32": ("UBND xã Ưu Lộc", "UBND xã"),
}
PROVINCE = Profile(level=CouncilLevel.PROVINCE, name="Hội đồng nhân dân tỉnh Hương Giang")
COMMUNE = Profile(level=CouncilLevel.COMMUNE, name="Hội đồng nhân dân xã Tân Phú")
UNLISTED = Profile(level=CouncilLevel.COMMUNE, name="Hội đồng nhân dân xã An Hòa")


@pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
def test_a_line_without_a_territory_means_the_councils_own(office_db):
    with on(office_db) as tx:
        for code, (name, also) in BODIES.items():
            typed = {"name": name, "code": code, "also": also}
            ORGANS.add(tx, Actor(CLERK), OrganForm("vi", typed).data)
        directory = Directory(tx.connection, date(2026, 12, 10))
    for profile, line, codes in (
        (PROVINCE, "Ủy ban nhân dân", ["H1.02"]),
        (PROVINCE, "UBND tỉnh (để thực hiện)", ["H1.02"]),
        (PROVINCE, "Ủy ban Mặt trận Tổ quốc Việt Nam cùng cấp", ["H1.03"]),
        (PROVINCE, "UBND tỉnh Lam Sơn", ["H2.02"]),
        (PROVINCE, "UBND các xã", []),
        (COMMUNE, "Ủy ban nhân dân", ["H1.31"]),
        (COMMUNE, "UBND tỉnh", []),
        (UNLISTED, "Ủy ban nhân dân", []),
    ):
        assert [*call_with_profile(profile, directory.meant_by, line)] == codes, line
