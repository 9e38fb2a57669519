"""The article that is drafted from a sitting's public record."""

import pytest

from db.engine import write
from hub.auth.service import DAY
from hub.meeting.base import SECOND
from office.kit.changes import change
from office.kit.jobs import enqueue
from office.public.news.jobs import FOLLOW_SITTINGS
from office.public.news.public import articles
from office.public.news.sittings import prepare_drafts
from office.public.news.tables import drafts
from office.public.publishing.tables import annulled_votes
from tests.hub.auth.hall import THE_HUB
from tests.office.decisions.record.archive.issued import mark_paper_item
from tests.office.decisions.record.archive.sessions import RESOLUTION
from tests.office.public.news.editing import edit, press, value
from tests.office.public.publishing.published import published, sat

pytestmark = pytest.mark.slow


def follow_sittings(house):
    with write(house.office) as connection:
        enqueue(connection, FOLLOW_SITTINGS)
    house.work()


@pytest.fixture
def house(backoffice):
    """A day after the sitting."""
    backoffice.now = sat()[0].now + DAY
    return backoffice


def prepare(house, now):
    with write(house.office) as connection:
        prepare_drafts(connection, now)
    return house.rows(drafts, "state")


def test_a_sitting_gets_one_draft_while_it_is_public_and_recent(house):
    published(house, shows_at=house.now + SECOND)
    assert prepare(house, house.now) == []
    assert prepare(house, house.now + 20 * DAY) == []
    assert prepare(house, house.now + SECOND) == [("prepared",)]
    ((title, summary, body),) = house.rows(drafts, "title", "summary", "body")
    assert f"“{RESOLUTION}”: Thông qua nghị quyết (60/85 tán thành)." in body
    assert "zz" not in title + summary + body
    assert "Hoàn thiện 1 tin" in house.clerk.open("/office").text
    press(house.clerk, "/office/news/1", "delete")
    assert prepare(house, house.now + SECOND) == [("deleted",)]


@pytest.mark.parametrize("reworded", [True, False])
def test_a_draft_tells_of_an_annulment_before_it_or_after_an_editors_work(house, reworded):
    session = published(house)
    if reworded:
        prepare(house, house.now)
    with write(house.office) as connection:
        connection.execute(drafts.update().values(body="<p>Viết lại.</p>"))
        connection.execute(annulled_votes.insert().values(session=1, vote=session.votes[-1].id))
    follow_sittings(house)
    follow_sittings(house)
    ((body,),) = house.rows(drafts, "body")
    assert body.count(f"“{RESOLUTION}”: Nghị quyết: Kết quả đã bị hủy") == 1
    assert ("Viết lại." in body) == reworded


def test_an_annulled_vote_asks_for_a_correction_and_a_secret_erases_the_article(house):
    session, clerk = published(house), house.clerk
    prepare(house, house.now)
    clerk.open(path := "/office/news/1")
    assert press(clerk, path, "approve", confirmed=value(clerk, "confirmed")).status_code == 303
    with write(house.office) as connection:
        connection.execute(annulled_votes.insert().values(session=1, vote=session.votes[-1].id))
    follow_sittings(house)
    assert "Đính chính 1 bài" in clerk.open("/office").text
    ((body,),) = house.rows(drafts, "body")
    assert f"“{RESOLUTION}”: Nghị quyết: Kết quả đã bị hủy" in body
    assert "Thông qua nghị quyết" not in body
    edit(clerk, path, body="<p>Đã sửa, chưa duyệt.</p>")
    assert "Đính chính 1 bài" in clerk.open("/office").text

    with change(house.office, THE_HUB, house.now) as tx:
        assert len(articles(tx.connection, house.now)) == 1
        mark_paper_item(tx, 1, sat()[0].meeting, "nq")
    with house.office.connect() as connection:
        assert articles(connection, house.now) == []
    assert house.rows(drafts, "title", "summary", "body") == [("", "", "")]
