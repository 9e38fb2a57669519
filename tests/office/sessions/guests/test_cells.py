"""A guest's cell that names two people is pointed out."""


def test_two_guests_in_one_cell(backoffice):
    clerk = backoffice.clerk
    content = "Họ và tên;Chức vụ\nLê Văn An và Đỗ Thị Hà;Luật sư\nVũ Văn Tú;Bác sĩ\n"
    clerk.open("/office/guests/import")
    clerk.follow(clerk.hand_in("/office/guests/import", "ds.csv", content.encode()))
    assert clerk.page.count("có vẻ ghi nhiều tên") == 1
