"""A sample register of tasks, and the page that imports it."""

IMPORT = "/office/tasks/import"
SOURCE = "Thông báo 12/TB-HĐND ngày 03/08/2026"
REGISTER = (
    ("BẢNG THEO DÕI NHIỆM VỤ",),
    (
        *("TT", "Nội dung công việc", "Văn bản giao", "Đơn vị thực hiện", "Ngày giao"),
        *("Thời hạn hoàn thành", "Gia hạn", "Tiến độ", "Kết quả thực hiện"),
    ),
    (1, "Bố trí bác sĩ", SOURCE, "so y te", "", "27.11.2026", "", "Quá hạn", ""),
    (
        *(2, "Xây kè", SOURCE, "Sở Xây dựng chủ trì, phối hợp với Sở Y tế", "5/8/2026"),
        *("Quý III/2026", "10/12/2026", "Đã xong 70%", "Còn 300 m"),
    ),
    (3, "Sửa chợ", "", "Hợp tác xã An Bình", "1/9/2026", "Tháng 3/2027", "", "", ""),
    (4, "Báo cáo năm", "", "Sở Y tế", "", "", "", "Đã hoàn thành", ""),
    (5, "Trực Tết", "", "Sở Y tế", "1/9/2026", "Thường xuyên", "", "", ""),
)
