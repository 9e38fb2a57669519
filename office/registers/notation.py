"""A paper's number and notation as people type it."""

import re

from office.kit.tables.cells import tidy

_NUMBERED = re.compile(r"(?:số\s*:?\s*)?([0-9]{1,5})([a-zđ]?)\s*([/-].+)", re.IGNORECASE)


def tidy_notation(typed: str) -> str:
    """Return `05/BC-UBND` for `Số: 5 / BC – UBND`; anything else stays as it was typed."""
    line = tidy(typed).replace("–", "-").replace("Ð", "Đ")
    if found := _NUMBERED.fullmatch(line):
        return f"{int(found[1]):02}{found[2]}" + re.sub(r"\s*([/-])\s*", r"\1", found[3])
    return line
