"""The bench of imports reaches the preview with both files; its times are not judged here."""

import math
from pathlib import Path

import pytest

from bench import importing

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(180)]


@pytest.mark.long
def test_it_tells_the_wait_of_a_socket(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(importing, "CALM_MS", math.inf)
    figures = importing.measure(tmp_path, quick=True, rounds=1)
    for file in (figures["six"], figures["bordered"]):
        assert isinstance(file, dict)
        assert 0 < file["wait_ms"] <= file["upload_ms"]
