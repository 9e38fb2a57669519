"""What `test_room.py` shares with other tests."""

LONGEST_TITLE = (
    "Nghị quyết quy định nội dung, mức chi từ ngân sách nhà nước bảo đảm cho công tác cải cách "
    "hành chính, chuyển đổi số, tiếp công dân, xử lý đơn khiếu nại, tố cáo, kiến nghị, phản ánh "
    "trên địa bàn thành phố Huế mở rộng giai đoạn từ năm 2026 đến hết 2030"
)
