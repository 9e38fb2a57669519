"""The same searches on SQLite and on PostgreSQL, and the three ways to them."""

import json
import re
import unicodedata
from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import Engine, event

from db.engine import write
from hub.auth.service import Door
from hub.meeting.sitting.closed_business import ClosedBusiness
from hub.settings import Settings
from nghitruong.__main__ import main
from office.kit.search.index import index
from office.kit.search.rules import parse
from office.sessions.documents.access import Reader, readable
from office.sessions.documents.fulltext.rules import passage
from office.sessions.documents.fulltext.search import MOST_PAGES, Filters, find
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents, pages
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.fulltext.helpers import DELEGATE, found
from tests.office.sessions.documents.papers import Papers
from tests.support.servers import ON_POSTGRES


@pytest.fixture
def shelf(office_db: Engine, tmp_path: Path) -> Papers:
    return Papers(office_db, Settings(data_dir=tmp_path))


@pytest.mark.both_databases
def test_the_words_as_typed_come_first_and_diacritics_are_optional(shelf: Papers) -> None:
    exact = shelf.add(["Mức thu học phí năm 2026", "Khác", "Miễn HỌC PHÍ cho đại biểu"])
    apart, alike = shelf.add(["Chi phí đi học"]), shelf.add(["Hốc phì nhiêu"])
    assert found(shelf, "học phí") == [(exact, 1), (exact, 3), (alike, 1), (apart, 1)]
    assert found(shelf, unicodedata.normalize("NFD", "học phí"))[0] == (exact, 1)
    assert found(shelf, "dai bieu") == [(exact, 3)]
    assert found(shelf, '"phi di hoc" chi') == [(apart, 1)]
    assert found(shelf, '"thu hoc phi cho"') == []
    for odd in ("", "***", '" OR 1; --', "a\0b", "NEAR(phí)"):
        assert found(shelf, odd) == [], odd


@pytest.mark.both_databases
def test_a_number_as_on_paper_finds_its_document_before_those_that_cite_it(shelf: Papers) -> None:
    own = shelf.add(["Số: 1402/TTr-UBND"], number="1402/TTr-UBND")
    citing = shelf.add(["Trang đầu", "Xét Tờ trình số 1402/TTr-UBND"])
    shelf.add(["Số 1402 của UBND, TTr khác"])
    assert found(shelf, "1402/ttr-ubnd") == [(own, 1), (citing, 2)]
    with shelf.change() as tx:
        tx.update(documents, shelf.documents[own], title="Giá đất")
    assert (found(shelf, "gia dat"), len(found(shelf, "sau bao"))) == ([(own, 1)], 2)


def test_the_paragraph_with_the_words_together_is_shown() -> None:
    page = "Chi phí đi học\nMiễn HỌC PHÍ, lệ phí\nKhác 1.284"
    assert passage(parse("hoc phi"), page) == "Miễn HỌC PHÍ, lệ phí"
    assert passage(parse("1284"), page) == page


@pytest.mark.both_databases
def test_each_filter_narrows(shelf: Papers) -> None:
    facts = {"session": 2, "item": "44", "kind": Kind.ANNEX, "body": "Sở Tài chính"}
    wanted = shelf.add(["Bảng giá"], day=date(2026, 11, 12), **facts)
    other = shelf.add(["Bảng giá"], day=date(2026, 12, 1))
    for name in ("item", "kind", "body"):
        assert found(shelf, "bang gia", **{name: facts[name]}) == [(wanted, 1)]
    assert found(shelf, "bang gia", sessions=(2, 3)) == [(wanted, 1)]
    assert found(shelf, "bang gia", last_day=date(2026, 11, 12)) == [(wanted, 1)]
    assert found(shelf, "bang gia", first_day=date(2026, 11, 13)) == [(other, 1)]


@pytest.mark.both_databases
def test_nothing_is_found_that_may_not_be_read_or_is_replaced_or_gone(shelf: Papers) -> None:
    shelf.add(["Đê sông Trầm"], issued=False)
    shelf.add(["Đê sông Trầm"], to=["A2"])
    shelf.withdraw(shelf.add(["Đê sông Trầm"]))
    newest = shelf.revise(shelf.add(["Đê sông Trầm"], item="44"), ["Đê sông Trầm mới"])
    assert found(shelf, "song tram") == [(newest, 1)]
    closed = Reader(
        person="A5", roles=DELEGATE.roles, session=1, closed={1: ClosedBusiness(items={"44": 0})}
    )
    assert found(shelf, "song tram", closed) == []
    with write(shelf.office) as connection:
        for id in connection.scalars(pages.delete().returning(pages.c.id)).all():
            index(connection, pages, id)
    assert found(shelf, "song tram") == []


@pytest.mark.both_databases
def test_the_newest_readable_pages_fill_the_list_however_many_are_withheld(
    shelf: Papers, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("office.sessions.documents.fulltext.search.MOST_PAGES", 3)
    oldest = shelf.add(["Đê", "Đê", "Đê cũ"], kind=Kind.ANNEX)
    shelf.add(["Đê cũ"] * 4, to=["A2"])
    newest = shelf.add(["Đê"])
    shelf.add(["Đê cũ"] * 4, issued=False)
    assert found(shelf, "đê") == [(newest, 1), (oldest, 2), (oldest, 3)]
    assert found(shelf, "đê cũ") == [(oldest, 3)]
    assert found(shelf, "đê", kind=Kind.ANNEX) == [(oldest, 1), (oldest, 2), (oldest, 3)]


@pytest.mark.both_databases
def test_a_search_leaves_the_planner_as_it_was_for_the_next_transaction(shelf: Papers) -> None:
    if shelf.office.dialect.name == "sqlite":
        pytest.skip("only PostgreSQL's planner is told anything")
    with shelf.office.connect() as connection:
        before = connection.exec_driver_sql("SHOW ALL").all()
        find(connection, parse("de"), readable(DELEGATE), Filters())
        connection.commit()
        assert connection.exec_driver_sql("SHOW ALL").all() == before


@pytest.mark.slow
@pytest.mark.parametrize("office_url", [ON_POSTGRES], indirect=True)
def test_a_phrase_is_looked_for_only_in_pages_that_have_its_words(shelf: Papers) -> None:
    shelf.add(["Nội dung"] * 200)
    shelf.add(["Bảng giá đất"] * 300)
    statements = []
    with shelf.office.connect() as connection:
        connection.exec_driver_sql("ANALYZE")
        event.listen(connection, "after_cursor_execute", lambda *sent: statements.append(sent[2:4]))
        phrase = parse('"noi dung"')
        assert len(find(connection, phrase, readable(DELEGATE), Filters()).places) == MOST_PAGES
        [(search, values)] = [one for one in statements if "rendition_page_terms_1" in one[0]]
        plan = "\n".join(connection.exec_driver_sql(f"EXPLAIN ANALYZE {search}", values).scalars())
    assert " noi dung " in plan
    assert not re.search(r" noi dung .*\n\s*Rows Removed", plan), plan


@pytest.mark.slow
def test_a_search_says_when_there_may_be_more(papers: Papers) -> None:
    papers.add(["Đê"] * (MOST_PAGES + 1))
    with papers.office.connect() as connection:
        many = find(connection, parse("de"), readable(DELEGATE), Filters())
    assert (len(many.places), many.capped) == (MOST_PAGES, True)


@pytest.mark.slow
def test_tablet_office_and_shell_find_the_same_page(
    office: Secretariat, papers: Papers, capsys: pytest.CaptureFixture[str]
) -> None:
    version = papers.add(["Mở đầu", "Hộ <b>thuê</b> đất được hỗ trợ"], body="UBND tỉnh")
    papers.add(["Hộ thuê đất"], session=7)
    [hit] = (
        office.opens().visitor("A5", Door.SEAT).browser.get("/shelf/search?q=duoc").json()["hits"]
    )
    assert (hit["version"], hit["page"], hit["snippet"][1]) == (version, 2, ["được", True])
    clerk, link = office.visitor("C1"), f"/office/documents/versions/{version}?page=2&amp;q=thue"
    for scope, count in (("session", 1), ("term", 1), ("archive", 2)):
        clerk.open(f"/office/documents/search?q=thue&scope={scope}")
        assert (link in clerk.page, clerk.page.count("<mark>thuê</mark>")) == (True, count)
    assert "&lt;b&gt;" in clerk.page
    clerk.open("/office/documents/search?q=thue&from=31/02/2026")
    assert clerk.refusal()
    shell = ["search", "--data", str(office.hub.data)]
    assert main([*shell, "thue", "--json", "--session", "1"]) == 0
    [hit] = json.loads(capsys.readouterr().out)
    assert (list(hit), hit["page"]) == (["document", "page", "title", "snippet", "url"], 2)
    assert hit["url"].endswith(link.replace("&amp;", "&"))
    assert [main([*shell, *more]) for more in (["thue"], ["vang"], ["a", "--to", "x"])] == [0, 1, 2]


@pytest.mark.slow
def test_an_empty_search_offers_the_nearest_wider_one_that_finds_something(
    office: Secretariat, papers: Papers
) -> None:
    papers.add(["Hộ thuê đất"])
    papers.add(["Học phí"], session=7)
    clerk = office.opens().visitor("C1")
    offers = {"thue&kind=annex": 'q=thue"', "phi&kind=annex": 'q=phi&amp;scope=archive"'}
    for asked, offer in offers.items():
        clerk.open(f"/office/documents/search?q={asked}")
        assert f'href="/office/documents/search?{offer}' in clerk.page
    clerk.open("/office/documents/search?q=%22vang%22")
    assert "“vang”" in clerk.text()
    assert "in other sessions either" in clerk.text()
    assert "Scans that have not been read are not searched" in clerk.text()
