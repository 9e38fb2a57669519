"""The filters and the export of the identity log."""

from hub.auth import accounts
from office.kit.notices.tables import notice
from tests.hub.auth.hall import THE_HUB
from tests.office.administration.admin.audit.reading import csv_rows
from tests.office.casework.letters.counter import PATH, WHY, permit, receive
from tests.office.casework.letters.identity_helpers import tells
from tests.office.papers.registers.desk import fill, read

LOOKS = f"{PATH}/looks"


def test_looks_are_filtered_by_letter_and_day_and_exported(backoffice):
    clerk, administrator = backoffice.clerk, permit(backoffice)
    receive(clerk, "denunciation")
    receive(clerk, "denunciation", name="Lò Văn Ún", phone="0911222333", id_number="")
    fill(clerk, f"{PATH}/writers/1", field="phone", reason=f"{WHY} của bà Xuyến")
    fill(clerk, f"{PATH}/writers/2", field="name", reason="Lý do của đơn thứ hai")

    page = read(administrator, f"{LOOKS}?letter=2/2026")
    assert ("đơn thứ hai" in page, WHY in page) == (True, False)
    assert f'href="{LOOKS}?letter=2%2F2026&amp;export=csv"' in administrator.page
    [row] = csv_rows(administrator.browser.get(f"{LOOKS}?letter=1/2026&to=30/11/2026&export=csv"))
    assert row[2:] == ["1/2026", "Điện thoại", f"{WHY} của bà […]"]
    assert tells(str(row)) == []
    assert csv_rows(administrator.browser.get(f"{LOOKS}?from=1/12/2026&export=csv")) == []
    administrator.open(f"{LOOKS}?from=hôm+qua&export=csv")
    assert "hôm qua" in administrator.refusal()
    assert clerk.browser.get(f"{LOOKS}?export=csv").status_code == 403


def test_the_notice_of_a_permit_leads_to_a_page_that_its_reader_can_open(backoffice):
    new = accounts.NewAccount(person="DC01", name="Hồ Thị Bưởi")
    accounts.enrol(backoffice.doors, [new], THE_HUB, backoffice.now)
    permit(backoffice)
    permit(backoffice, "DC01")
    assert backoffice.rows(notice, "link") == [("/office/notices",), ("/account",)]
