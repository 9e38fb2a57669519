"""`make check` counts the lines of the office and the portal that name a raw row."""

from scripts.conventions import raw_rows


def test_one_line_over_the_limit_is_reported(tmp_path, monkeypatch):
    monkeypatch.setattr(raw_rows, "LIMIT", 2)
    sources = {
        "office/a.py": "def f(task: Row[Any], sheet: SheetRow) -> RowMapping: ...\n",
        "portal/b.py": "rows: list[Row[*tuple[Any, ...]]]\nrow: Row[int, str]\n",
        "bench/c.py": "row: RowMapping\n",
        "office/d.py": "row: RowMapping\n",
    }
    for path, text in sources.items():
        (tmp_path / path).parent.mkdir(exist_ok=True)
        (tmp_path / path).write_text(text)
    assert list(raw_rows.problems(tmp_path, [*sources][:3])) == []
    (problem,) = raw_rows.problems(tmp_path, [*sources])
    assert problem.startswith("3 lines")
