"""Every HTTP client names its time limit: a busy machine exceeds the default of five seconds."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

CALLS = re.compile(r"AsyncClient|httpx2?\.(AsyncClient|Client|get|head|post|put|request|stream)")


def problems(root: Path, sources: list[str]) -> Iterator[str]:
    for path in sources:
        if path.endswith(".py") and "httpx" in (code := (root / path).read_text(encoding="utf-8")):
            calls = (it for it in ast.walk(ast.parse(code)) if isinstance(it, ast.Call))
            for call in filter(_is_hasty, calls):
                yield f"{path}:{call.lineno}: give this request a timeout; in a test, PATIENCE"


def _is_hasty(call: ast.Call) -> bool:
    named = (it.arg for it in call.keywords)
    return bool(CALLS.fullmatch(ast.unparse(call.func))) and "timeout" not in named
