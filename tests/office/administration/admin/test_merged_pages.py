"""The administration's tabs, and the addresses and names of the pages merged into them."""

from lxml import html

from hub.auth.service import Door
from tests.hub.auth.hall import ADMIN


def test_former_tabs_are_found_by_name_and_address(backoffice):
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    page = html.fromstring(admin.open("/office/admin/settings").text)
    assert len(page.xpath("//nav[@id='areas']/a[@class='entry tab']")) == 5
    for old, new in {
        "recovery": "/office/admin/backups#recovery",
        "connections?tested=mail": "/office/admin/settings?tested=mail#connections",
    }.items():
        assert admin.open(f"/office/admin/{old}").headers["location"] == new
    for name, path in {
        "Phiếu khôi phục": "admin/recovery",
        "Thông số": "admin/settings",
        "Kết nối": "admin/connections",
        "Chứng thư máy chủ": "admin/certificate",
        "Tổ chức chứng thực": "admin/authorities",
        "Mô hình": "admin/models",
        "Nhật ký quản trị": "audit",
        "Nhật ký truy cập": "audit",
        "Thêm tài khoản cán bộ": "roster?add=staff",
    }.items():
        assert f'href="/office/{path}"' in admin.open(f"/office/search?q={name}").text, name
