"""Real acts, which are not shipped. The relations are model-labelled."""

import csv
import json
import lzma
from pathlib import Path

import pytest

from office.decisions.library.reading.acts import read_act
from office.decisions.library.reading.paragraphs import paragraphs_of

ROOT = Path(__file__).parents[5]
DATA = ROOT.parent / "shared" / "data"
pytestmark = pytest.mark.skipif(not (DATA / "resolutions").is_dir(), reason="needs the real acts")


def text_files(path):
    rows = csv.DictReader(path.read_text(encoding="utf-8").splitlines())
    return [row for row in rows if row["file"].endswith(".md")]


def read_resolutions():
    for row in text_files(DATA / "resolutions" / "index.csv"):
        text = (DATA / "resolutions" / row["file"]).read_text(encoding="utf-8")
        yield row, read_act(paragraphs_of(text), row["path"])


def test_resolutions():
    found = set()
    for row, act in read_resolutions():
        articles = [int(s.article) for s in act.sections if s.article and not s.annex]
        assert act.number == row["number"]
        others = [code for code in act.doubts if code != "force_unclear"]
        assert others == (["no_day"] if row["file"] == "2017-087.md" else [])
        assert articles == list(range(1, max(2, *articles) + 1)), row["file"]
        found |= {(row["file"], r.kind, r.citation.number) for r in act.relations}
    labels = text_files(ROOT / "bench" / "data" / "library_relations.csv")
    assert found == {tuple(row.values()) for row in labels}


def test_under_a_fifth_of_the_resolutions_are_in_doubt():
    acts = {row["file"].removesuffix(".md"): act for row, act in read_resolutions()}
    assert [name for name, act in acts.items() if act.unclear] == [
        *(f"2017-{number}n" for number in ("014", "020", "027", "061", "064", "069")),
        *("2025-hanoi-57", "2025-hanoi-59"),
    ]
    assert sum(bool(act.doubts) for act in acts.values()) < len(acts) / 5


@pytest.mark.slow
def test_laws():
    # The data set has left these inside the text of the article before them.
    unlisted = {"Luật Trồng trọt": ["64"], "Hiến pháp": ["115", "116"]}
    incomplete = ("Luật Trọng tài thương mại", "Luật Trồng trọt")  # no heading of Điều 68 and 45
    doubted = {"Luật Tố tụng hành chính": 4, "Luật Giáo dục": 1}  # they make exceptions
    # These change points of another law's annex.
    doubted |= {"Luật Bảo vệ môi trường": 3, "Luật Du lịch": 2, "Luật Điện ảnh": 1}
    for law in json.loads(lzma.decompress((DATA / "alqac" / "law.json.xz").read_bytes())):
        articles = (f"Điều {article['id']}. {article['text']}" for article in law["articles"])
        act = read_act(paragraphs_of("\n".join([law["id"], *articles])), "law.txt")
        numbers = [article["id"] for article in law["articles"]] + unlisted.get(law["id"], [])
        unclear = doubted.get(law["id"], 0)
        assert (act.title, len(act.unclear)) == (law["id"], unclear)
        skips = ["article_skips"] if act.title in incomplete else []
        assert act.doubts == (["force_unclear"] if unclear else skips)
        assert [s.article for s in act.sections if s.article] == sorted(numbers, key=int)
