"""What each kind of subscription is told."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from office.casework.feedback import store
from office.casework.petitions.evaluation.operations import give_back
from office.casework.petitions.tables import answers, petitions
from office.council.places.tables import communes
from office.kit.council.profile import Profile, call_with_profile
from office.public.publishing import editions
from office.public.publishing.sessions.public import delegate_key
from office.public.subscriptions.events import PublicEvents
from tests.office.casework.petitions.likeness.said import raised
from tests.office.public.consultations.consulting import TITLE, Consulting
from tests.office.public.publishing.published import published
from tests.office.sessions.documents.papers import Papers
from tests.portal.outcomes import publish, read
from tests.portal.phone.land import settled


@pytest.mark.slow
def test_a_petition_is_followed_by_its_code_its_field_and_its_commune(readers):
    street, office = readers.street, readers.house.office
    settled(street)
    sent = {"state": "sent", "body": "Sở Y tế", "due": street.today + timedelta(2), "field": "Y tế"}
    first = raised(office, "Trạm thiếu thuốc. Tôi là Lê Thị Hoa, 0912345678", **sent)
    raised(office, "Trạm dột zzrieng", **sent)
    readers.follow("/subscribe", "field@example.test", topic="Y tế")
    readers.follow("/subscribe?kind=commune&key=2", "x@example.test")
    readers.follow("/subscribe", "other@example.test", commune="1")
    assert "Xã, phường: xã Ưu Lộc" in read(readers.citizen, "/subscribe?kind=commune&key=uu loc")
    publish(readers.public, "petitions", "KN-0001")
    mails = readers.work(days=1)
    assert [it["To"] for it in readers.smtp.mails[3:]] == ["field@example.test", "x@example.test"]
    assert all("Trạm thiếu thuốc" in it and "Hoa" not in it and "zzrieng" not in it for it in mails)

    assert (
        "/subscribe?kind=petition&amp;key=KN-0001"
        in readers.citizen.open("/petitions/KN-0001").text
    )
    readers.follow("/subscribe?kind=petition&key=KN-0001")
    [late] = readers.work(days=2)
    assert "Đã quá hạn trả lời" in late
    assert readers.work(days=1) == []
    with street.change() as tx:
        tx.update(petitions, first, state="evaluated", result="resolved", answered_on=street.today)
    [solved] = readers.work(days=1)
    assert ["Sở Y tế" in solved, "Đã giải quyết" in solved] == [True, True]
    with office.connect() as connection:
        off = Profile(modules_off=frozenset({"petitions"}))
        events = PublicEvents(connection, readers.house.now, "vi")
        assert list(events)
        assert call_with_profile(off, list, events) == []


@pytest.mark.slow
def test_a_commune_hears_of_public_reports_only(readers):
    street = readers.street
    home = settled(street)
    readers.follow("/subscribe", commune=str(home))
    street.reported(said="zzrieng")
    assert readers.work(days=1) == []
    street.routed(commune=home)
    [digest] = readers.work(days=1)
    assert ["Ổ gà <i>" in digest, "Hố" in digest, digest.count("/feedback/")] == [True, False, 1]
    with street.change() as tx:
        tx.update(communes, home, last_day=street.today, successor=home + 1)
    street.pass_days(1)
    case = street.routed()
    street.do(store.amend, case, commune=home + 1, title="Cống tắc")
    assert ["Cống tắc" in it for it in readers.work()] == [True]


@pytest.mark.slow
def test_a_draft_is_followed_to_its_summary_and_no_further_once_it_is_hidden(readers):
    house = readers.house
    papers = Papers(house.office, house.doors.settings)
    draft = Consulting(papers, house.now)
    link = readers.follow(f"/subscribe?kind=draft&key={draft.id}")
    draft.approved("Xin tăng mức hỗ trợ", answer="Tiếp thu")
    assert readers.work(days=10) == []
    [closed] = readers.work(days=1)
    assert [TITLE[1:] in closed, "Đã hết thời gian lấy ý kiến" in closed] == [True, True]
    draft.summarise(house.now)
    [summary] = readers.work(days=1)
    assert ["tổng hợp" in summary, "Đã hết" in summary] == [True, False]
    papers.withdraw(draft.version)
    assert "Dự thảo: không còn công khai" in read(readers.citizen, link)
    assert TITLE[1:] not in read(readers.citizen, f"{link}/2")


@pytest.mark.long
def test_words_match_whole_words_and_accents_count_only_if_typed(readers):
    readers.follow("/subscribe", "a@example.test", words="ca\u0302\u0300u  Hoà")
    readers.follow("/subscribe", "b@example.test", words="CAU HOA")
    for title in ("Sửa cầu Hòa Bình", "Câu hỏa tốc", "Sửa cầu Hoàng"):
        readers.announce(title, "other")
    assert [it.count("/news/") for it in readers.work(days=1)] == [1, 2]


@pytest.mark.slow
def test_a_delegate_is_followed_through_a_published_session(readers):
    session = published(readers.house, readers.house.now)
    link = readers.follow("/subscribe", delegate=delegate_key("A5"))
    assert "Đại biểu: Nguyễn Văn A5" in read(readers.citizen, link)
    assert readers.work(days=1) == []
    later = editions.EditionDraft(
        title="", day=readers.street.today, content=as_session(session, 2)
    )
    with readers.street.change() as tx:
        editions.publish(tx, "sessions", "2", later)
    [digest] = readers.work(days=1)
    assert all(f"Nguyễn Văn A5 {it}" in digest for it in ("chất vấn", "phát biểu", "tham gia"))
    assert [it in digest for it in ("A2", "zz", "/sessions/1", "/sessions/2")] == [0, 0, 0, 1]


def as_session(session, id):
    questions = tuple(replace(question, session=id) for question in session.questions)
    return replace(session, id=id, questions=questions)


@pytest.mark.slow
def test_whoever_got_an_answer_hears_once_that_it_was_returned(readers):
    street = readers.street
    settled(street)
    petition = raised(readers.house.office, "Trạm thiếu thuốc.", state="answered", body="Sở Y tế")
    blank = dict.fromkeys(("owner", "notation", "claim", "claim_reason", "verdict"), "")
    said = {"body": "Sở Y tế", "text": "Đã cấp đủ.", "day": street.today, "state": "sent"}
    with street.change() as tx:
        tx.insert(answers, petition=petition, **said, **blank)
    readers.follow("/subscribe?kind=commune&key=2")
    publish(readers.public, "petitions", "KN-0001")
    [answered] = readers.work(days=1)
    assert ("Đã cấp đủ." in answered, "bị trả lại" in answered) == (True, False)
    with street.change() as tx:
        give_back(tx, petition, "Sai sự thật", street.today)
    [corrected] = readers.work(days=1)
    assert "Sở Y tế trả lời, bị trả lại" in corrected
    assert readers.work(days=1) == []
