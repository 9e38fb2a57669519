"""Commenting, moderating and answering, over HTTP."""

import re
from datetime import datetime, time, timedelta

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.auth.service import DAY
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.administration.deleting.related import withdraw
from office.kit.citizen_words import Part
from office.public.consultations.tables import answers, comments, texts
from office.public.consultations.track import TRACK
from office.public.publishing import editions
from office.public.publishing.tables import annulled_votes
from office.public.submissions.tables import submissions
from office.sessions.documents.operations import address, mark_paper_item
from office.sessions.documents.pipeline import erase
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.tables import versions
from tests.office.public.consultations.consulting import Consulting
from tests.office.public.publishing.published import published, sat
from tests.portal.drafts.helpers import act
from tests.portal.outcomes import read
from tests.portal.sending import look_up, receipt_code, send_form


@pytest.fixture
def office_url():
    """SQLite only; the main path runs on both databases in `test_main_path.py`."""
    return ""


def test_comments_are_taken_until_the_last_second_of_the_last_day(public, street, it):
    guest, form = public.guest(), f"{it.path}/general/comment"
    midnight = datetime.combine(it.closes + timedelta(days=1), time(), HALL_ZONE)
    street.house.now = int(midnight.timestamp() - 1) * SECOND
    guest.open(form)
    assert send_form(guest, form, text="Kịp giờ").status_code == 200
    guest.open(form)
    street.house.now += SECOND
    assert send_form(guest, form, text="Muộn một giây").status_code == 400
    assert "CHƯA được gửi" in guest.text()
    assert "Muộn một giây" in guest.text()
    assert street.house.rows(comments, "part") == [("general",)]
    assert "Góp ý: " not in read(guest, it.path)
    assert it.path not in guest.open("/").text


@pytest.mark.slow
def test_a_form_that_is_refused_keeps_its_text_and_a_double_click_counts_once(public, street, it):
    guest, form = public.guest(), f"{it.path}/2/comment"
    guest.open(form)
    assert send_form(guest, form, text="Bỏ phí", named="yes").status_code == 400
    assert ">Bỏ phí</textarea>" in guest.page
    page = guest.page
    send_form(guest, form, text="Bỏ phí")
    code, guest.page = receipt_code(guest), page
    send_form(guest, form, text="Bỏ phí")
    assert receipt_code(guest) == code
    assert len(street.house.rows(comments, "id")) == 1
    read(guest, f"{it.path}/9/comment", 404)


@pytest.mark.slow
def test_personal_data_is_edited_out_and_a_rejection_gives_its_reason(public, street, it):
    clerk, guest = street.house.clerk, public.guest()
    phone, _ = it.sent("Tôi là Lê Thị Hoa, gọi 0912345678. Mức này thấp.", name="Lê Thị Hoa")
    rude, code = it.sent("Quảng cáo")
    clerk.open(f"{it.office_path}?all=1")
    assert re.findall(r'value="(\d+)" checked', clerk.page) == [str(rude)]
    assert act(clerk, it, "waiting", [phone, rude], act="approve").status_code == 400
    assert act(clerk, it, "waiting", [rude], act="reject").status_code == 400
    clerk.follow(act(clerk, it, "waiting", [rude], act="reject", reason="Không liên quan"))
    assert act(clerk, it, "waiting", [rude], act="approve").status_code == 400
    assert "Không liên quan" in look_up(guest, code)

    edit = f"{it.office_path}/comments/{phone}"
    clerk.open(edit)
    assert clerk.fill_in(edit, text="Gọi 0912345678.").status_code == 400
    clerk.open(edit)
    clerk.follow(clerk.fill_in(edit, author="Lê Thị Hoa"))
    page = read(guest, f"{it.path}/1")
    assert "Mức này thấp." in page
    assert "có lược bớt" in page
    assert not any(words in page for words in ("Hoa", "0912345678", "Quảng cáo"))

    edit = f"{it.office_path}/comments/{rude}?view=rejected"
    clerk.open(edit)
    clerk.follow(clerk.fill_in(edit))
    assert "Quảng cáo" in read(guest, f"{it.path}/1")


@pytest.mark.slow
def test_a_drafter_reads_only_approved_comments_on_their_own_draft(street, it):
    official = street.official()
    other = Consulting(it.papers, it.now, street.roads.unit)
    foreign, _ = other.approved("Của sở khác")
    waiting, _ = it.sent("Chưa duyệt")
    own, _ = it.approved("Đã duyệt")
    assert "Chưa duyệt" not in read(official, f"{it.office_path}?view=waiting")
    assert official.open(other.office_path).status_code != 200
    answer = {"act": "answer", "verdict": "partly", "text": "Sẽ sửa"}
    for id in (foreign, waiting):
        assert act(official, it, "unanswered", [id], **answer).status_code == 400
        assert "Sẽ sửa" in official.page
    assert act(official, it, "unanswered", [own], act="reject", reason="x").status_code != 303
    assert street.house.rows(comments, "state", "answer") == [
        ("approved", None),
        ("waiting", None),
        ("approved", None),
    ]


@pytest.mark.slow
def test_a_new_version_moves_no_comment_and_an_erased_one_leaves(public, it):
    guest = public.guest()
    id, code = it.approved("Bỏ phí đi", "2", answer="Đồng ý bỏ")
    it.papers.revise(it.version, ["Điều 1. Khác hẳn.\nĐiều 2. Cũng khác."])
    page = read(guest, f"{it.path}/2")
    assert "Thu phí thẩm định" in page
    assert "Bỏ phí đi" in page
    with it.change() as tx:
        assert TRACK.erase(tx, it.papers.settings, it.row(id).submission) == [Part.COMMENT]
    for page in (read(guest, f"{it.path}/2"), look_up(guest, code)):
        assert "Bỏ phí đi" not in page
        assert "Đồng ý bỏ" not in page


def _hide(it, how: str) -> None:
    papers = it.papers
    with papers.office.connect() as connection:
        rendition = connection.scalar(select(versions.c.rendition).filter_by(id=it.version))
    if how == "withdrawn":
        return papers.withdraw(it.version)
    if how == "erased":
        return erase(papers.office, papers.settings, rendition)
    with it.change() as tx:
        if how == "private":
            address(tx, papers.documents[it.version], ["A5"])
        elif how == "blacked_out":
            tx.connection.execute(public_copies.insert().values(rendition=rendition, bars=[{}]))
        elif how == "session_deleted":
            withdraw(tx, 1)
        else:
            mark_paper_item(tx, 1, sat()[0].meeting, "nq")


@pytest.mark.slow
@pytest.mark.parametrize(
    "how", ["withdrawn", "private", "blacked_out", "session_deleted", "secret", "erased"]
)
def test_a_draft_that_may_no_longer_be_public_leaves_with_its_comments(public, street, it, how):
    guest, (_, code) = public.guest(), it.approved("Bỏ phí đi", "2", answer="Đồng ý bỏ")
    it.summarise(street.house.now + 11 * DAY)
    paths = [it.path + end for end in ("", "/2", "/2/comment", "/summary.pdf", "/summary.docx")]
    assert {guest.open(path).status_code for path in paths} == {200}
    _hide(it, how)
    assert {guest.open(path).status_code for path in paths} == {404}
    for page in (read(guest, "/"), read(guest, "/drafts"), look_up(guest, code)):
        assert "sau bão" not in page
        assert "Bỏ phí" not in page
    if how in ("secret", "erased"):
        assert [street.house.rows(table, "id") for table in (texts, comments, answers)] == [[]] * 3
        assert street.house.rows(submissions, "content") == [(None,)]


@pytest.mark.slow
def test_a_rejected_draft_and_an_annulled_vote_are_told(public, street, it):
    guest, (_, code) = public.guest(), it.approved("Bỏ phí đi")
    session = published(street.house)
    assert "Dự thảo đã được thông qua" in look_up(guest, code)
    lost = replace(session, votes=tuple(replace(vote, passed=False) for vote in session.votes))
    with it.change() as tx:
        editions.publish(
            tx, "sessions", "1", editions.EditionDraft(title="", day=it.closes, content=lost)
        )
    assert "Dự thảo không được thông qua" in read(guest, it.path)
    with write(street.house.office) as connection:
        vote = session.item_by_id["nq"].vote
        connection.execute(annulled_votes.insert().values(session=1, vote=vote))
    assert "không còn giá trị" in look_up(guest, code)
