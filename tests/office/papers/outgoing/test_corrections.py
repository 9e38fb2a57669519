"""A typed entry is corrected by another, which names it."""

from tests.office.papers.registers.desk import OUT, do, enter, issue


def test_an_entry_shows_as_replaced_while_its_correction_is_issued(backoffice):
    clerk = backoffice.clerk
    first = issue(clerk, "Báo cáo quý I", recipients="Sở Y tế")
    clerk.open(correct := f"{OUT}/{first}/correct")
    assert "Sở Y tế" in clerk.page
    second = int(clerk.follow(clerk.fill_in(correct, title="Báo cáo quý II")).rpartition("/")[2])
    assert "Sửa đổi văn bản số: 01/BC-HĐND" in clerk.text()
    assert clerk.open(correct).status_code == 400, "one correction at a time"
    clerk.open(edit := f"{OUT}/{second}/edit")
    clerk.follow(clerk.fill_in(edit, recipients="Sở Nội vụ"))
    assert "Sở Nội vụ" in clerk.text()
    assert "đính chính thay thế" not in clerk.open(f"{OUT}/{first}").text
    clerk.follow(do(clerk, second, "number"))
    assert f"{OUT}/{second}/correct" in clerk.page
    assert "đính chính thay thế" in clerk.open(f"{OUT}/{first}").text
    assert "Bản sửa đổi: 02/BC-HĐND" in clerk.text()
    clerk.open(annul := f"{OUT}/{second}/annul")
    clerk.fill_in(annul, reason="Nhầm")
    assert "đính chính thay thế" not in clerk.open(f"{OUT}/{first}").text
    assert correct in clerk.page


def test_an_entry_without_a_number_is_edited_instead(backoffice):
    paper = enter(clerk := backoffice.clerk, "Báo cáo quý I")
    assert f"{OUT}/{paper}/correct" not in clerk.page
    assert clerk.open(f"{OUT}/{paper}/correct").status_code == 400
