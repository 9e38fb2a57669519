"""What `test_rules.py` shares with other tests."""

from unicodedata import normalize

TITLE = "112/BC-HĐND · Kè sông Trầm"
TEXT = normalize("NFD", "Đại biểu Y Ƀhĭ Êban, ghế A02: KN-0412 của 1.284 hộ xã Hoà An, 08/12/2026")
FOUND = (
    *("ke song tram", "TRẦM kè", "dai bieu", "Ðại biểu", "y bhi eban", "hòa an", '"sông trầm"'),
    *("112/BC-HĐND", "112/bc-hdnd", "112 BC", "kn412", "a2", "1284", "1.284", "8/12/2026"),
    *('ke* ("song', "ke\0song", "%kè_", "§ke |"),
)
MISSED = ("12/BC-HĐND", "BC/112", "12/8/2026", "“trầm sông”", '"trầm đại"', "tra", "ke OR cau")
