"""A request without a time limit of its own is found."""

from pathlib import Path

import pytest

from scripts.conventions import patience


@pytest.mark.parametrize(
    ("call", "found"),
    [("httpx.get(url)", 1), ("AsyncClient()", 1), ("httpx.get(url, timeout=60)", 0)],
)
def test_a_hasty_request_is_found(tmp_path: Path, call: str, found: int) -> None:
    (tmp_path / "ask.py").write_text(f"import httpx\n{call}", encoding="utf-8")
    assert len(list(patience.problems(tmp_path, ["ask.py"]))) == found
