"""Expected hours, minutes, checking a vote, the search's terms and a missing page."""

import pytest
from msgspec.structs import replace

from hub.meeting.kinds import ItemStage, Stage
from office.public.publishing.sessions.shapes import Minutes


@pytest.mark.slow
def test_hours_are_expected_until_an_item_has_no_length(reader) -> None:
    first, planned = reader.session.sittings[0], {"stage": Stage.PLANNED}
    sitting = replace(first, starts="2026-12-08T07:30", opened_at=None, **planned)
    item = replace(reader.session.agenda[0], sitting=first.id, stage=next(iter(ItemStage)), vote="")
    agenda = [replace(item, id=f"i{at}", minutes=it) for at, it in enumerate((45, 0, 10))]
    reader.publish(sittings=(sitting,), agenda=tuple(agenda), **planned)
    reader.read("/sessions/1")
    assert reader.all("//span[@class='end']/text()") == ["dự kiến 07:30", "dự kiến 08:15"]


@pytest.mark.slow
def test_published_minutes_say_that_they_are_not_signed(reader) -> None:
    assert reader.status("/sessions/1/minutes") == 404
    reader.publish(minutes=Minutes(("Khai mạc <i>",), signed=False, screened=True))
    assert "Biên bản tạm, chưa ký" in reader.read("/sessions/1")
    assert "Khai mạc <i>" in reader.read("/sessions/1/minutes")


@pytest.mark.slow
def test_a_vote_says_how_to_check_it(reader) -> None:
    vote = reader.session.votes[0]
    assert vote.digest in reader.read(vote.path, "//*[@id='check']")


@pytest.mark.slow
@pytest.mark.both_databases
def test_the_search_is_narrowed_by_term(reader) -> None:
    reader.publish(term="XIX")
    for term, found in (("XIX", True), ("earlier", False)):
        assert "Khóa XIX" in reader.read(f"/search?q=nuoc&term={term}")
        assert bool(reader.all("//ol[@class='rs']/li")) == found


def test_a_missing_page_wears_the_look_of_its_part(reader) -> None:
    for path, look in (
        ("/sessions/9", "top"),
        ("/resolutions/a/b", "top"),
        ("/feedback/a/b/c", "hd"),
    ):
        assert reader.status(path) == 404
        assert reader.all("//header/@class") == [look]


def test_a_missing_page_says_that_it_may_have_been_withdrawn(reader) -> None:
    assert reader.status("/sessions/9") == 404
    assert reader.all("//main/div/p[contains(., 'đã được gỡ khỏi cổng')]")
