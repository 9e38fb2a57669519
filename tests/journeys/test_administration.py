"""Accounts, units, places, deadlines, maps and guests. The office's day is 30 November 2026."""

from datetime import date

import pytest

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.people import Role
from office.council.maps.tables import outlines
from office.council.places.tables import communes
from office.kit.rights.tables import post, unit
from office.sessions.guests.tables import guests
from tests.hub.auth.hall import ADMIN, SON
from tests.office.council.maps.province import add_communes, collection, square
from tests.office.kit.register.stock import stock


@pytest.mark.slow
async def test_accounts_a_clerk_is_added(backoffice, user):
    await user.open(backoffice.signed_in(ADMIN, Door.DESK), "/office/roster")
    await user.page.get_by_role("heading", name="Thêm tài khoản cán bộ").click()
    await user.fill("Họ và tên", "Hồ Thị Mai")
    await user.fill("Tên đăng nhập", "mai")
    await user.tick("Cán bộ văn phòng")
    await user.follow("Thêm")
    await user.sees("Hồ Thị Mai")
    assert set(accounts.find(backoffice.doors, "mai").standing) == {Role.CLERK}


async def test_units_a_new_department_gets_its_head(backoffice, user):
    await user.open(backoffice.signed_in(ADMIN, Door.DESK), "/office/units/new")
    await user.fill("Tên cơ quan", "Sở Y tế")
    await user.select("Loại cơ quan", "Sở, ngành")
    await user.follow("Lưu")
    await user.follow("Giao chức vụ")
    await user.select("Người được giao", "Cao Đình Quốc Sơn (na002)")
    await user.fill("Chức vụ", "Giám đốc")
    await user.select("Vai trò trong cơ quan", "Lãnh đạo")
    await user.follow("Giao chức vụ")
    assert backoffice.rows(unit, "name", "kind") == [("Sở Y tế", "department")]
    assert backoffice.rows(post, "unit", "person", "title", "rank", "first_day") == [
        (1, SON, "Giám đốc", "head", date(2026, 11, 30))
    ]


@pytest.mark.slow
async def test_places_a_pasted_table_is_imported(backoffice, user):
    await user.open(backoffice.clerk, "/office/places/import")
    await user.fill(
        "Hoặc dán bảng",
        "Tên xã\tTừ ngày\tĐến ngày\tSáp nhập vào\n"
        "Xã Lộc Hoà\t\t30/6/2025\tphường Thụy An\n"
        "Phường Thụy An\t1/7/2025\t\t",
    )
    await user.follow("Xem trước")
    await user.follow("Nhập 2")
    assert backoffice.rows(communes, "kind", "name", "successor") == [
        ("commune", "Lộc Hoà", 2),
        ("ward", "Thụy An", None),
    ]


@pytest.mark.slow
async def test_deadlines_a_wrong_limit_is_pointed_out_and_a_right_one_applies(backoffice, user):
    await user.open(backoffice.clerk, "/office/deadlines/new?code=petition_local")
    await user.fill("Số ngày", "0")
    await user.fill("Căn cứ", "QĐ 7")
    await user.field("Số ngày").and_(user.page.locator("[aria-invalid]")).fill("20")
    await user.select("Tính theo", "ngày làm việc")
    await user.follow("Lưu")
    await user.sees("20 ngày làm việc QĐ 7 30/11/2026 Đang áp dụng")


@pytest.mark.slow
async def test_maps_uploaded_outlines_are_matched_to_communes(backoffice, street, user):
    add_communes(street, "Phúc Lĩnh", "Khe Sến")
    await user.open(backoffice.clerk, "/office/maps")
    content = collection(square("Khe Sến", 107.3))
    await user.upload("Chọn tệp bản đồ", "xa.geojson", content, "application/geo+json")
    await user.page.locator("[data-busy]").wait_for()
    backoffice.work()
    await user.sees("Gỡ ranh giới")
    with backoffice.office.connect() as connection:
        outline = connection.execute(outlines.select()).one()
    assert (outline.commune, outline.west, outline.south) == (2, 107.3, 16.4)


@pytest.mark.slow
async def test_guests_only_the_ticked_guest_is_marked_as_coming(backoffice, user):
    stock(backoffice, "Nguyễn Hải Yến", "Trần Văn Bình")
    await user.open(backoffice.clerk, "/office/guests")
    await user.field("Trần Văn Bình").check()
    await user.follow("Ghi 1 khách sẽ dự")
    assert backoffice.rows(guests, "reply") == [("open",), ("yes",)]
