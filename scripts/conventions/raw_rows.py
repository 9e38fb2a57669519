"""The office and the portal pass typed records. The number of raw rows may fall, and never rise."""

import re
from collections.abc import Iterator
from pathlib import Path

LIMIT = 174  # lines; lower it when you have converted some
RAW_ROW = re.compile(r"\bRow\[\*?(?:Any|tuple\[Any)|\bRowMapping\b|\bAnyRow\b")


def problems(root: Path, sources: list[str]) -> Iterator[str]:
    paths = (it for it in sources if it.startswith(("office/", "portal/")) and it.endswith(".py"))
    lines = (line for path in paths for line in (root / path).read_text("utf-8").splitlines())
    count = sum(bool(RAW_ROW.search(line)) for line in lines)
    if count > LIMIT:
        yield f"{count} lines name a raw row, and {LIMIT} may; use office.kit.database.records"
