"""An administrator sets up a department, and its people work within their days."""

import asyncio
import time
from datetime import datetime
from functools import partial

import pytest
from msgspec.structs import replace
from sqlalchemy import event, text
from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed

from hub.auth import rights, sessions
from hub.auth.service import Door
from hub.meeting.base import SECOND
from hub.meeting.sitting.session import OpenSitting
from office.council.units.tables import contacts
from office.kit.notices.tables import notice
from office.kit.rights import actor
from office.kit.rights.tables import deputy, post, unit
from tests.hub.auth.hall import ADMIN, HA, SON
from tests.hub.web.guests import where
from tests.office.backoffice import BackOffice
from tests.office.council.units.helpers import on_sqlite
from tests.office.secretariat import Secretariat, Visitor
from tests.support.pace import PATIENCE

UNITS = "/office/units"


def send(visitor: Visitor, path: str, **fields: str) -> int:
    assert visitor.open(UNITS + path).status_code == 200
    answer = visitor.fill_in(UNITS + path, **fields)
    if answer.status_code == 303:
        visitor.follow(answer)
    return answer.status_code


def set_up_department(admin: Visitor, **ranks: str) -> None:
    assert send(admin, "/new", name="Sở Y tế", kind="department") == 303
    for login, rank in ranks.items():
        admin.open("/office/roster?add=staff")
        admin.send("/office/people", name=f"Cán bộ {login}", login=login)
        assert send(admin, "/1/posts/new", person=login, title=f"<i>{rank}", rank=rank) == 303


@pytest.fixture
def admin(backoffice: BackOffice) -> Visitor:
    """It is 30/11/2026, and Lâm heads Khôi and Mai: posts 1, 2 and 3."""
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    set_up_department(admin, lam="head", khoi="member", mai="member")
    return admin


def holders(backoffice: BackOffice, person: str, moment: str) -> list[str]:
    now = int(datetime.fromisoformat(f"2026-12-{moment}+07:00").timestamp()) * SECOND
    with backoffice.office.connect() as connection:
        return [it.holder for it in actor(connection, person, now).posts]


@pytest.fixture
def far_west():
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("TZ", "PST8")
        time.tzset()
        yield
    time.tzset()


@pytest.mark.no_cover
def test_rights_begin_and_end_at_midnight_in_viet_nam(backoffice, admin, far_west) -> None:
    khoi = partial(holders, backoffice, "khoi")
    send(admin, "/posts/1/deputies/new", person="khoi", first_day="2/12/2026", last_day="9/12/2026")
    assert khoi("01 23:59:59") == khoi("10 00:00") == ["khoi"]
    assert khoi("02 00:00") == khoi("09 23:59:59") == ["khoi", "lam"]
    assert holders(backoffice, "mai", "02 00:00") == ["mai"]
    # The holder leaves, the deputy leaves, the unit is dissolved.
    for path, day, left in (("/posts/1", 7, ["khoi"]), ("/posts/2", 5, []), ("/1/edit", 3, [])):
        send(admin, path, last_day=f"{day}/12/2026", review=None)
        assert (khoi(f"0{day} 23:59:59"), khoi(f"0{day + 1} 00:00")) == (["khoi", "lam"], left)


@pytest.mark.slow
@on_sqlite
def test_an_outside_official_sees_their_own_while_the_post_lasts(backoffice, admin) -> None:
    send(admin, "/new", name="Sở Tài chính", kind="department")
    lam = backoffice.signed_in("lam", Door.DESK)
    assert where(lam.answer) == "/office"
    for path in (UNITS, f"{UNITS}/1", "/office/search?q=so", "/office/notices"):
        page = lam.open(path).text.partition("<main")[2]
        assert "Y tế" in page
        assert "Tài chính" not in page
        assert "<i>head" not in lam.page
    assert {lam.open(f"{UNITS}/{it}").status_code for it in (2, 3, "x", 10**20)} == {404}
    assert backoffice.signed_in("lam", Door.SEAT).open("/account").status_code == 403
    assert lam.open("/account").status_code == 200
    session = sessions.find(backoffice.doors, lam.browser.cookies["nt-desk"], backoffice.now)
    for weaker in ("by_pin", "room_only"):
        assert not rights.grants_posts(replace(session, **{weaker: True}))
    send(admin, "/posts/1", first_day="1/1/2026", last_day="29/11/2026")
    admin.follow(admin.fill_in(f"{UNITS}/posts/1"))  # the hand-over, which signs him out
    assert lam.open("/office").status_code == 303
    lam = backoffice.signed_in("lam", Door.DESK)
    assert lam.open("/office").status_code == 403
    assert "chức vụ" in lam.refusal()


@pytest.mark.slow
@on_sqlite
def test_the_notice_of_a_post_leads_to_its_unit_only_while_it_holds(backoffice, admin) -> None:
    assert send(admin, "/new", name="Sở Tài chính", kind="department") == 303
    for last_day in ("1/2/2026", ""):
        days = {"first_day": "1/1/2026", "last_day": last_day}
        send(admin, "/2/posts/new", person="mai", title=f"Đến {last_day}", rank="member", **days)
    assert backoffice.rows(notice, "link")[-2:] == [("/office/notices",), (f"{UNITS}/2",)]


@pytest.mark.slow
@on_sqlite
def test_naming_a_deputy_for_a_coming_post_leads_to_a_page_that_opens(backoffice, admin) -> None:
    assert send(admin, "/new", name="Sở Tài chính", kind="department") == 303
    coming = {"title": "Chuyên viên", "rank": "member", "first_day": "1/1/2027"}
    for person in ("mai", "khoi"):
        assert send(admin, "/2/posts/new", person=person, **coming) == 303
    mai, path = backoffice.signed_in("mai", Door.DESK), f"{UNITS}/posts/4/deputies/new"
    assert f'href="{UNITS}/2"' not in mai.open(path).text
    answer = mai.fill_in(path, person="khoi", first_day="4/1/2027", last_day="9/1/2027")
    assert mai.open(where(answer)).status_code == 200


@pytest.mark.slow
@on_sqlite
def test_holder_and_head_name_a_colleague_who_cannot_pass_it_on(backoffice, admin) -> None:
    lam, khoi = (backoffice.signed_in(it, Door.DESK) for it in ("lam", "khoi"))
    name = partial(send, lam, "/posts/1/deputies/new", person="khoi", last_day="9/12/2026")
    for wrong in ({"person": SON}, {"person": "lam"}, {"last_day": ""}, {"last_day": "1/1/2026"}):
        assert name(**wrong) == 400
    assert name() == 303
    forms = [*(f"{UNITS}/posts/{it}/deputies/new" for it in (1, 2, 3)), f"{UNITS}/deputies/1"]
    assert [khoi.open(it).status_code for it in forms] == [404, 200, 404, 404]
    assert "Được ủy quyền làm thay" in khoi.open("/office/notices").text
    assert send(lam, "/posts/3/deputies/new", person="khoi", last_day="9/12/2026") == 303
    send(admin, "/posts/1", rank="member")
    assert lam.fill_in(f"{UNITS}/undo?undo").status_code == 404
    assert backoffice.rows(deputy, "post") == [(1,), (3,)]


@pytest.mark.slow
@pytest.mark.both_databases
def test_removing_is_undone_whole_and_a_unit_in_use_stays(backoffice, admin) -> None:
    send(admin, "/posts/1/deputies/new", person="khoi", last_day="9/12/2026")
    admin.open(f"{UNITS}/posts/1")
    admin.follow(admin.fill_in(f"{UNITS}/posts/1?remove"))
    assert backoffice.rows(post, "id") == [(2,), (3,)]
    assert backoffice.rows(notice, "person", "key")[-1] == ("lam", "units.changed")
    assert backoffice.rows(notice, "link")[-1] == ("/account",)  # the office needs a post
    admin.follow(admin.fill_in(f"{UNITS}/undo?undo"))
    assert holders(backoffice, "khoi", "02 00:00") == ["khoi", "lam"]
    admin.open(UNITS)
    admin.fill_in(f"{UNITS}/acts", row="1", act="delete")
    assert admin.fill_in(f"{UNITS}/acts").status_code == 400
    assert "Sở Y tế" in admin.refusal()
    assert backoffice.rows(unit, "id") == [(1,)]


@on_sqlite
def test_a_sitting_needs_no_posts_and_unreadable_ones_open_nothing(backoffice) -> None:
    [member], asked = backoffice.committee(SON), []
    event.listen(backoffice.office, "engine_connect", asked.append)
    assert where(backoffice.signed_in(HA, Door.DESK).answer) == "/desk"
    assert where(member.open("/")) == "/tablet"
    assert not asked
    assert 'href="/office"' in member.open("/account").text
    with backoffice.office.begin() as connection:
        for table in ("deputy", "notice"):
            connection.execute(text(f"DROP TABLE {table}"))
    assert member.open(UNITS).status_code == 403
    assert backoffice.clerk.open("/office/devices").status_code == 200


@pytest.mark.slow
@on_sqlite
def test_units_come_from_a_list_without_doubling(backoffice, admin) -> None:
    path, file = f"{UNITS}/import", "Đơn vị;Loại\nSở Y tế;Sở, ngành\nXã Ưu Lộc;Xã, phường"
    admin.open(path)
    admin.fill_in(admin.follow(admin.hand_in(path, "don-vi.csv", file.encode())))
    assert backoffice.rows(unit, "kind") == [("department",), ("commune",)]


@pytest.mark.slow
@on_sqlite
def test_a_list_without_first_days_doubles_no_dated_unit(backoffice, admin) -> None:
    assert send(admin, "/new", name="Ban Dân tộc", kind="committee", first_day="30/4/2026") == 303
    path, file = f"{UNITS}/import", "Đơn vị;Loại\nBan Dân tộc;Ban\nXã Ưu Lộc;Xã"
    admin.open(path)
    preview = admin.follow(admin.hand_in(path, "don-vi.csv", file.encode()))
    assert "Danh sách đã có “Ban Dân tộc, 30/04/2026”" in admin.text()
    admin.fill_in(preview)
    assert backoffice.rows(unit, "kind") == [("department",), ("committee",), ("commune",)]


@pytest.mark.slow
async def test_a_post_shows_nothing_of_the_live_room(office: Secretariat) -> None:
    admin = office.opens(None, ("A1", OpenSitting(sitting="B1"))).visitor("admin")
    set_up_department(admin, lam="head")
    lam = office.visitor("lam")
    assert lam.open("/office").status_code == 200
    admin.open("/office")
    for live in ('class="status"', "/office/sessions/1"):
        assert (live in admin.page, live in lam.page) == (True, False)
    pages = ("/desk", "/tablet", "/display", "/watch", "/office/sessions/1")
    assert {lam.open(it).status_code for it in pages} == {403}
    cookie = {"cookie": f"nt-desk={lam.browser.cookies['nt-desk']}"}
    for screen in ("desk", "tablet", "hall"):
        address = f"ws://127.0.0.1:{office.hub.port}/live?screen={screen}"
        async with connect(
            address, origin=lam.origin, additional_headers=cookie, proxy=None
        ) as line:
            with pytest.raises(ConnectionClosed, match="4403"):
                await asyncio.wait_for(line.recv(), PATIENCE)


@pytest.mark.slow
@on_sqlite
def test_an_account_names_its_posts_and_leads_to_the_first_password(admin) -> None:
    admin.open("/office/people/lam")
    assert "Sở Y tế · <i>head" in admin.text()
    assert "Chưa có mật khẩu" in admin.text()
    assert 'form="set-up"' in admin.page
    admin.send("/office/people/lam/set-up")
    assert "<h2>Tạo đường dẫn đặt mật khẩu</h2>" in admin.page


@on_sqlite
def test_units_are_read_with_an_office_s_own_headings_and_words(backoffice) -> None:
    admin, table = (
        backoffice.signed_in(ADMIN, Door.DESK),
        "Tên cơ quan;Loại\nCơ quan Thuế;Sở\nKhe Sến;Xã",
    )
    admin.open(f"{UNITS}/import")
    admin.fill_in(admin.follow(admin.hand_in(f"{UNITS}/import", "a.csv", table.encode())))
    assert backoffice.rows(unit, "kind") == [("department",), ("commune",)]


@pytest.mark.parametrize("heading", ["Email", "E-mail", "Địa chỉ email", "Thư điện tử"])
def test_an_import_brings_addresses_and_its_undo_takes_them_away(backoffice, heading) -> None:
    admin, path = backoffice.signed_in(ADMIN, Door.DESK), f"{UNITS}/import"
    table = f"Tên cơ quan;Loại;Địa chỉ;{heading}\nSở Y tế;Sở;Huế;syt@example.vn\nKhe Sến;Xã;Huế;"
    admin.open(path)
    done = admin.follow(admin.fill_in(admin.follow(admin.hand_in(path, "a.csv", table.encode()))))
    assert backoffice.rows(unit, "name") == [("Sở Y tế",), ("Khe Sến",)]
    assert backoffice.rows(contacts, "name", "address") == [("Sở Y tế", "syt@example.vn")]
    admin.open(path)
    admin.follow(admin.hand_in(path, "b.csv", table.replace("syt@", "yte@").encode()))
    assert "syt@example.vn" in admin.text()  # the preview names the address that stays
    admin.open(done)
    admin.follow(admin.fill_in(f"{UNITS}/acts?undo"))
    assert backoffice.rows(unit, "id") == backoffice.rows(contacts, "id") == []
