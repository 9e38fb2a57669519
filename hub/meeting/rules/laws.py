"""The legal instruments that thresholds and time limits cite, and how a citation is written."""

import re
from typing import NamedTuple


class Law(NamedTuple):
    """`since` is the ISO day on which it took effect. `vi` and `en` precede its number."""

    number: str
    since: str
    vi: str = "Luật"
    en: str = "Law"


_RESOLUTION = "Nghị quyết", "Resolution"

LOCAL_GOVERNMENT = Law("72/2025/QH15", "2025-06-16")
LOCAL_GOVERNMENT_MARCH_2025 = Law("65/2025/QH15", "2025-03-01")
LOCAL_GOVERNMENT_2015 = Law("77/2015/QH13", "2016-01-01")
CONFIDENCE = Law("96/2023/QH15", "2023-07-01", *_RESOLUTION)
PROVINCE_MODEL = Law("103/2025/UBTVQH15", "2025-09-26", *_RESOLUTION)
COMMUNE_MODEL = Law("104/2025/UBTVQH15", "2025-09-26", *_RESOLUTION)
SUPERVISION = Law("121/2025/QH15", "2026-03-01", "Luật Hoạt động giám sát")
SUPERVISION_GUIDE = Law("114/2025/UBTVQH15", "2026-03-01", *_RESOLUTION)
VOTER_CONTACT = Law("72/2025/NQLT", "2025-02-20", "Nghị quyết liên tịch", "Joint Resolution")
LAWMAKING = Law("64/2025/QH15", "2025-04-01")
COMPLAINTS = Law("02/2011/QH13", "2012-07-01", "Luật Khiếu nại")
COMPLAINTS_AMENDMENT = Law("136/2025/QH15", "2026-07-01")
DENUNCIATIONS = Law("25/2018/QH14", "2019-01-01", "Luật Tố cáo")
RECEPTION = Law("42/2013/QH13", "2014-07-01", "Luật Tiếp công dân")
COUNCIL_LETTERS = Law("116/2025/UBTVQH15", "2026-07-01", *_RESOLUTION)
PERSONAL_DATA = Law("356/2025/NĐ-CP", "2026-01-01", "Nghị định", "Decree")


def cite(law: Law, articles: str, language: str) -> str:
    """Write out a citation. `articles` is like `43(4)(a), 46(3)(a)`, or empty if not known."""
    if language == "vi":
        name, places = law.vi, ", ".join(map(_in_vietnamese, articles.split(", ")))
    else:
        name, places = law.en, f"Art. {articles}"
    return f"{name} {law.number}" + (f", {places}" if articles else "")


def _in_vietnamese(article: str) -> str:
    parts = zip(("Điều", "khoản", "điểm"), re.findall(r"\w+", article), strict=False)
    return " ".join(reversed([f"{name} {number}" for name, number in parts]))
