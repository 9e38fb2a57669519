"""Old cases come in once, unproven and not public, and an import can be taken back."""

import pytest

from nghitruong.demo.office.feedback_old_cases import add_demo_cases
from office.casework.feedback import identity
from office.casework.feedback.old_cases.importer import PATH
from office.casework.feedback.old_cases.tables import origins
from office.casework.feedback.tables import cases, reporters
from office.kit.database.tables import changed_rows

IMPORT = f"{PATH}/import"
FILE = """Mã;Ngày gửi;Nội dung;Người phản ánh;Điện thoại;Đơn vị xử lý;Trạng thái;Ngày đóng;Kết quả
PA-1;5/3/2024;Ổ gà <b>;;;Sở Y tế;Đã xử lý;7/3/2024;Đã vá
PA-2;6/3/2024;Tôi là Lê Thị Hoa, nhà bị ngập;Lê Thị Hoa;912345678;Sở Y tế;Đang xử lý;;
;6/3/2024;Đèn tắt;;;;Mới;;
PA-4;6/3/2024;Quảng cáo;;;;Từ chối;;
""".encode()


def _check_stored(street) -> None:
    house = street.house
    assert [street.mark(it) for it in (1, 2, 3, 4)] == ["unproven", *["overdue"] * 2, "rejected"]
    assert set(house.rows(cases, "public", "proven")) == {(False, False)}
    assert street.case(2).unit == street.health.unit
    said, contact = house.rows(reporters, "said", "contact")[1]
    assert "Lê Thị Hoa" in said
    assert identity.unseal_contact(street.seal, contact).phone == "0912345678"
    with house.office.connect() as connection:
        logged = str(connection.execute(changed_rows.select()).all())
    assert "ngập" in logged
    assert "Hoa" not in logged


@pytest.mark.both_databases
def test_a_file_is_stored_once_and_taken_back(street) -> None:
    house, clerk = street.house, street.house.clerk
    clerk.open(IMPORT)
    assert ".json" in clerk.page
    done = clerk.follow(clerk.fill_in(clerk.follow(clerk.hand_in(IMPORT, "cu.csv", FILE))))
    assert "Đã thêm 4 phản ánh" in clerk.text()
    assert "Có thông tin cá nhân" in clerk.text()
    _check_stored(street)
    assert clerk.open(f"{PATH}/2").headers["location"] == "/office/feedback/2"
    assert f"{PATH}/2" in clerk.open("/office/search?q=PA-2").text

    clerk.open(IMPORT)
    clerk.follow(clerk.hand_in(IMPORT, "lai.csv", FILE))
    assert "4 dòng trùng" in clerk.text()

    clerk.open(done)
    clerk.follow(clerk.send(f"{PATH}/acts?undo"))
    assert not house.rows(cases, "id")

    add_demo_cases(house.site)
    assert house.rows(origins, "soundness") == [("sound",), ("faulty",), ("faulty",)]
