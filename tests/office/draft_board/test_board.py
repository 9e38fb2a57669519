"""A draft reaches its dossier and its appraisal, and its dates follow the session."""

import io
from datetime import date
from types import SimpleNamespace

import pytest
from msgspec.structs import replace
from sqlalchemy import literal, select

from hub.meeting.kinds import ItemKind, Stage
from hub.meeting.sitting.session_changes import DeleteSession
from hub.meeting.state.meeting import Item
from office.documents.dossiers.paths import item_path
from office.documents.operations import Facts, add_document, address, issue, mark_paper_item
from office.documents.rules import Kind
from office.documents.tables import documents, renditions, versions
from office.draft_board.follow import follow_session
from office.draft_board.hooks import agenda_start, merged
from office.draft_board.rules import bare_title, file_kinds
from office.kit.changes import history
from office.kit.database.tables import changed_rows
from office.kit.files.content import save_file
from office.kit.files.tables import attachments
from office.kit.rights.tables import unit
from office.outgoing.tables import outgoing
from office.record.life.tables import drafts, entered
from tests.hub.auth.hall import CLERK, SON
from tests.office.draft_board.council import BUDGET, LEGAL, NEW
from tests.office.kit.files.sending import PDF
from tests.office.paperwork.issuing import issue_paper, last_edition, submit_paper
from tests.office.profile.test_profile import save_profile
from tests.office.secretariat import read_pdf
from tests.office.session.importing.test_views import handed_in, session_file
from tests.office.tasks.doing.test_links import link_in

BOARD = "/office/sessions/1/drafts"
FEES = "Quy định mức thu phí <b>chợ"
NAME = "Dự thảo Nghị quyết quy định mức thu phí <b>chợ"


def register(council, **more):
    typed = {"title": FEES, "kind": "resolution", "submitter": "so y te", "committee": BUDGET}
    return council.send(NEW, **typed | {"place": "1:"} | more)


@pytest.fixture
def assigned(council):
    council.plan_session("Kỳ họp thứ 4", "2027-03-24")
    register(council)
    council.send(f"{BOARD}/assigned", BOARD, paper="12/TB-TTHĐND")
    [(council.item,)] = council.drafts("item")
    return council


def file_appraisal(council):
    """Add the document as a committee's meeting or a clerk's upload does."""
    with council.change() as tx:
        new = renditions.insert().values(name="a.pdf", state="ready").returning(renditions.c.id)
        facts = Facts(session=1, item=council.item, kind=Kind.VERIFICATION, title="Thẩm tra")
        added = add_document(tx, facts, tx.connection.scalar(new))
    council.work()
    return added


@pytest.mark.both_databases
def test_a_draft_is_filed_and_appraised_by_dates_that_follow_the_session(assigned):
    council = assigned
    assert council.sessions.meeting(1).items[council.item].title == NAME
    assert "Sở Y tế · 09/03/2027" in council.said(BOARD)
    assert f"{BUDGET} · 17/03/2027" in council.clerk.text()
    council.move_session(1, "2027-04-07")
    council.watch()
    assert council.task("1:file").due == date(2027, 3, 23)
    assert council.task("1:appraisal").due == date(2027, 3, 31)

    council.upload("1:file", "To trinh.pdf", "phi cho.pdf")
    assert "Xem và tiếp nhận" in council.said(BOARD)
    assert council.dossier(1) == []
    council.accept("1:file")
    council.watch()
    filed = [
        (council.item, "submission", f"Tờ trình {NAME}"),
        (council.item, "draft_resolution", NAME),
    ]
    assert council.dossier(1) == filed
    council.said(item_path(1, council.item))
    assert "đưa vào hồ sơ" in council.clerk.text()
    assert "hub đưa vào hồ sơ" not in council.clerk.text()
    assert council.house.rows(versions, "author") == [(CLERK,)] * 2
    assert "Chờ thẩm tra" in council.said(BOARD)

    document, version = file_appraisal(council)
    assert council.task("1:appraisal").status == "done"
    assert "Đã thẩm tra 1/1" in council.said("/office/sessions/1")
    with council.change() as tx:
        tx.delete(versions, version)
        tx.delete(documents, document)
    council.work()
    assert "Chờ thẩm tra" in council.said(BOARD)
    assert council.official().open("/office/drafts/1").status_code == 403


def test_the_drafting_body_gets_the_appraisal_once_it_is_issued_to_all(assigned):
    council, house = assigned, assigned.house
    task, official = council.task("1:file").id, assigned.official()
    links = f"/office/tasks/{task}/link"
    council.said(links)
    link = link_in(council.clerk.fill_in(f"{links}?copy").text)
    document, version = file_appraisal(council)
    work = f"/office/work/{task}"
    paths = [f"{home}/appraisals/{document}" for home in (work, link)]

    def answers():
        return [official.open(path).status_code for path in paths]

    assert answers() == [404, 404]
    pdf = save_file(house.office, house.doors.settings, io.BytesIO(PDF), house.now)
    with council.change() as tx:
        tx.connection.execute(renditions.update().values(pdf=pdf))
        issue(tx, version)
    assert council.notices(SON).count("appraised") == 1
    for home, path in zip((work, link), paths, strict=True):
        assert path in official.open(home).text
        assert official.open(path).content == PDF
    assert council.clerk.open(paths[0]).status_code == 404
    with council.change() as tx:
        address(tx, document, ["A1"])
    assert answers() == [404, 404]
    with council.change() as tx:
        address(tx, document, None)
        mark_paper_item(tx, 1, council.sessions.meeting(1), council.item)
    assert 200 not in answers()


@pytest.mark.slow
def test_a_second_click_or_a_stale_page_postpones_nothing_further(assigned):
    council, path = assigned, "/office/drafts/1/postpone"
    for number, day in ((5, "2027-07-07"), (6, "2027-12-08")):
        council.plan_session(f"Kỳ họp thứ {number}", day)
    council.said(path)
    for reason, status in (("Cần thêm thời gian", 303), ("Cần thêm thời gian", 303), ("Lùi", 400)):
        assert council.clerk.fill_in(path, reason=reason).status_code == status
    [(session, item)] = council.drafts("session", "item")
    assert (session, council.sessions.meeting(2).items[item].stage) == (2, "planned")
    assert council.item not in council.sessions.meeting(1).agenda
    assert council.task("1:file").status == "withdrawn"


@pytest.mark.slow
def test_a_postponed_draft_returns_to_its_session_only_if_that_is_chosen(assigned):
    council, path = assigned, "/office/drafts/1"
    file_appraisal(council)
    council.send(f"{path}/postpone", reason="Cần thêm thời gian")
    council.plan_session("Kỳ họp thứ 5", "2027-07-07")
    assert "Đưa vào chương trình Kỳ họp thứ 5" in council.said(path)
    council.clerk.page = council.clerk.page.replace(
        "sessions/2/drafts/take", "sessions/1/drafts/take"
    )
    council.clerk.fill_in(f"{BOARD}/take")
    assert council.house.rows(drafts, "session") == [(None,)]
    council.send(f"{path}/edit", place="1:")
    [(item,)] = council.drafts("item")
    assert council.sessions.meeting(1).items[item].stage == "planned"
    assert council.dossier(1) == [(item, "verification", "Thẩm tra")]


@pytest.mark.slow
def test_a_draft_that_is_given_another_session_leaves_its_first_agenda(assigned):
    council = assigned
    council.plan_session("Kỳ họp thứ 4", "2027-05-05")
    council.send("/office/drafts/1/edit", place="2:")
    [(session, item)] = council.drafts("session", "item")
    assert item in council.sessions.meeting(session).agenda
    assert (session, council.item in council.sessions.meeting(1).agenda) == (2, False)


@pytest.mark.slow
def test_the_draft_of_a_deleted_session_waits_for_another(assigned):
    council = assigned
    file_appraisal(council)
    council.tell(1, DeleteSession(person="C1"))
    council.watch()
    assert council.task("1:file").status == "withdrawn"
    item = Item(id="a", title=f"Thông qua Nghị quyết {FEES}", kind=ItemKind.VOTE)
    council.plan_session("Kỳ họp thứ 4", "2027-05-05", item)
    council.send("/office/sessions/2/drafts/take", "/office/sessions/2/drafts")
    assert council.drafts("session", "item") == [(2, "a")]
    assert council.dossier(2) == [("a", "verification", "Thẩm tra")]


@pytest.mark.slow
def test_a_closed_session_ends_its_tasks_and_leaves_an_undecided_draft_waiting(assigned):
    council = assigned
    register(council, title="Quy định viện phí", kind="normative")
    request = SimpleNamespace(site=council.house.site)
    assert agenda_start(request, ["committee:3"]) == []
    assert [matter.title for matter in agenda_start(request, ["standing:1"])] == [
        "Xem xét đăng ký xây dựng: Dự thảo Nghị quyết quy định viện phí"
    ]
    outline = council.sessions.outlines()[1]
    closed = replace(outline, session=replace(outline.session, stage=Stage.CLOSED))
    with council.change() as tx:
        follow_session(tx, 1, closed)
    assert council.house.rows(drafts, "session", "state") == [(1, "ended"), (None, "open")]
    assert [council.task(key).status for key in ("1:file", "2:advice")] == ["withdrawn", "not_done"]
    with council.change() as tx:
        names = "Sở Y tế", "Sở Y tế và Dân số"
        others = [column for column in unit.c if column.name != "name"]
        rows = (select(*others, literal(name).label("name")).limit(1) for name in names)
        merged(tx, *(tx.connection.execute(row).one() for row in rows))
    assert council.house.rows(drafts, "submitter") == [("Sở Y tế",), ("Sở Y tế và Dân số",)]


@pytest.mark.slow
def test_a_secret_item_takes_its_words_and_files_off_the_board(council):
    council.plan_session("Kỳ họp thứ 4", "2027-03-24")
    register(council, title="Báo cáo kho đạn", kind="report")
    council.send(f"{BOARD}/assigned", BOARD, paper="12/TB-TTHĐND")
    council.upload("1:file", "a.pdf")
    [(item,)] = council.drafts("item")
    with council.change() as tx:
        mark_paper_item(tx, 1, council.sessions.meeting(1), item)
    for path in (BOARD, "/office/drafts/1", "/office/tasks/1"):
        assert "kho đạn" not in council.said(path)
    with council.house.office.connect() as connection:
        assert "kho đạn" not in str(connection.execute(changed_rows.select()).all())
    assert council.house.rows(attachments, "removed_at") == [(council.house.now,)]


@pytest.mark.slow
@pytest.mark.parametrize("hand_in", [submit_paper, issue_paper])
def test_a_notice_that_names_a_secret_is_withheld(council, hand_in):
    council.plan_session("Kỳ họp thứ 4", "2027-03-24")
    register(council, title="Báo cáo kho đạn", kind="report")
    register(council)
    hand_in(council.house, "appraisers:1-1")
    council.work()
    page, other = "/office/papers/appraisers/1-1", council.task("2:file")
    assert "kho đạn" in council.said(page)
    with council.change() as tx:
        mark_paper_item(tx, 1, council.sessions.meeting(1), council.drafts("item")[0][0])
    council.clerk.open(page)
    assert "kho đạn" not in council.clerk.text()
    if hand_in is submit_paper:
        edition = last_edition(council.house, "appraisers:1-1")
        assert (edition.state, edition.pdf) == ("returned", None)
        with council.house.office.connect() as connection:
            assert history(connection, outgoing, edition.id)[-1].after["pdf"] is None
    else:
        assert council.clerk.open(f"{page}/file").is_client_error
        assert council.official().open(f"/office/work/{other.id}/paper").status_code == 404


@pytest.mark.slow
def test_a_commune_decides_no_registration(council):
    save_profile(council.clerk)
    council.plan_session("Kỳ họp thứ 4", "2027-03-24")
    assert "Chờ thông báo phân công" in register(council, kind="normative")
    assert council.task("1:advice") is None


@pytest.mark.slow
def test_the_imported_committees_come_with_one_press(council):
    titles = ("Dự thảo nghị quyết về phí", "Thông qua nghị quyết về phí", "Báo cáo A", "Báo cáo B")
    kinds = ("draft resolution", "vote", "report", "report")
    agenda = [
        {"order": order, "title": title, "kind": kind, "sitting": "S1"}
        for order, (title, kind) in enumerate(zip(titles, kinds, strict=True), 1)
    ]
    agenda[1]["resolution_no"] = 1
    agenda[2] |= {"appraiser": LEGAL, "presenter": "Tòa án nhân dân tỉnh"}
    resolution = {"no": 1, "title": "Nghị quyết về phí", "type": "quy phạm pháp luật"}
    resolution |= {"submitter": "UBND tỉnh", "appraiser": BUDGET}
    clerk = council.clerk
    preview = handed_in(clerk, session_file(agenda=agenda, resolutions=[resolution]))
    clerk.follow(clerk.send(f"{preview}/store"))
    for page in [clerk.open(BOARD).text for _ in range(2)]:
        clerk.page = page
        assert clerk.fill_in(f"{BOARD}/take").status_code == 303
    assert council.drafts("item", "kind", "title", "submitter", "committee") == [
        ("i2", "normative", "Về phí", "UBND tỉnh", BUDGET),
        ("i3", "report", "Báo cáo A", "Tòa án nhân dân tỉnh", LEGAL),
    ]
    assert council.house.rows(entered, "id") == []
    assert "Không lấy ý kiến về việc đăng ký" in council.said("/office/drafts/1")
    assert "Báo cáo A" not in council.send("/office/drafts/2/remove")
    assert council.sessions.meeting(1).items["i3"].stage == "planned"


@pytest.mark.parametrize(
    ("guessed", "filed"),
    [
        ("submission other annex", "submission draft_resolution annex"),
        ("other resolution draft_resolution", "other draft_resolution other"),
        ("report other", "report draft_resolution"),
        ("submission", "submission"),
    ],
)
def test_at_most_one_file_becomes_the_draft(guessed, filed):
    assert file_kinds([*map(Kind, guessed.split())], Kind.DRAFT_RESOLUTION) == filed.split()


def test_a_title_loses_only_a_leading_word_for_its_kind():
    assert bare_title("normative", "dự thảo Nghị quyết sửa Nghị quyết 12") == "Sửa Nghị quyết 12"
    assert bare_title("report", "Nghị quyết 12: sơ kết") == "Nghị quyết 12: sơ kết"


@pytest.mark.slow
@pytest.mark.parametrize(("step", "why"), [("postpone", "lùi sang"), ("withdraw", "đã được rút")])
def test_a_correcting_notice_names_the_draft_that_is_no_longer_assigned(council, step, why):
    council.plan_session("Kỳ họp thứ 4", "2027-03-24")
    register(council)
    notice = issue_paper(council.house, "appraisers:1-1")
    council.send(f"/office/drafts/1/{step}", reason="Cần thêm thời gian")
    council.clerk.open(path := "/office/papers/appraisers/1-1")
    council.clerk.fill_in(f"{path}/correct")
    issue_paper(council.house, f"correction:{notice.id}")
    content = council.clerk.open(f"/office/papers/correction/{notice.id}/file").content
    page = " ".join(read_pdf(content, "-raw").split())
    assert "thôi phân công thẩm tra “" in page
    assert why in page
    assert not [words for words in ("Cơ quan gửi hồ sơ", "chậm nhất", "như sau") if words in page]
    assert "02/TB-TTHĐND Đã ban hành · thay thế số 01/TB-TTHĐND" in council.said(BOARD)
    assert f'href="/office/papers/correction/{notice.id}"' in council.clerk.page
