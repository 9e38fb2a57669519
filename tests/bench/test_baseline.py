"""Several runs of a benchmark, beside those of an earlier commit."""

from pathlib import Path

from bench import baseline
from bench.__main__ import UNABLE, main


def test_a_ratio_is_taken_within_each_run():
    ours = [{"ms": ms, "lost": 0, "new": 1, "quick": True} for ms in (10, 30, 80)]
    earlier = [{"ms": ms, "lost": 0} for ms in (40, 30, 160)]
    figures = baseline.summarize(ours, earlier)
    assert (figures["ms"], figures["baseline"]["ms"], figures["range"]["ms"]) == (30, 40, [10, 80])
    assert figures["x_baseline"] == {"ms": 0.5}


def test_each_side_runs_in_its_own_tree_and_goes_first_in_turn(tmp_path, monkeypatch):
    calls = []
    monkeypatch.setattr(baseline, "check_out", lambda _: tmp_path)
    monkeypatch.setattr(baseline, "_measure", lambda *call: calls.append(call) or {"ms": 1})
    assert main(["--runs", "2", "cold", "--baseline=80af6fd7", "--quick"]) == 0
    assert [tree for _, tree, _ in calls] == [baseline.ROOT, tmp_path, tmp_path, baseline.ROOT]
    assert calls[1][0] == [f"{tmp_path}/.venv/bin/python", "-m", "bench", "cold", "--quick"]


def test_both_sides_use_our_crawler_and_are_compared_on_the_same_pages(tmp_path, monkeypatch):
    (tmp_path / "bench").mkdir()
    pages = {baseline.ROOT: {"/a": 5, "/new": 90}, tmp_path: {"/a": 10, "/gone": 1}}
    kept = set()

    def measure(_command, tree, kept_data):
        kept.add((tree, kept_data))
        return {"each_ms": pages[tree]}

    monkeypatch.setattr(baseline, "check_out", lambda _: tmp_path)
    monkeypatch.setattr(baseline, "_measure", measure)
    figures = baseline.repeat("tasks", [], 2, "80af6fd7")
    assert (figures["common_pages"], figures["x_baseline"]["common_median_ms"]) == (1, 0.5)
    assert (tmp_path / "bench/pages.py").read_text() == (
        baseline.ROOT / "bench/pages.py"
    ).read_text()
    assert len(kept) == len({folder for _, folder in kept}) == 2


def test_a_named_folder_keeps_the_data_of_each_side_for_a_later_series(tmp_path, monkeypatch):
    def measure(_command, _tree, kept_data):
        found = Path(kept_data).exists()
        Path(kept_data).mkdir(parents=True, exist_ok=True)
        return {"found": int(found)}

    monkeypatch.setenv("BENCH_KEPT_DATA", str(tmp_path / "kept"))
    monkeypatch.setattr(baseline, "check_out", lambda _: tmp_path)
    monkeypatch.setattr(baseline, "_measure", measure)
    series = [baseline.repeat("library_search", [], 1, "80af6fd7") for _ in range(2)]
    assert [(it["found"], it["baseline"]["found"]) for it in series] == [(0, 0), (1, 1)]
    assert (tmp_path / "bench/library_search.py").exists()
    assert "library_search" in (tmp_path / "bench/__main__.py").read_text()


def test_tables_are_summarized_entry_by_entry():
    runs = [
        {"ws": {"peer": {"ms": ms}}, "costs": {"10": [ms, 7]}, "names": ["a"], "tls": "TLSv1.3"}
        for ms in (80, 10, 30)
    ]
    runs[0]["costs"]["only once"] = [1, 1]
    figures = baseline.summarize(runs, runs)
    for side in (figures, figures["baseline"]):
        assert (side["ws"], side["costs"]) == ({"peer": {"ms": 30}}, {"10": [30, 7]})
        assert "names" not in side
    assert figures["tls"] == "TLSv1.3"


def test_an_earlier_hub_is_driven_by_our_load_client(tmp_path, monkeypatch):
    monkeypatch.setattr(baseline, "check_out", lambda _: tmp_path)
    monkeypatch.setattr(baseline, "_measure", lambda *_: {"ms": 1})
    baseline.repeat("fanout", [], 1, "0e26858e")
    assert all(list(tmp_path.glob(pattern)) for pattern in baseline.DRIVERS)
    assert not (tmp_path / "hub").exists()


def test_an_unknown_commit_is_named(capsys):
    assert main(["cold", "--baseline", "no-such-commit"]) == UNABLE
    assert "no-such-commit" in capsys.readouterr().err
