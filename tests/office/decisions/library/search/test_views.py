"""A question in each search box, and who may find what."""

import json
from datetime import date
from urllib.parse import urlencode

import pytest
from lxml import html
from sqlalchemy import select

from hub.auth.service import Door
from hub.meeting.people import Role
from office.decisions.library.acts import load_acts
from office.decisions.library.indexing import index_resolution
from office.decisions.library.review import confirm_relations
from office.decisions.library.tables import passage_terms, passages
from office.decisions.record.life.tables import link_passages, links
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.search.tables import search_terms
from office.sessions.documents.access import select_versions
from office.sessions.documents.compare.clauses import Place
from office.sessions.documents.tables import documents
from tests.hub.meeting.sentences import people
from tests.hub.past import HELD
from tests.office.casework.tasks.workshop import Workshop
from tests.office.decisions.library.search.samples import QUESTION, REPEAL, TEA, add_checked
from tests.office.decisions.record.resolutions import council
from tests.office.decisions.record.resolutions.conftest import papers as papers
from tests.office.decisions.record.resolutions.conftest import secretary as secretary
from tests.office.decisions.record.resolutions.conftest import voted as voted
from tests.office.secretariat import ONE
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
OFFICE_BOXES = "/office/search", "/office/documents/search"


def hits(visitor, path, typed, **filters):
    """Return each result's text by its link."""
    page = visitor.open(f"{path}?{urlencode({'q': typed} | filters)}").raise_for_status()
    rows = html.fromstring(page.text).xpath("//ul[@class='rows hits']/li")
    return {row.find("a").get("href"): row.text_content() for row in rows}


def on_tablet(visitor, typed):
    return visitor.browser.get("/shelf/search", params={"q": typed}).raise_for_status().json()


def test_every_box_quotes_the_article_with_its_status_and_opens_it(office, papers):
    key = add_checked(papers, TEA)
    repeal = add_checked(papers, REPEAL)
    version = papers.add(["Mở đầu", "Người trồng chè xin tiền mua giống theo 12/2020/NQ-HĐND"])
    clerk, delegate = office.opens().visitor("C1"), office.visitor("A5", Door.SEAT)
    assert "awaits confirmation" in on_tablet(delegate, QUESTION)["passages"][0]["status"]
    with papers.change() as tx:
        assert confirm_relations(tx, tx.connection.scalars(select(links.c.id)).all()) == 1

    for visitor, box in (*((clerk, box) for box in OFFICE_BOXES), (delegate, "/my/search")):
        (link, shown), *others = hits(visitor, box, QUESTION).items()
        for words in ("12/2020/NQ-HĐND", "Hương Giang", "Article 2: ", "diện tích < 2 ha"):
            assert words in shown, box
        assert any("page=2" in other for other, _ in others)
        assert "No results" not in visitor.text()
        assert "No close match" not in visitor.text()
        path, anchor = link.split("#")
        section = html.fromstring(visitor.open(path).text).get_element_by_id(anchor)
        assert "5 triệu đồng" in section.text_content()

        by_number = [found.partition("#")[0] for found in hits(visitor, box, "12/2020/NQ-HĐND")]
        assert (by_number[0], by_number.count(path)) == (path, 1)
        assert hits(visitor, box, "tiền mua giống cá tầm nuôi lồng bè ngoài khơi")
        assert "No close match" in visitor.text()
        assert not hits(visitor, box, "Bao giờ phóng tàu vũ trụ lên sao Hỏa?")
        assert "No results" in visitor.text()

    found = on_tablet(delegate, "xin hỏi " * 60 + "nguoi trong che duoc ho tro tien mua giong")
    first = found["passages"][0]
    assert (first["key"], first["rank"], first["close"]) == (key, 0, True)
    assert [(hit["version"], hit["page"]) for hit in found["hits"]] == [(version, 2)]
    act = delegate.browser.get(f"/shelf/acts/{key}?section={first['anchor']}&language=vi").json()
    assert [change["key"] for change in act["changes"]] == [repeal]
    [section] = act["sections"]
    assert section["status"].startswith("Điều 2: ")
    assert section["paragraphs"][1].startswith(first["paragraph"])
    assert not hits(clerk, "/office/documents/search", QUESTION, kind="annex")
    for unknown in ("n999", "n", "%00", "9" * 30):
        assert delegate.browser.get(f"/shelf/acts/{unknown}").status_code == 404


def test_a_delegates_badge_opens_its_grounds(office, papers):
    key, repeal = add_checked(papers, TEA), add_checked(papers, REPEAL)
    with papers.change() as tx:
        confirm_relations(tx, tx.connection.scalars(select(links.c.id)).all())
    delegate = office.opens().visitor("A5", Door.SEAT)
    found = html.fromstring(delegate.open(f"/my/search?{urlencode({'q': QUESTION})}").text)
    path = found.find_class("force")[0].get("href")
    assert path == f"/my/acts/{key}?grounds=0-2#grounds"
    grounds = html.fromstring(delegate.open(path).text).get_element_by_id("grounds")
    assert grounds.xpath(".//a/@href") == [f"/my/acts/{repeal}#s1"]

    provision = on_tablet(delegate, QUESTION)["passages"][0]["provision"]
    answer = delegate.browser.get(f"/shelf/acts/{key}?grounds={provision}").json()
    [quote] = answer["reasons"][-1]["quotes"]
    assert (quote["key"], quote["text"]) == (repeal, REPEAL.strip().splitlines()[-1])


def test_guests_find_no_act_and_delegates_no_paper_of_others(office, papers):
    key = add_checked(papers, TEA)
    papers.add([QUESTION], to=["A4"])
    office.opens()
    guest, observer = (
        office.visitor(next(one.id for one in people() if role in one.roles), Door.SEAT)
        for role in (Role.INVITEE, Role.OBSERVER)
    )
    assert on_tablet(guest, QUESTION) == {"hits": [], "passages": [], "capped": False}
    assert guest.browser.get(f"/shelf/acts/{key}").status_code == 404
    assert guest.browser.get(f"/shelf/acts/{key}?grounds=0").status_code == 404
    for path in (f"/shelf/acts/{key}", f"/my/acts/{key}", "/shelf/search", "/my/search"):
        assert observer.browser.get(path).status_code == 403
    assert not hits(office.visitor("T1"), "/office/search", QUESTION)
    for person, is_recipient in (("A4", True), ("A5", False)):
        found = hits(office.visitor(person, Door.SEAT), "/my/search", QUESTION)
        assert any(link.startswith("/tablet") for link in found) is is_recipient


@pytest.mark.both_databases
def test_an_outside_official_finds_no_act(backoffice):
    workshop = Workshop(backoffice)
    add_checked(workshop, TEA)
    assert hits(backoffice.clerk, "/office/search", QUESTION)
    assert not hits(workshop.official(), "/office/search", QUESTION)


def test_a_delegate_asks_after_the_last_session_has_closed(office, papers):
    key = add_checked(papers, TEA)
    delegate = office.opens(None, *HELD).visitor("A5", Door.SEAT)
    assert 'action="/my/search"' in delegate.open("/my").text
    assert next(iter(hits(delegate, "/my/search", QUESTION))).startswith(f"/my/acts/{key}#")
    assert on_tablet(delegate, QUESTION)["passages"][0]["key"] == key


def test_a_sessions_resolution_keeps_the_dates_of_its_parts(papers, secretary):
    council.settled(secretary)
    council.submit(secretary, "roads")
    later = "Điều 1 của Nghị quyết này có hiệu lực từ ngày 01/01/2090."
    with papers.change() as tx:
        query = select(texts.c.id, texts.c.locked).where(texts.c.locked.is_not(None))
        id, locked = tx.connection.execute(query).one()
        text = json.dumps(locked, ensure_ascii=False).replace(
            "đường Trầm Hương.", f"đường. {later}"
        )
        tx.connection.execute(texts.update().filter_by(id=id).values(locked=json.loads(text)))
    council.issue(papers, "roads")
    with papers.change() as tx:
        [act] = load_acts(tx.connection, [str(id)], date(2089, 1, 1)).values()
        assert act.force(Place("1"), 0).status == "not_yet"
        tx.update(resolutions, id, withheld=True)
        index_resolution(tx.connection, id)
        assert tx.connection.scalars(select(link_passages.c.text)).all() == [""]


def test_a_resolution_is_listed_once_for_its_recipients_until_it_is_secret(
    office, papers, secretary
):
    council.settled(secretary)
    council.submit(secretary, "roads")
    recipient, other = office.visitor("A4", Door.SEAT), office.visitor("A5", Door.SEAT)
    question = "Đặt tên đường Trầm Hương ở đâu?"
    assert not on_tablet(recipient, question)["passages"]
    paper = council.issue(papers, "roads")
    assert not on_tablet(other, question)["passages"]
    filed = select_versions(documents.c.kind == "resolution")
    wait_until(lambda: [one.state for one in council.found(papers, filed)] == ["issued"], PATIENCE)

    found = on_tablet(recipient, paper.notation)
    [key] = [passage["key"] for passage in found["passages"]]
    assert found["hits"] == []
    for box in OFFICE_BOXES:
        assert len(hits(secretary, box, paper.notation)) == 1
    _assert_hidden(other, question, key)

    for withheld in (True, False):  # as if a closed sitting had adopted it
        with papers.change() as tx:
            tx.update(resolutions, int(key), withheld=withheld)
        if withheld:
            _assert_hidden(recipient, question, key)
            _assert_hidden(secretary, question, key)
    assert on_tablet(recipient, question)["passages"]

    secretary.open(path := f"{ONE}/documents/items/roads/paper")
    assert secretary.send(path, act="mark").status_code == 303
    _assert_hidden(recipient, question, key)
    _assert_hidden(secretary, question, key)
    for table in (passages, passage_terms):
        assert not council.found(papers, select(table))
    assert "tram huong" not in str(council.found(papers, select(search_terms)))


def _assert_hidden(visitor, question, key):
    assert not on_tablet(visitor, question)["passages"]
    assert visitor.browser.get(f"/shelf/acts/{key}").status_code == 404


def test_a_question_that_is_too_long_says_so(office, papers):
    clerk, delegate = office.opens().visitor("C1"), office.visitor("A5", Door.SEAT)
    for length in (600, 601):
        typed, is_long = ("abcdef " * 90)[:length], length > 600
        for visitor, box in (*((clerk, box) for box in OFFICE_BOXES), (delegate, "/my/search")):
            hits(visitor, box, typed)
            assert ("question is too long" in visitor.text()) == is_long, box
        assert on_tablet(delegate, typed).get("too_long", False) == is_long
