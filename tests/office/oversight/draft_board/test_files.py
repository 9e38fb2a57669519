"""A committee reads its file unissued, a body corrects it, and only all delegates make it sent."""

import io
import re

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.meeting.people import Role
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.reports import judge
from office.casework.tasks.tables import reports
from office.public.publishing.sessions.choices import on_offer
from office.sessions.documents.access import Reader, findable, select_versions
from office.sessions.documents.dossiers.folders import count_by_status, documents_where
from office.sessions.documents.dossiers.paths import issue_path, item_path, widen_path
from office.sessions.documents.operations import address, issue, mark_paper_item, move
from office.sessions.documents.rules import State
from office.sessions.documents.shelf.lists import count_published, shelf_of
from office.sessions.documents.tables import documents, pages, recipients, renditions, versions
from tests.hub.web.guests import forms_of
from tests.office.casework.tasks.doing.helpers import deliver, link_in
from tests.office.kit.files.sending import PDF
from tests.office.kit.notices.helpers import ADDRESS, MailServer
from tests.office.oversight.draft_board.board_helpers import BOARD, NAME, assigned, file_appraisal
from tests.office.oversight.draft_board.council import BUDGET, LEGAL
from tests.office.oversight.draft_board.files_helpers import (
    LIST,
    MEMBERS,
    SESSION,
    appraised_by,
    filed,
    render,
)

__all__ = ["assigned", "filed"]

READ_FIRST = "Ban đã thẩm tra bản lần 1; dự thảo nay là lần 2."


def link_to(council, key):
    links = f"/office/tasks/{council.task(key).id}/link"
    council.said(links)
    return link_in(council.clerk.fill_in(f"{links}?copy").text)


def correct(council, link, files):
    visitor = council.official()
    visitor.open(link)
    fields = forms_of(visitor.page)[link] | {"text": "Sửa mức thu.", "act": "send"}
    files = [("file", (name, io.BytesIO(content))) for name, content in files.items()]
    headers = {"origin": visitor.origin}
    return visitor.browser.post(link, data=fields, files=files or None, headers=headers)


def correct_and_accept(council, link, files):
    assert correct(council, link, files).is_redirect
    council.accept("1:file")
    render(council)


@pytest.mark.both_databases
def test_the_assigned_committee_reads_the_file_before_it_is_issued(filed):
    council, link = filed, link_to(filed, "1:appraisal")
    assert (appraised_by(council, "A10"), appraised_by(council, "A20")) == ([1, 2], [])
    assert f"{link}/appraisals/2" in council.clerk.open(link).text
    assert council.clerk.open(f"{link}/appraisals/2").content.startswith(PDF)
    with council.change() as tx:
        address(tx, 1, ["A11"])
    assert (appraised_by(council, "A10"), appraised_by(council, "A11")) == ([2], [1, 2])
    assert council.clerk.open(f"{link}/appraisals/1").status_code == 404
    file_appraisal(council)
    council.send("/office/drafts/1/edit", committee=LEGAL)
    assert appraised_by(council, "A11") == []
    assert council.clerk.open(f"{link}/appraisals/2").status_code == 404


@pytest.mark.slow
def test_a_withdrawal_or_a_secret_takes_the_file_from_its_committee(filed):
    council = filed
    correct_and_accept(council, link_to(council, "1:file"), {"du thao.pdf": PDF + b"2"})
    assert appraised_by(council, "A10") == [1, 2, 3]
    with council.change() as tx:
        issue(tx, 3)
        move(tx, 3, State.WITHDRAWN, "Nhầm tệp")
    assert appraised_by(council, "A10") == [1]
    with council.change() as tx:
        mark_paper_item(tx, 1, council.sessions.meeting(1), council.item)
    assert appraised_by(council, "A10") == []


@pytest.mark.both_databases
def test_a_body_corrects_its_accepted_draft_and_the_board_says_what_was_appraised(filed):
    council, link = filed, link_to(filed, "1:file")
    first = council.clerk.open("/shelf/versions/2/pdf").content
    done_on = council.task("1:file").done_on
    file_appraisal(council)
    assert "Ban đã thẩm tra" not in council.said(BOARD)
    council.go_to("2027-01-20")
    assert "Hãy đính kèm tệp đã chỉnh lý" in correct(council, link, {}).text
    files = {"To trinh sua.pdf": PDF + b"1", "du thao sua.pdf": PDF + b"2"}
    assert correct(council, link, files).is_redirect
    assert "Xem và tiếp nhận" in council.said(BOARD)
    council.accept("1:file")
    assert council.house.rows(versions, "document", "number")[-2:] == [(1, 2), (2, 2)]
    assert (council.task("1:file").status, council.task("1:file").done_on) == ("done", done_on)
    assert READ_FIRST in council.said(BOARD)
    assert READ_FIRST in council.said("/office/drafts/1")
    assert "/office/documents/compare/5?with=1" in council.clerk.open("/office/drafts/1").text
    assert "1 dự thảo đã sửa sau thẩm tra" in council.said(SESSION)

    correct_and_accept(council, link, {"du thao.pdf": first})
    assert council.house.rows(versions, "document", "number")[-1] == (2, 3)
    assert "Ban đã thẩm tra" not in council.said(BOARD)


@pytest.mark.slow
def test_the_note_follows_a_postponed_draft_until_it_is_appraised_again(filed):
    council, link = filed, link_to(filed, "1:file")
    file_appraisal(council)
    correct_and_accept(council, link, {"du thao.pdf": PDF + b"2"})
    council.plan_session("Kỳ họp thứ 5", "2027-07-07")
    council.send("/office/drafts/1/postpone", reason="Cần thêm thời gian")
    council.watch()
    assert "Ban đã thẩm tra một bản trước" in council.said("/office/sessions/2/drafts")
    council.send("/office/drafts/1/withdraw", reason="Không trình nữa")
    assert "Mở hồ sơ của nội dung này" not in council.said("/office/drafts/1")
    assert "Nhiệm vụ này đã kết thúc" in council.said(link)
    assert "Gửi bản chỉnh lý" not in council.clerk.text()


@pytest.mark.slow
def test_a_report_dated_before_a_correction_did_not_read_it(filed):
    council, day = filed, filed.today
    council.go_to("2027-03-01")
    correct_and_accept(council, link_to(council, "1:file"), {"du thao.pdf": PDF + b"2"})
    report, _ = file_appraisal(council)
    assert "Ban đã thẩm tra" not in council.said(BOARD)
    with council.change() as tx:
        tx.update(documents, report, day=day)
    assert READ_FIRST in council.said(BOARD)


@pytest.mark.slow
def test_a_returned_correction_is_mailed_to_the_link(filed):
    council, path = filed, f"/office/tasks/{filed.task('1:file').id}"
    with council.change() as tx:
        LINKS.grant(tx, council.task("1:file").id, "Sở Y tế", ADDRESS)
    assert correct(council, link_to(council, "1:file"), {"a.pdf": PDF + b"2"}).is_redirect
    with council.change() as tx:
        judge(tx, council.house.rows(reports, "id")[-1][0], accepted=False, verdict="Sai biểu")
    with MailServer() as smtp:
        smtp.start()
        [mail] = deliver(council, smtp)
    assert "Sai biểu" in mail
    assert "Sai biểu" in council.said(link_in(mail))
    assert council.task("1:file").status == "done"
    assert f"{path}/link" in council.clerk.open(path).text


def send_to(council, ids, **fields):
    council.said(issue_path(1, ids))
    return council.clerk.fill_in(f"{LIST}/issue", vouched="on", **fields)


def says_ready(council):
    """Return what the checklist, Today, the dossier and the convening page say."""
    dossier = council.clerk.open(item_path(1, council.item)).text
    return {
        "checklist": not re.search("chưa gửi đủ|chờ ban hành", council.said(SESSION)),
        "today": not re.search("chưa gửi (đủ )?đại biểu", council.said("/office")),
        "dossier": bool(re.search(r'class="done"\s*>\s*Gửi đại biểu', dossier)),
        "convening": "2 trong 2" in council.said(f"{SESSION}/convening?view=all"),
    }


def test_a_draft_is_ready_only_when_every_voter_can_open_it(filed):
    council = filed
    council.go_to("2027-03-16")
    assert f"{BUDGET} (3)" in council.said(issue_path(1, [1, 2]))
    [key] = re.findall(rf'value="(committee:\d+)"\s*>\s*{BUDGET}', council.clerk.page)
    assert send_to(council, [1, 2], to="named", circle=key).is_redirect
    assert {person for (person,) in council.house.rows(recipients, "person")} == {*MEMBERS}
    assert not any(says_ready(council).values())
    assert "Tờ trình Nghị quyết" not in council.said(f"{SESSION}/convening/preview")
    assert "Chưa gửi đủ" in council.said("/office/documents/versions/2")
    assert "Đã ban hành" not in council.clerk.text()
    assert "82 đại biểu chưa mở được" in council.said(f"{LIST}?view=partial")

    council.said(f"{SESSION}/convening")
    widen = re.findall(r'href="([^"]+)&amp;widen"', council.clerk.page)[0].replace("&amp;", "&")
    council.said(f"{widen}&widen")
    assert council.clerk.fill_in(f"{LIST}/issue").is_redirect
    assert council.house.rows(documents, "to_all") == [(True,), (True,)]
    assert all(says_ready(council).values())

    correct_and_accept(council, link_to(council, "1:file"), {"du thao.pdf": PDF + b"2"})
    assert not any(says_ready(council).values())


@pytest.mark.slow
def test_a_draft_for_delegates_only_is_ready_until_another_delegate_joins(filed):
    council = filed
    council.go_to("2027-03-16")
    assert send_to(council, [1, 2], to="named", circle="delegates").is_redirect
    assert all(says_ready(council).values())
    assert "Tờ trình Nghị quyết" in council.said(f"{SESSION}/convening/preview")
    meeting = council.sessions.stored[1]
    newcomer = replace(meeting.people["A10"], id="A99", seat=None)
    council.sessions.stored[1] = replace(meeting, people={**meeting.people, "A99": newcomer})
    assert not any(says_ready(council).values())
    assert "Tờ trình Nghị quyết" not in council.said(f"{SESSION}/convening/preview")

    correct_and_accept(council, link_to(council, "1:file"), {"du thao.pdf": PDF + b"2"})
    assert "Hãy chọn người nhận" in send_to(council, [3]).text
    assert "1 đại biểu chưa mở được" in council.clerk.text()
    council.said(widen_path(1, [1, 2]))
    assert council.clerk.fill_in(f"{LIST}/issue").is_redirect
    assert council.house.rows(documents, "to_all") == [(False,), (False,)]
    assert council.house.rows(recipients, "person").count(("A99",)) == 2


@pytest.mark.both_databases
def test_a_withdrawn_draft_closes_for_its_readers_until_it_is_restored(filed):
    council, delegate = filed, Reader(person="A20", roles=frozenset({Role.DELEGATE}), session=1)
    with council.change() as tx:
        issue(tx, 2)

    def held():
        with council.house.office.connect() as connection:
            shelf = shelf_of(connection, delegate, 1)
            found = list(connection.scalars(select_versions(findable(delegate))))
            public = [version.id for version in on_offer(connection, 1)]
        return len(shelf["documents"]), shelf["withdrawn"], found, public

    assert held() == (1, {}, [2], [2])
    known_to_tablets = count_published(council.house.site)
    council.send("/office/drafts/1/withdraw", reason="Cần thêm thời gian")
    assert held() == (0, {2: "Cần thêm thời gian"}, [], [])
    assert appraised_by(council, "A10") == []
    with council.house.office.connect() as connection:
        [paper] = documents_where(connection, versions.c.id == 2)
        assert count_by_status(connection, versions.c.id == 2) == {
            (paper.latest.item, "withdrawn"): 1
        }
    assert (paper.is_living, paper.latest.withdrawn_because) == (False, "Cần thêm thời gian")
    assert count_published(council.house.site) != known_to_tablets
    assert council.clerk.open("/shelf/versions/2/pdf").status_code == 200  # the office keeps it
    council.send("/office/drafts/1/restore")
    assert held() == (1, {}, [2], [2])
    council.send("/office/drafts/1/withdraw", reason="Thôi hẳn")
    assert held() == (0, {2: "Thôi hẳn"}, [], [])


def test_handed_in_papers_get_real_titles_and_the_drafters_note(filed):
    council, link = filed, link_to(filed, "1:file")
    correct_and_accept(council, link, {"phu luc.pdf": PDF + b"1"})
    printed = [[("PHỤ", 1850, 300, 190, 60), ("LỤC", 2060, 300, 190, 60)]]
    printed += [
        [(word, 1750 + 210 * at, 400, 190, 60) for at, word in enumerate(["Mức", "thu", "mới"])]
    ]
    with council.change() as tx:
        rendition = tx.connection.scalar(select(renditions.c.id).filter_by(name="phu luc.pdf"))
        picture = tx.connection.scalar(select(renditions.c.source).filter_by(id=rendition))
        page = {"number": 1, "width": 1, "height": 1, "scanned": False, "paragraphs": printed}
        tx.connection.execute(
            pages.insert().values(rendition=rendition, picture=picture, thumbnail=picture, **page)
        )
    council.watch()
    correct_and_accept(council, link, {"phu luc.pdf": PDF + b"2"})
    titles = [title for _, _, title in council.dossier(1)]
    assert titles == [f"Tờ trình {NAME}", NAME, "Mức thu mới"]
    assert council.house.rows(versions, "document", "number", "reason")[-1] == (
        3,
        2,
        "Sửa mức thu.",
    )
