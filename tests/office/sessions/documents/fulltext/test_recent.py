"""Reading the newest pages first changes no result, wherever the reading stops."""

from pathlib import Path

import pytest
from sqlalchemy import Engine

from hub.settings import Settings
from office.sessions.documents.fulltext import recent, search
from office.sessions.documents.fulltext.recent import RecentPages, recent_pages
from tests.office.sessions.documents.fulltext.helpers import found
from tests.office.sessions.documents.papers import Papers


@pytest.fixture
def shelf(office_db: Engine, tmp_path: Path) -> Papers:
    return Papers(office_db, Settings(data_dir=tmp_path))


@pytest.mark.parametrize(("read", "passed"), [(2, 99), (99, 4), (99, 99)])
@pytest.mark.both_databases
def test_matches_on_both_sides_of_the_window_keep_their_order(
    shelf: Papers, monkeypatch: pytest.MonkeyPatch, read: int, passed: int
) -> None:
    limits = {"MOST_READ": read, "MOST_PASSED": passed, "SAMPLE_STEP": 1, "COMMON_SHARE": 0}
    for name, value in limits.items():
        monkeypatch.setattr(recent, name, value)
    old = shelf.add(["Đê sông Trầm vỡ", "Đê sông cũ"], session=2)
    alike = shelf.add(["Để sống"])
    new = shelf.add(["Đê sông Trầm, sông Trầm mới", "Đê sông, sông Trầm", "Đêm"])
    shelf.add(["Đê sông Trầm"], to=["A2"])
    shelf.add(["Đê sông Trầm"], issued=False)
    assert found(shelf, "đê sông") == [(new, 1), (new, 2), (old, 1), (old, 2), (alike, 1)]
    assert found(shelf, '"đê sông trầm"') == [(new, 1), (old, 1)]
    assert found(shelf, "cũ") == [(old, 2)]
    assert found(shelf, "đê", sessions=(2,)) == [(old, 1), (old, 2)]
    assert found(shelf, "đê", sessions=(3,)) == []
    monkeypatch.setattr(search, "MOST_PAGES", 3)
    assert found(shelf, "đê") == [(new, 1), (new, 2), (old, 2)]


def test_only_postgres_reads_pages_and_only_for_common_terms(
    shelf: Papers, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(recent, "SAMPLE_STEP", 1)
    shelf.add(["Đê cũ", *["Đê"] * recent.SAMPLE])
    with shelf.office.connect() as connection:
        newest = recent_pages(connection, None)
    assert newest.often_have(["de"]) == (shelf.office.dialect.name == "postgresql")
    assert not newest.often_have(["de", "cu"])


def test_a_term_with_a_space_is_left_to_the_index() -> None:
    assert not RecentPages((1, 1), [" de cu "] * recent.SAMPLE).often_have(["de cu"])
