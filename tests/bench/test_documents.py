"""The bench of the documents, in small: pages are really made, fetched and found."""

import pytest

from bench import documents, documents_made, documents_search, office, rounds

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(120), pytest.mark.usefixtures("bundled")]


@pytest.mark.long
def test_every_figure_that_has_a_bar_is_measured(tmp_path, monkeypatch):
    for name, value in {"READERS": 20, "PAGES": 60, "ARCHIVE": 30, "ROUNDS": 5, "WARM": 0}.items():
        monkeypatch.setattr(documents, name, value)
    few = documents_made.sentences()[:300]  # so that each of them is in so small an archive
    for module in (documents_made, documents_search):
        monkeypatch.setattr(module, "sentences", lambda: few)
    monkeypatch.setattr(office, "SCREENS", 90)
    monkeypatch.setattr(documents_search, "ROUNDS", 2)
    monkeypatch.setattr(rounds, "FLOOR_MOST", 1e9)
    monkeypatch.setattr(rounds, "BUSY_MOST", 1e9)
    figures = documents.measure(tmp_path, quick=True)
    assert all(figures[name] > 0 for name in documents.BARS)
    assert figures["readers"] >= 2
    assert figures["scan_first_page_s"] < figures["scan_all_pages_s"]
