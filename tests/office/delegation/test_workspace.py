"""The council and the delegation share modules, and neither sees the other's rows."""

import io
import re
from datetime import timedelta
from itertools import product
from types import SimpleNamespace

import docx
import pytest
from lxml import html
from sqlalchemy import func, select

from hub.auth.audit import ActingUser
from hub.auth.posts import PostRole
from hub.auth.service import Door
from hub.clock import localtime
from hub.web.rendering import may_see
from hub.web.users import User
from office.centre.rules import Work
from office.centre.work_kinds import shape_of
from office.deadlines.calculator import Deadlines
from office.delegation.routing import ROWS
from office.kit.changes import change
from office.kit.council.workspace import (
    DELEGATION_WORK,
    call_in_workspace,
)
from office.kit.derived_columns import empty_text_values
from office.kit.registry import shared_routes
from office.kit.rights.tables import post
from office.letters.tables import letters, steps
from office.outgoing import operations
from office.outgoing.tables import outgoing, signers
from office.petitions import store
from office.petitions.tables import petitions
from office.publishing.petitions.drafts import SENT
from office.tasks.giving.tables import drafts
from tests.hub.auth.hall import CLERK
from tests.hub.web.guests import HA, SON
from tests.office.letters import counter
from tests.office.registers.desk import do
from tests.office.tasks.workshop import Workshop

THEIRS = {
    "/office/petitions": "danh mục thuốc",
    "/office/voter-meetings": "Sau kỳ họp Quốc hội",
    "/office/letters": "thanh niên xung phong",
    "/office/supervision": "nhà ở xã hội",
}


def words_of(response) -> str:
    document = docx.Document(io.BytesIO(response.content))
    return " ".join(document.element.body.xpath(".//w:t/text()"))


def issue(house, paper: int) -> None:
    do(house.clerk, paper, "number")
    (scan,) = house.rows(outgoing, "pdf")[paper - 1]
    with change(house.office, ActingUser("VP01", ""), house.now) as tx:
        operations.issue_scan(tx, paper, scan)


def test_every_shared_page_of_a_row_finds_the_rows_workspace() -> None:
    assert {path.partition("/{id}")[0] for path in shared_routes() if "/{id}" in path} == set(ROWS)


@pytest.mark.both_databases
def test_a_list_shows_one_body_and_remembers_which(house) -> None:
    for query, theirs in (("", False), ("?workspace=delegation", True), ("", True)):
        page = house.clerk.open(f"/office/petitions{query}").text
        assert ("danh mục thuốc" in page, "Khe Sến" in page) == (theirs, not theirs)


def link(visitor, xpath: str) -> str:
    return html.fromstring(visitor.page).xpath(f"{xpath}/@href")[0]


def shows_delegation(visitor, path: str) -> bool:
    page = visitor.open(path).text
    assert ("danh mục thuốc" in page) != ("Khe Sến" in page)
    return "danh mục thuốc" in page


def test_only_the_switch_changes_where_the_menu_leads(house) -> None:
    clerk, path = house.clerk, "/office/petitions"
    menu = "//nav[@id='areas']/a[normalize-space()='Kiến nghị cử tri']"
    switch = "//nav[@id='areas']/details[@class='workspaces']/a"
    for chosen, other in ((False, "delegation"), (True, "council")):
        assert shows_delegation(clerk, f"{path}?workspace={other}") != chosen
        assert shows_delegation(clerk, link(clerk, menu)) == chosen
        clerk.open(f"{path}/{3 if chosen else 1}")
        assert shows_delegation(clerk, path) != chosen, "a page's own links stay with it"
        clerk.open("/office")
        assert shows_delegation(clerk, path) == chosen
        assert shows_delegation(clerk, link(clerk, switch)) != chosen
        assert shows_delegation(clerk, link(clerk, menu)) != chosen


def test_a_list_adds_to_its_own_body_after_another_tab_showed_the_other(house) -> None:
    clerk = house.clerk
    clerk.open("/office/petitions?workspace=council")
    add = link(clerk, "//main//a[normalize-space()='Thêm kiến nghị']")
    clerk.open("/office/petitions?workspace=delegation")
    assert 'name="workspace" value="council"' in clerk.open(add).text


@pytest.mark.parametrize(("own", "other"), [("delegation", "council"), ("council", "delegation")])
def test_the_counter_stays_with_its_petition_after_another_tab_showed_the_other(house, own, other):
    clerk, path = house.clerk, "/office/petitions/new"
    clerk.open(f"{path}?workspace={own}")
    taken = clerk.fill_in(path, text="Sửa cầu Khe Sến.", place="Công ty may", round="Sau kỳ họp")
    clerk.open(f"/office/petitions?workspace={other}")
    assert f'name="workspace" value="{own}"' in clerk.open(taken.headers["location"]).text


@pytest.mark.slow
def test_without_a_delegation_nothing_names_it(backoffice) -> None:
    assert "workspace" not in backoffice.clerk.open("/office/petitions").text
    assert "/office/delegation" not in backoffice.clerk.page
    for path in ("/office/delegation", "/office/bills", "/office/letters?workspace=delegation"):
        assert backoffice.clerk.open(path).status_code == 404


@pytest.mark.slow
@pytest.mark.both_databases
def test_each_body_reads_only_its_own(house) -> None:
    member = house.signed_in("QH02", Door.DESK)
    (councillor,) = house.committee(HA)
    for path, words in THEIRS.items():
        assert words in member.open(f"{path}/1").text
        assert f"{path}/1" in member.open(f"/office/search?q={words}").text
        assert f"{path}/1" not in councillor.open(f"/office/search?q={words}").text
        assert words not in councillor.open(f"{path}/1").text
        assert words not in house.clerk.open(f"{path}?workspace=council").text
        assert member.open(f"{path}?workspace=council").status_code == 404
    assert "/office/petitions/3" not in member.open("/office/search?q=cống").text
    assert "Ưu Lộc" in house.clerk.open("/office/calendar").text
    assert "Ưu Lộc" not in councillor.open("/office/calendar").text
    assert member.open("/office/petitions/3").status_code == 404
    assert member.open("/office/tasks/new?subject=petition:3").status_code == 404
    assert house.clerk.open("/office/petitions/3/compare/1").status_code == 404
    for path in ("/office/ledger", "/office/guests", "/office/reception", "/office/centre"):
        assert member.open(path).status_code == 403


@pytest.mark.slow
@pytest.mark.timeout(180)
def test_every_shared_page_opens_without_the_councils_rows(house) -> None:
    paths = {path.replace("{id}", "1") for path in shared_routes()} | {"/office"}
    for visitor in (house.clerk, house.signed_in("QH01", Door.DESK)):
        for path in sorted(path for path in paths if "{" not in path):
            response = visitor.open(f"{path}?workspace=delegation")
            assert response.status_code < 500, path
            assert "Khe Sến" not in response.text, path


@pytest.mark.slow
def test_a_petition_goes_straight_to_the_ministry_and_is_never_the_councils(house) -> None:
    clerk = house.clerk
    clerk.open(path := "/office/petitions/sending/new/transfer/1")
    clerk.fill_in(path)
    words = words_of(
        clerk.browser.get("/office/papers/petitions/1/file?as=docx", follow_redirects=True)
    )
    assert words.startswith("ĐOÀN ĐẠI BIỂU QUỐC HỘI TỈNH NGHỆ AN")
    assert "Kính gửi: Bộ Y tế" in words
    assert "60 ngày" in words
    assert not any(word in words for word in ("HĐND", "Hội đồng", "Thường trực", "Khe Sến"))
    assert house.rows(signers, "person") == [("QH01",)]
    assert house.signed_in("QH01", Door.DESK).open("/office/signing/1/pdf").status_code == 200
    issue(house, 1)
    assert house.rows(outgoing, "notation") == [("01/PC-ĐĐBQH",)]
    today = localtime(house.now).date()
    with house.office.connect() as connection:
        assert house.rows(petitions, "due")[0] == (
            Deadlines(connection).due("petition_central", today).day,
        )
        assert connection.scalar(select(func.count()).where(SENT)) == 0
        for work, counts in ((Work.PETITIONS, (1, 2)), (Work.LETTERS, (0, 1))):
            query = select(func.count()).where(shape_of(work, today).counted)
            assert (
                connection.scalar(query),
                call_in_workspace(DELEGATION_WORK, connection.scalar, query),
            ) == counts
    report = "/office/petitions/report/file?kind=docx&round=*&workspace="
    assert "Hội đồng nhân dân đã tiếp nhận 1 " in words_of(clerk.open(f"{report}council"))
    assert "Quốc hội đã tiếp nhận 2 " in words_of(clerk.open(f"{report}delegation"))


@pytest.mark.slow
def test_the_drafts_of_its_letter_and_report_stay_the_delegations(house) -> None:
    clerk, head = house.clerk, house.signed_in("QH01", Door.DESK)
    clerk.open(new := "/office/petitions/sending/new/transfer/1")
    letter = clerk.follow(clerk.fill_in(new, edit="1"))
    old_address = "/office/petitions/report/submit?round=*&workspace=delegation"
    report = clerk.follow(clerk.open(old_address)).partition("?")[0]
    for id, page in enumerate((letter, report), 1):
        clerk.open("/office/petitions?workspace=council")
        clerk.open(page)
        clerk.follow(clerk.fill_in(f"{page}/submit"))
        words = words_of(clerk.open(f"{page}/file?as=docx"))
        assert words.startswith("ĐOÀN ĐẠI BIỂU QUỐC HỘI TỈNH NGHỆ AN")
        assert not any(word in words for word in ("HĐND", "Hội đồng nhân dân", "Khe Sến"))
        assert head.follow(head.open(f"/office/signing/{id}")) == page
        issue(house, id)
    assert house.rows(outgoing, "notation") == [("01/PC-ĐĐBQH",), ("01/BC-ĐĐBQH",)]
    assert house.rows(signers, "person") == [("QH01",)] * 2


@pytest.mark.slow
def test_a_form_saves_for_the_body_that_it_was_opened_for(house) -> None:
    clerk = house.clerk
    form = clerk.open("/office/letters/new?workspace=delegation").text
    clerk.open("/office/letters?workspace=council")
    clerk.page = form
    clerk.fill_in("/office/letters/new", kind="complaint", name="Lê Văn Tám", summary="Lương hưu")
    assert house.rows(letters, "workspace") == [("delegation",)] * 2


@pytest.mark.slow
def test_a_letters_paper_has_the_readers_and_the_letterhead_of_its_letter(house) -> None:
    clerk, member = house.clerk, house.signed_in("QH02", Door.DESK)
    chair, councillor = house.committee(HA, SON)
    clerk.open(f"{counter.PATH}?workspace=council")
    counter.receive(clerk)
    for letter in (1, 2):
        counter.did(clerk, letter, "transfer", body="Sở Y tế", signer="Lê Văn An")
    theirs, ours = (f"/office/papers/letter-step/{id}" for (id,) in house.rows(steps, "id")[-2:])
    paths = (theirs, f"{theirs}/text", ours, f"{ours}/file")
    assert [member.open(path).status_code for path in paths] == [200, 404, 404, 404]
    assert chair.open(f"{counter.PATH}/2").is_success
    assert [chair.open(path).status_code for path in paths] == [404, 404, 200, 303]
    assert chair.open(f"{ours}/text").status_code == 404
    assert [councillor.open(path).status_code for path in paths] == [404] * 4
    assert "Viết nội dung" in clerk.open(theirs).text
    paper = words_of(clerk.browser.get(clerk.open(f"{theirs}/file?as=docx").headers["location"]))
    assert "ĐOÀN ĐẠI BIỂU QUỐC HỘI" in paper
    assert "Nghệ An, ngày" in paper


@pytest.mark.slow
def test_an_import_adds_to_the_delegations_petitions(house) -> None:
    clerk = house.clerk
    clerk.open("/office/petitions/import?workspace=delegation")
    content = "Nội dung kiến nghị,Địa bàn,Ngày tiếp nhận\nTăng lương hưu,xã Ưu Lộc,05/01/2025\n"
    draft = clerk.follow(clerk.hand_in("/office/petitions/import", "a.csv", content.encode()))
    assert "switch=1" not in clerk.open(draft).text  # the other body has no such file
    clerk.fill_in(draft)
    house.work()
    assert house.rows(petitions, "text", "workspace")[-1] == ("Tăng lương hưu", "delegation")


@pytest.mark.slow
def test_a_supervision_has_the_delegations_number_and_tasks(house) -> None:
    head = house.signed_in("QH01", Door.DESK)
    for page, fields in (("edit", {"bodies": "Sở Xây dựng"}), ("delegation", {"head": "QH01"})):
        head.open(path := f"/office/supervision/1/{page}")
        assert head.fill_in(path, **fields).status_code == 303
    head.open(path := "/office/papers/supervision/1:notice")
    head.fill_in(f"{path}/submit", signer="QH01")
    issue(house, 1)
    assert house.rows(outgoing, "notation") == [("01/TB-ĐĐBQH",)]
    assert head.open("/office/tasks/1").status_code == 200
    assert "nhà ở xã hội" in head.open("/office/tasks").text
    assert "nhà ở xã hội" not in house.clerk.open("/office/tasks?workspace=council").text


@pytest.mark.slow
def test_a_deputy_answers_a_question_about_the_delegations_petition(house) -> None:
    with change(house.office, ActingUser("VP01", ""), house.now) as tx:
        meeting = tx.connection.scalar(select(petitions.c.meeting).filter_by(id=1))
        row = {"text": "Chưa rõ", "received": localtime(tx.now).date(), "source": "meeting"}
        id = call_in_workspace(DELEGATION_WORK, lambda: store.add(tx, **row, meeting=meeting))
    house.clerk.open(path := f"/office/petitions/{id}/ask-back")
    assert house.clerk.fill_in(path, question="Thôn nào?").status_code == 303
    member = house.signed_in("QH02", Door.DESK)
    member.open(path := f"/office/petitions/{id}/reply")
    assert member.fill_in(path, reply="Thôn 5").status_code == 303


@pytest.mark.slow
def test_a_deputys_post_offers_nothing_on_the_councils_task(house) -> None:
    shop = Workshop(house)
    shop.found("Tổ đại biểu số 1", "QH02", kind="group")
    path = f"/office/tasks/{shop.give(days=1)}"
    house.later(5 * 24 * 3600)
    for person, offered in ((CLERK, True), ("QH02", False)):
        visitor = house.signed_in(person, Door.DESK)
        for shown in ("/office/tasks/escalation", path):
            page = visitor.open(shown)
            assert path in page.text
            assert (page.status_code, f"{path}/escalate/steps/" in page.text) == (200, offered)


@pytest.mark.slow
def test_a_deputys_post_offers_to_add_tasks_only_for_the_delegation(house) -> None:
    shop = Workshop(house)
    shop.found("Tổ đại biểu số 1", "QH02", kind="group")
    shop.give()
    adding = "//main//a/@href[contains(., '/tasks/new') or contains(., '/tasks/import')]"
    for person, workspaces in ((CLERK, {"council", "delegation"}), ("QH02", {"delegation"})):
        visitor, links = house.signed_in(person, Door.DESK), set()
        for path, workspace in product(("", "/board"), ("council", "delegation")):
            page = visitor.open(f"/office/tasks{path}?workspace={workspace}")
            assert page.status_code == 200
            links.update(html.fromstring(page.text).xpath(adding))
        assert {link.partition("?workspace=")[2] for link in links} == workspaces
        assert {visitor.open(link).status_code for link in links} == {200}


@pytest.mark.parametrize(("workspace", "offered"), [("delegation", True), ("council", False)])
def test_a_deputys_post_counts_for_a_link_that_names_the_delegation(house, workspace, offered):
    posts = (SimpleNamespace(role=PostRole.DELEGATION_MEMBER),)
    browser = dict.fromkeys(("device", "address", "agent", "language", "theme"), "")
    deputy = User(path="/office", posts=lambda: posts, **browser)
    assert may_see(house.site, deputy, f"/office/tasks/new?workspace={workspace}") is offered


@pytest.mark.slow
def test_members_are_entered_with_or_without_an_account(house) -> None:
    path = "/office/delegation/members/new"
    for fields, status in (
        ({}, 400),
        ({"person": "QH01"}, 400),
        ({"person": HA}, 303),
        ({"name": "Vi Văn Sơn"}, 303),
    ):
        house.clerk.open(path)
        assert house.clerk.fill_in(path, **fields).status_code == status
    assert house.rows(post, "person")[2:] == [(HA,), ("QH03",)]
    assert "Vi Văn Sơn" in house.clerk.open("/office/delegation").text
    house.clerk.open(path := "/office/delegation/members/2")
    house.clerk.fill_in(path, last_day=f"{localtime(house.now) - timedelta(days=1):%d/%m/%Y}")
    assert house.signed_in("QH02", Door.DESK).open("/office/petitions").status_code == 403


@pytest.mark.slow
def test_each_issuer_has_its_own_series(house) -> None:
    house.committee()
    clerk = house.clerk
    clerk.open("/office/outgoing/codes")
    assert clerk.fill_in("/office/outgoing/codes", **{"committee:2": "VP"}).status_code == 400
    clerk.fill_in("/office/outgoing/codes", **{"committee:2": "BPC"})
    for body in ("council", "committee:2", "delegation"):
        clerk.open(new := "/office/outgoing/new")
        path = clerk.follow(
            clerk.fill_in(new, type="report", body=body, title="Tháng", signer="An")
        )
        clerk.fill_in(f"{path}/do/number")
    assert house.rows(outgoing, "notation") == [("01/BC-HĐND",), ("01/BC-BPC",), ("01/BC-ĐĐBQH",)]
    page = clerk.open("/office/outgoing?series=delegation").text
    assert ("01/BC-ĐĐBQH" in page, "01/BC-BPC" in page) == (True, False)


@pytest.mark.slow
def test_a_task_that_is_held_back_waits_once_and_for_its_own_body(house) -> None:
    with change(house.office, ActingUser(CLERK, ""), house.now) as tx:
        line = {"key": "a", "subject": "petition:3", "owner": CLERK, "state": "open"}
        tx.insert(drafts, **empty_text_values(drafts) | line)
    links = set(re.findall(r'/office/tasks/new\?subject=[^"]+', house.clerk.open("/office").text))
    assert [link.rpartition("=")[2] for link in links] == ["council"]
