"""What `test_people.py` shares with other tests."""

LIST = """STT;Họ và tên;Chức vụ;Địa chỉ e-mail (nếu có);SĐT liên hệ
1;Lê Văn An;Chủ tịch HĐND xã; An.LV@xa.test ;912345678
2;Võ Thị Dung;Trưởng Ban Văn hóa - Xã hội;dung@xa;+84 987.654.321
3;Phạm Văn Cường;Phó Bí thư, Chủ tịch UBND xã;không có;
4;Trần Thị Bình;Ủy viên Ban Kinh tế - Ngân sách;;
"""
