"""The bodies and provinces that the reform of 2025 abolished, with their successors."""

from datetime import date

from office.decisions.record.life.issuers import MERGED_ON

# Resolution 176/2025/QH15 merged the ministries, and Decree 45/2025/NĐ-CP the departments.
MINISTRIES_MERGED = date(2025, 3, 1)
# Law 72/2025/QH15 ended the districts, and the provinces of Resolution 202/2025/QH15 began work.
TWO_TIERS = MERGED_ON

PORTFOLIOS = {
    "Tài chính": ("Kế hoạch và Đầu tư", "KH&ĐT"),
    "Xây dựng": ("Giao thông vận tải", "GTVT"),
    "Khoa học và Công nghệ": ("Thông tin và Truyền thông", "TT&TT"),
    "Nội vụ": ("Lao động - Thương binh và Xã hội", "LĐ-TB&XH"),
    "Nông nghiệp và Môi trường": (
        "Nông nghiệp và Phát triển nông thôn",
        "Nông nghiệp và PTNT",
        "NN&PTNT",
        "Tài nguyên và Môi trường",
        "TN&MT",
    ),
}

PROVINCES = {
    "An Giang": ("Kiên Giang",),
    "Bắc Ninh": ("Bắc Giang",),
    "Cà Mau": ("Bạc Liêu",),
    "Cần Thơ": ("Hậu Giang", "Sóc Trăng"),
    "Đà Nẵng": ("Quảng Nam",),
    "Đắk Lắk": ("Phú Yên",),
    "Đồng Nai": ("Bình Phước",),
    "Đồng Tháp": ("Tiền Giang",),
    "Gia Lai": ("Bình Định",),
    "Hải Phòng": ("Hải Dương",),
    "Hưng Yên": ("Thái Bình",),
    "Khánh Hòa": ("Ninh Thuận",),
    "Lào Cai": ("Yên Bái",),
    "Lâm Đồng": ("Bình Thuận", "Đắk Nông"),
    "Ninh Bình": ("Hà Nam", "Nam Định"),
    "Phú Thọ": ("Hòa Bình", "Vĩnh Phúc"),
    "Quảng Ngãi": ("Kon Tum",),
    "Quảng Trị": ("Quảng Bình",),
    "Tây Ninh": ("Long An",),
    "Thái Nguyên": ("Bắc Kạn",),
    "Thành phố Hồ Chí Minh": ("Bà Rịa - Vũng Tàu", "Bình Dương"),
    "Tuyên Quang": ("Hà Giang",),
    "Vĩnh Long": ("Bến Tre", "Trà Vinh"),
}

_AUTHORITIES = ("Ủy ban nhân dân", "Hội đồng nhân dân", "Tòa án nhân dân", "Công an", "ngân sách")
DISTRICT_LEVEL = [
    f"{before} {district}"
    for before in ("cấp", "các", *_AUTHORITIES)
    for district in ("huyện", "quận", "thị xã", "thị trấn")
]
