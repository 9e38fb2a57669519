"""What was taken from the public, from readers or from a post's holder stays taken in a restore."""

import shutil
from contextlib import closing
from datetime import date

import pytest
from sqlalchemy import select

from hub.auth.restores import REVIEW_PATH
from hub.auth.service import Door
from office.administration.admin.backups.repeating import public as taking_off
from office.administration.profile.operations import switch_modules
from office.casework.feedback import store
from office.casework.feedback.tables import cases
from office.council.roster.tables import details, terms
from office.kit.changes import change
from office.kit.council.store import load_profile
from office.kit.database.engine import open_office
from office.kit.rights.tables import mandates, post, suspension
from office.public.news.public import NEWS, PAGES, Article, articles
from office.public.publishing import editions
from office.public.publishing.editions import EditionDraft
from office.public.publishing.kinds import kinds
from office.sessions.documents.content import Area
from office.sessions.documents.operations import address
from office.sessions.documents.redaction.bars import Bar
from office.sessions.documents.redaction.copies import set_bars
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.tables import documents, recipients, versions
from tests.hub.auth.hall import ADMIN, HA, SON, THE_HUB
from tests.office.administration.admin.backups.restored import office_url, restores
from tests.office.backoffice import BackOffice
from tests.office.public.publishing.council import portal_on
from tests.office.sessions.documents.papers import Papers
from tests.portal.conftest import public, street
from tests.portal.contact.conftest import house

__all__ = ["house", "office_url", "public", "restores", "street"]
DAY = date(2026, 11, 29)


def changing(house):
    return change(house.office, THE_HUB, house.later(1))


def publish(house, key: str, words: str, shows_at: int = 0) -> None:
    article = Article(
        kind=NEWS, slug=f"tin-{key}", title=f"Tin {key}", summary="", category="other",
        html=f"<p>{words}</p>", text=words,
    )  # fmt: skip
    with changing(house) as tx:
        draft = EditionDraft(title=article.title, day=DAY, content=article)
        editions.publish(tx, NEWS, key, draft, shows_at)


def news(house) -> set[str]:
    with house.office.connect() as connection:
        return {article.key for article in articles(connection, house.now * 2)}


def status(house, path: str) -> int:
    with portal_on(house.office, house.doors.settings, house.now) as citizen:
        return citizen.get(path).status_code


def test_every_kind_of_edition_is_compared():
    assert taking_off.READERS.keys() == {*kinds(), NEWS, PAGES}


@pytest.mark.slow
def test_what_left_the_portal_stays_off(house, street, restores):
    for key in "1234":
        publish(house, key, "Bà Lan bị bệnh")
    publish(house, "5", "Chưa đến giờ", house.now + 10**12)
    hidden, reworded, moved_on = (street.routed() for _ in range(3))
    with changing(house) as tx:
        for case in (hidden, reworded, moved_on):
            store.amend(tx, case, public=True, text="Nhà bà Lan")
    backup = restores.back_up(house)
    publish(house, "2", "Một cử tri")
    publish(house, "3", "Bà Lan bị bệnh")
    with changing(house) as tx:
        editions.withdraw(tx, NEWS, "1")
        editions.call_off(tx, NEWS, "5")
        store.amend(tx, hidden, public=False)
        store.amend(tx, reworded, text="Một nhà dân")
        store.amend(tx, moved_on, body="Sở Xây dựng", due=date(2027, 3, 1))

    told = restores.in_place_of(house, backup)
    gone = ["/news/1", "/news/5", f"/office/feedback/{hidden}"]
    assert [line.rpartition(" ")[2] for line in told["repeated"]] == gone
    in_part = ["/news/2", f"/office/feedback/{reworded}"]
    assert [line.rpartition(" ")[2] for line in told["not_repeated"]] == in_part
    new = restores.serve(house)
    assert new.rows(cases, "public") == [(False,), (False,), (True,)]
    assert news(new) == {"3", "4"}
    assert (status(new, "/news/tin-1"), status(new, "/news/tin-3")) == (404, 200)
    admin = new.signed_in(ADMIN, Door.DESK)
    admin.open(REVIEW_PATH)
    assert "Gỡ khỏi cổng thông tin: Tin 1" in admin.text()
    assert "open_portal" not in admin.page


@pytest.mark.slow
def test_a_module_that_was_switched_off_stays_off(house, restores):
    backup = restores.back_up(house)
    with changing(house) as tx:
        switch_modules(tx, off=["opinions"])
    [told] = restores.in_place_of(house, backup)["repeated"]
    assert told.endswith("opinions")
    assert load_profile(restores.serve(house).office).modules_off == {"opinions"}


@pytest.mark.slow
@pytest.mark.parametrize("opener", ["administrator", "clerk"])
def test_without_the_office_itself_the_portal_waits(house, restores, opener):
    publish(house, "1", "Bà Lan bị bệnh")
    backup = restores.back_up(house)
    restores.back_up(house)  # what came after it is unknown too
    restores.restore(backup)
    new = restores.serve(house)
    waiting = ("/", "/news/tin-1", "/search?q=lan", "/data", "/sitemap.xml", "/feedback/nearby")
    assert {status(new, path) for path in waiting} == {503}
    assert status(new, "/contact") == 200

    admin = new.signed_in(ADMIN, Door.DESK)
    admin.open(REVIEW_PATH)
    admin.fill_in(REVIEW_PATH, **({"open_portal": "on"} if opener == "administrator" else {}))
    if opener == "clerk":
        assert status(new, "/news/tin-1") == 503
        assert "Cổng thông tin đang tạm dừng" in new.clerk.open("/office").text
        new.clerk.open("/office/publishing")
        new.clerk.follow(new.clerk.fill_in("/office/publishing/open"))
    assert status(new, "/news/tin-1") == 200


@pytest.mark.slow
def test_papers_and_posts_are_taken_back_again(house, restores):
    papers = Papers(house.office, house.doors.settings)
    withdrawn, restricted, barred, _ = (papers.add([f"Trang {n}"]) for n in range(4))
    narrowed = papers.add(["Riêng"], to=[HA, SON])
    house.committee(SON)
    since = {"first_day": date(2026, 1, 1)}
    with changing(house) as tx:
        term = tx.insert(terms, name="XI", years="2026-2031", **since)
        ended, _, struck = (
            tx.insert(mandates, term=term, person=one, name=one, sex="", reason="", **since)
            for one in (HA, SON, "D9")
        )
        for mandate in (ended, struck):
            tx.insert(details, mandate=mandate, field="secretary", value="1", **since)
    backup = restores.back_up(house)
    papers.withdraw(withdrawn)
    papers.keep(barred, "never")
    with changing(house) as tx:
        address(tx, papers.documents[restricted], [HA])
        address(tx, papers.documents[narrowed], [SON, "D9"])
        set_bars(tx.connection, 3, [Bar(1, Area(0, 0, 100, 100))])
        tx.update(post, house.rows(post, "id")[-1][0], last_day=DAY)
        tx.update(mandates, ended, last_day=DAY, reason="Chuyển công tác")
        tx.insert(details, mandate=ended, field="secretary", value="", first_day=DAY)
        tx.delete(details, tx.connection.scalar(select(details.c.id).filter_by(mandate=struck)))
        tx.delete(mandates, struck)
        tx.insert(suspension, person=SON, first_day=DAY, paper="12/NQ", end_paper="")

    assert "not_repeated" not in restores.in_place_of(house, backup)
    new = restores.serve(house)
    for table in (versions, documents, post, mandates, suspension, details):
        assert new.rows(table, *table.c.keys()[1:]) == house.rows(table, *table.c.keys()[1:])
    assert sorted(new.rows(recipients, "document", "person")) == [(2, HA), (5, SON)]
    with new.office.connect() as connection:
        [copy] = connection.execute(select(*public_copies.c["rendition", "bars", "file"]))
    assert copy == (3, [[1, [0, 0, 100, 100]]], None)


@pytest.mark.slow
def test_another_history_ends_only_the_posts_that_both_share(house, restores):
    house.committee(SON)
    [(shared, unit)] = house.rows(post, "id", "unit")[-1:]
    held = {"unit": unit, "rank": "member", "title": "", "first_day": date(2026, 1, 1)}
    publish(house, "1", "Bản đầu")
    early = restores.back_up(house)
    publish(house, "1", "Bản sau")
    with changing(house) as tx:
        own = tx.insert(post, person=HA, **held)
    house.clerk.open("/office")  # the record goes on too
    late = shutil.copytree(restores.disk, restores.disk.with_name("early"))
    shutil.rmtree(restores.disk)
    restores.disk.mkdir()
    backup = restores.back_up(house)
    restores.restore(str(late / early.removeprefix(f"{restores.disk}/")))
    with closing(BackOffice(restores.data, open_office(restores.data))) as between:
        between.now = house.later(60)
        with changing(between) as tx:
            tx.update(post, shared, last_day=DAY)
            assert tx.insert(post, person=HA, **held, last_day=DAY) == own

    told = restores.restore(backup, "--replace")
    assert (told["repeated"], told["not_repeated"]) == (
        [f"Post, mandate or standing in ended: {SON}"],
        [f"Post, mandate or standing in ended: {HA}"],
    )
    new = restores.serve(house)
    assert new.rows(post, "last_day")[-2:] == [(DAY,), (None,)]
    assert (news(new), status(new, "/news")) == ({"1"}, 503)


@pytest.mark.slow
def test_an_ending_that_was_undone_is_not_repeated(house, restores):
    house.committee(SON)
    [(id,)] = house.rows(post, "id")[-1:]
    backup = restores.back_up(house)
    for last_day in (DAY, None):
        restores.back_up(house)
        with changing(house) as tx:
            tx.update(post, id, last_day=last_day)
    assert "repeated" not in restores.in_place_of(house, backup)
