"""How Vietnamese documents name their kinds and authors, in lower case and without marks."""

import re

from office.kit.text import capfirst
from office.sessions.documents.rules import Kind

HEADINGS = {
    "to trinh": Kind.SUBMISSION,
    "bao cao": Kind.REPORT,
    "(?:du thao )?nghi quyet": Kind.RESOLUTION,
    "quyet dinh": Kind.DECISION,
    "chuong trinh": Kind.PROGRAMME,
    r"(?:phu luc|phu bieu|bieu mau|bieu(?= so| \d)|mau bieu|mau(?= so))": Kind.ANNEX,
    "thong bao|ke hoach|bien ban|ket luan|de an|phuong an|quy che|chi thi|huong dan": Kind.OTHER,
    "thong tu|nghi dinh|giay moi|giay trieu tap|phat bieu|dien van|tham luan": Kind.OTHER,
    "danh sach|noi quy|quy dinh|thuyet minh|ban thuyet minh|ban tong hop": Kind.OTHER,
}
REPORTS = {
    r"(?:ket qua |ve viec |ve )?tham tra": Kind.VERIFICATION,
    r"(?:ket qua |ve viec |ve )?tham dinh": Kind.APPRAISAL,
    r"(?:tong hop,? |ve viec |ve |viec )?(?:tiep thu|giai trinh)": Kind.RESPONSE,
}
# In a number, as in `12/TTr-UBND`.
CODES = {
    "ttr": Kind.SUBMISSION,
    "bc": Kind.REPORT,
    "nq": Kind.RESOLUTION,
    "qd": Kind.DECISION,
    "ctr": Kind.PROGRAMME,
}
# In the name of a file. The one named first counts: "phu luc kem TTr" is an annex.
NAMES = {
    "(?:bao cao |bc ?)?tham tra|bctt": Kind.VERIFICATION,
    "(?:bao cao |bc ?)?tham dinh|bctd": Kind.APPRAISAL,
    "(?:bao cao |bc ?)?(?:tiep thu|giai trinh)": Kind.RESPONSE,
    "(?:du thao|dt) ?(?:nghi quyet|nq)": Kind.DRAFT_RESOLUTION,
    "to trinh|ttr": Kind.SUBMISSION,
    "bao cao|bc": Kind.REPORT,
    "phu luc|phu bieu|pl|bieu(?= so| mau| [0-9])": Kind.ANNEX,
    "nghi quyet|nq": Kind.RESOLUTION,
    "quyet dinh|qd": Kind.DECISION,
    "chuong trinh|ctr": Kind.PROGRAMME,
    "cong van|cv": Kind.LETTER,
}
BODIES = (
    "uy ban|ubnd|hoi dong|hdnd|thuong truc|ban|so(?! ?[:0-9/])|van phong|doan|toa an|vien|cuc"
    "|phong|bo|cong an|to dai bieu|thanh tra|chinh phu|quoc hoi|ngan hang|kho bac|tinh uy"
)
TEXT_BEGINS = r"kinh gui|can cu|dieu \d|[ivx]+\. \w+|phan thu|stt|tt"
_PLACE = r"\b(tỉnh|thành phố|huyện|quận|thị xã|thị trấn|xã|phường|đặc khu) (?!hội\b|ủy\b)(.+)"
_SHORT = r"\b(hđnd|ubnd|mttq|ubmttq|đbqh|tand|vksnd|tp)\b"
_FIELD = r"(^(?:ban|sở|bộ|cục|phòng) |- |\bvà )(\w)"
_NAMES = ("Hội đồng nhân dân", "Ủy ban", "Việt Nam", "Mặt trận Tổ quốc", "Đoàn ĐBQH", "Quốc hội")


def body_name(written: str) -> str:
    """Return the name in a letterhead, which is in capitals, as a sentence has it."""
    name = re.sub(_PLACE, lambda match: f"{match[1]} {match[2].title()}", written.lower())
    name = re.sub(_FIELD, lambda match: match[1] + match[2].upper(), name)
    name = re.sub(_SHORT, lambda match: match[0].upper(), name)
    for proper in _NAMES:
        name = re.sub(proper, proper, name, flags=re.IGNORECASE)
    return capfirst(name)
