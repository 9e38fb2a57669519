"""Contact details, a change of committee, proposed heads, and who sees what on merged pages."""

from datetime import date

import pytest

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.people import Role
from office.council.roster.bodies import names_head
from office.council.roster.contacts import load_contacts
from office.council.roster.tables import mandates
from office.kit.council.profile import CouncilLevel, Profile, call_with_profile
from office.kit.rights.tables import post, unit
from office.oversight.centre.wall.tables import allowed as wall_displays
from office.sessions.meetings.queries import representatives
from office.sessions.members.mail import addresses
from office.sessions.session.reading import read_session
from office.sessions.session.reading.contact_cells import find_contact
from tests.hub.auth.hall import ADMIN, CLERK, SON, THE_HUB
from tests.office.administration.profile.helpers import save_profile
from tests.office.council.roster.lists import ROSTER, import_list, panel, preview, serving, submit
from tests.office.council.roster.people_helpers import LIST
from tests.office.sessions.session.importing.lists import PROGRAMME

COMMUNE = Profile(level=CouncilLevel.COMMUNE, name="Hội đồng nhân dân xã Tân Phú")
CONTACTS = {"DB001": ("an.lv@xa.test", "0912345678"), "DB002": ("", "0987654321")}


def contacts(engine):
    with engine.connect() as connection:
        return load_contacts(connection)


@pytest.mark.parametrize(
    ("cell", "email", "phone"),
    [
        ("Lê An <An@xa.test>", "an@xa.test", ""),
        ("mailto:an @ xa.test.", "an@xa.test", ""),
        ("an@xa.test, an2@xa.test", "an@xa.test", ""),
        ("ĐT: 0912 345 678 - Email an@xa.test", "an@xa.test", "0912345678"),
        ("0912345678@xa.test", "0912345678@xa.test", ""),
        ("0912.345.678 - 0987654321", "", "0912345678"),
        ("(0238) 3844 522", "", "02383844522"),
        ("van an@xa.test", "", ""),
        ("van,an@xa.test", "", ""),
        ("hùng@xa.test", "", ""),
        ("091234567", "", ""),
    ],
)
def test_a_contact_cell_is_read_but_never_guessed(cell, email, phone):
    assert find_contact(cell) == (email, phone)


@pytest.mark.parametrize(
    "headings",
    ["EMAIL;SDT", "Hộp thư công vụ;Điện thoại di động", "Thu dien tu;So dien thoai", "ĐT;Gmail"],
)
def test_contact_columns_are_found_under_their_usual_headings(headings):
    content = f"STT;Họ và tên;{headings}\n1;Lê Văn An;email1@xa.test;0912345678\n"
    (delegate,) = read_session(content.encode()).plan.delegates
    assert (delegate.email, delegate.phone) == ("email1@xa.test", "0912345678")


@pytest.mark.both_databases
def test_a_clerk_imports_and_edits_the_addresses_to_which_mail_goes(backoffice):
    clerk = backoffice.clerk
    path = preview(clerk, LIST)
    assert "“dung@xa” không phải e-mail" in clerk.page
    assert "“không có”" not in clerk.page
    clerk.follow(clerk.fill_in(path))
    assert contacts(backoffice.office) == CONTACTS
    assert not submit(clerk, "/office/people/DB002", email="dung@")
    assert submit(clerk, "/office/people/DB002", email="dung@xa.test")
    path = preview(clerk, LIST.replace("An.LV", "an"))
    assert "an.lv@xa.test → an@xa.test" in panel(clerk, "contacts")
    clerk.follow(clerk.fill_in(path))
    with backoffice.office.connect() as connection:
        assert addresses(connection) == {"DB001": "an@xa.test", "DB002": "dung@xa.test"}
    clerk.follow(clerk.fill_in(f"{ROSTER}/undo"))
    assert contacts(backoffice.office)["DB001"] == CONTACTS["DB001"]


@pytest.mark.slow
def test_a_sessions_file_brings_contact_details_too(office):
    admin = office.opens().visitor("admin")
    admin.open("/office/import")
    content = f"{PROGRAMME}\n\n{LIST}".encode()
    path = admin.follow(admin.hand_in("/office/import", "tep.csv", content))
    assert admin.follow(admin.fill_in(f"{path}/store")) == "/office/sessions/2"
    admin.open(f"{ROSTER}?q=0912345678")
    assert "Lê Văn An" in admin.page
    assert "an.lv@xa.test" in admin.page


@pytest.mark.slow
def test_a_clerk_cannot_redirect_the_mail_of_a_delegate_who_is_an_administrator(backoffice):
    clerk = backoffice.clerk
    import_list(clerk, LIST)
    page = "/office/people/DB001"
    clerk.open(page)
    accounts.set_standing(backoffice.doors, "DB001", {Role.ADMINISTRATOR}, THE_HUB, backoffice.now)
    assert clerk.fill_in(page, email="clerk@xa.test").status_code == 400
    assert not submit(clerk, f"{ROSTER}/contacts", pasted="Lê Văn An, clerk@xa.test")
    assert "Chỉ chính người này hoặc quản trị" in clerk.page
    import_list(clerk, LIST.replace("An.LV", "clerk"))
    assert contacts(backoffice.office) == CONTACTS
    assert submit(backoffice.signed_in(ADMIN, Door.DESK), page, email="new@xa.test")
    assert contacts(backoffice.office)["DB001"].email == "new@xa.test"


def test_merged_pages_show_each_role_only_its_part(backoffice):
    clerk = backoffice.clerk
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    guest = accounts.NewAccount(person="KM-1", name="Khách Họp Kín")
    accounts.enrol(backoffice.doors, [guest], THE_HUB, backoffice.now)
    assert guest.name in admin.open(ROSTER).text
    assert guest.name not in clerk.open(ROSTER).text
    assert clerk.open("/office/people/KM-1").status_code == 404
    own = f"/office/people/{CLERK}"
    assert f"{own}/session" in admin.open(own).text
    assert clerk.open(own).status_code == 200
    assert f"{own}/session" not in clerk.page
    assert 'id="tablets"' in clerk.open("/office/devices").text
    accounts.set_standing(backoffice.doors, SON, {Role.SECRETARY}, THE_HUB, backoffice.now)
    devices = backoffice.signed_in(SON, Door.DESK).open("/office/devices").text
    parts = [part for part in ("desks", "displays", "tablets") if f'id="{part}"' in devices]
    assert parts == ["desks"]


@pytest.mark.slow
def test_accounts_and_devices_are_managed_while_the_offices_tables_fail(backoffice):
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    with backoffice.office.begin() as connection:
        for table in (mandates, wall_displays):
            connection.exec_driver_sql(f"ALTER TABLE {table.name} RENAME TO lost_{table.name}")
    assert f"/office/people/{SON}" in admin.open(ROSTER).text
    assert f"/office/people/{SON}/pin" in admin.open(f"/office/people/{SON}").text
    assert 'id="pair"' in admin.open("/office/devices").text


@pytest.mark.slow
def test_one_form_moves_post_title_and_standing_seat_to_another_committee(backoffice):
    clerk = backoffice.clerk
    import_list(clerk, LIST)
    before = serving(backoffice.office, "2026-05-31")

    def move(mandate, **fields):
        path = f"{ROSTER}/{mandate}/move"
        clerk.follow(clerk.open(path))
        return clerk.fill_in(path, **fields).status_code

    assert move(2, day="01/06/2026") == 303
    assert move(4, day="01/06/2026", post="head") == 303
    assert move(4, day="01/03/2026") == 400
    assert 'id="move" open' in clerk.page
    assert 'value="01/03/2026"' in clerk.page
    assert serving(backoffice.office, "2026-05-31") == before
    after = serving(backoffice.office, "2026-06-01")
    assert [
        (one.title, *(held.body for held in one.positions))
        for one in (after["DB002"], after["DB004"])
    ] == [
        ("Ủy viên Ban Kinh tế - Ngân sách", "Ban Kinh tế - Ngân sách"),
        ("Trưởng Ban Văn hóa - Xã hội", "Ban Văn hóa - Xã hội", "Thường trực HĐND"),
    ]


@pytest.mark.slow
def test_the_peoples_committee_and_the_office_exist_and_their_head_is_proposed(backoffice):
    clerk = backoffice.clerk
    for name in ("HĐND xã Tân Phu", "HĐND xã Tân Phú"):
        clerk.follow(save_profile(clerk, name))
    assert backoffice.rows(unit, "name") == [("UBND xã Tân Phú",), ("Văn phòng HĐND và UBND",)]
    import_list(clerk, LIST)
    with backoffice.office.connect() as connection:
        invited = call_with_profile(
            COMMUNE, representatives, connection, ["UBND xã Tân Phú"], date(2026, 12, 1)
        )
    assert [guest.person for guest in invited.values()] == ["DB003"]
    assert ("DB003",) not in backoffice.rows(post, "person")
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    admin.open("/office/units")
    admin.follow(admin.fill_in(f"{ROSTER}/bodies/heads"))
    assert (1, "DB003", "head") in backoffice.rows(post, "unit", "person", "rank")
    assert 'id="heads"' not in admin.page
    assert "Ai là Chủ tịch" not in admin.open("/office").text
    assert submit(admin, f"{ROSTER}/4/edit", title="Chủ tịch UBND xã")
    assert "Ai là Chủ tịch, UBND xã Tân Phú?" in admin.open("/office").text
    admin.open("/office/units")
    admin.follow(admin.fill_in(f"{ROSTER}/bodies/heads"))
    assert ("DB004", "head") not in backoffice.rows(post, "person", "rank")
    admin.follow(admin.fill_in(f"{ROSTER}/bodies/heads", head="1:DB004"))
    assert [row for row in backoffice.rows(post, "unit", "person") if row[0] == 1] == [(1, "DB004")]


@pytest.mark.parametrize(
    ("title", "kind", "expected"),
    [
        ("Phó Bí thư Đảng ủy - Chủ tịch Uỷ ban nhân dân xã Tân Phú", "peoples_committee", True),
        ("CT UBND", "peoples_committee", True),
        ("Phó Chủ tịch UBND xã", "peoples_committee", False),
        ("Nguyên Chủ tịch UBND xã", "peoples_committee", False),
        ("Chủ tịch UBND xã Tân Lộc", "peoples_committee", False),
        ("Chánh Văn phòng HĐND - UBND xã", "office", True),
        ("Chánh VP HĐND&UBND", "office", True),
        ("Chánh Văn phòng Đảng ủy xã", "office", False),
    ],
)
def test_only_the_head_of_this_councils_body_is_proposed(title, kind, expected):
    assert names_head(title, kind, COMMUNE) is expected
