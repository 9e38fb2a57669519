"""Makes up any number of further bodies, so that the directory can be as long as the real one."""

import re

from office.papers.exchange.ends.port import Agency

NATIONAL = 111_000
GROUP = 1000  # the first body of each group is the superior of the others
CODE = re.compile(r"S([0-9]{3})(?:\.([0-9]{3}))?")
KINDS = (
    "Ủy ban nhân dân xã",
    "Hội đồng nhân dân xã",
    "Trường Trung học cơ sở",
    "Trạm Y tế phường",
    "Trung tâm Phục vụ hành chính công xã",
)
PLACES = ("An Hòa", "Bình Đức", "Đông Phước", "Hưng Lộc", "Mỹ Thạnh", "Tân Nghĩa", "Vĩnh Yên")


def generated_body(number: int) -> Agency:
    group, member = divmod(number, GROUP)
    superior = f"S{group:03}"
    if not member:
        return Agency(code=superior, name=f"Ủy ban nhân dân tỉnh Mô Phỏng {group}")
    return Agency(
        code=f"{superior}.{member:03}",
        pcode=superior,
        name=f"{KINDS[number % len(KINDS)]} {PLACES[number % len(PLACES)]} {number}",
        mail=f"vanthu{number}@mophong.example",
    )


def is_generated(code: str, count: int) -> bool:
    """Return whether a code is that of one of the first `count` made-up bodies."""
    if not (match := CODE.fullmatch(code)):
        return False
    number = int(match[1]) * GROUP + int(match[2] or 0)
    return number < count and generated_body(number).code == code
