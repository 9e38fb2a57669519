"""The demonstration's words follow the calendar."""

import re
from datetime import date, datetime

import pytest

from nghitruong.demo import texts
from nghitruong.demo.story import demonstration_plan
from tests.support.browsing import ROOT


@pytest.mark.parametrize(
    ("day", "kind", "term", "due"),
    [
        ("2026-12-31", "cuối năm 2026", "XIX, nhiệm kỳ 2026 - 2031", 2027),
        ("2027-01-01", "đầu năm 2027", "XIX, nhiệm kỳ 2026 - 2031", 2028),
        ("2027-07-15", "giữa năm 2027", "XIX, nhiệm kỳ 2026 - 2031", 2028),
        ("2032-02-29", "đầu năm 2032", "XX, nhiệm kỳ 2031 - 2036", 2033),
    ],
)
def test_the_session_is_of_today_and_its_deadline_ahead(monkeypatch, day, kind, term, due):
    now = int(datetime.fromisoformat(f"{day}T00:05+07:00").timestamp()) * 1_000_000
    monkeypatch.setattr(texts, "machine_time", lambda: now)
    session = demonstration_plan().session
    assert session.kind == f"thường lệ {kind}"
    assert session.name.endswith(f"khóa {term}")
    assert f"trước ngày 30 tháng 6 năm {due}." in texts.read_text("office/resolutions.toml")


def test_earlier_resolutions_keep_their_numbers():
    written = "quyết toán năm 2025, năm học 2026 - 2027, theo 14/2025/NQ-HĐND"
    assert texts.shift_years(written, date(2030, 5, 1)) == (
        "quyết toán năm 2029, năm học 2030 - 2031, theo 14/2025/NQ-HĐND"
    )


def test_every_file_that_names_this_year_or_the_next_is_shifted():
    folder = ROOT / "nghitruong/demo"
    sources = {
        str(file.relative_to(folder)): file.read_text()
        for file in folder.rglob("*")
        if file.suffix in (".py", ".json", ".toml", ".csv", ".html") and file.name != "texts.py"
    }
    dated = {name for name, text in sources.items() if re.search(r"\b202[67]\b", text)}
    assert dated == set(re.findall(r'(?<!\.)read_text\("(.+?)"\)', "".join(sources.values())))
