"""What `test_published.py` shares with other tests."""

from office.casework.petitions.rules import Result

RESULTS = {
    "Đã giải quyết": (Result.RESOLVED, "Đã giải quyết xong"),
    "Đang giải quyết": (Result.IN_PROGRESS, "Đang giải quyết"),
    "Đã giải trình, thông tin": (Result.EXPLAINED, "Giải trình, cung cấp thông tin"),
    "Chưa giải quyết (nguyên nhân khách quan)": (Result.NOT_RESOLVED, "Chưa giải quyết"),
}
