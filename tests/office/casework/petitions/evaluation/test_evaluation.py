"""The committee judges answers one at a time, and the voters have the last word."""

import io

import pytest

from nghitruong.demo.office.petitions_evaluation import add_demo_voices
from office.casework.petitions import store
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.likeness.operations import judge
from office.casework.petitions.tables import answers
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.tabular.cells import format_value
from tests.office.casework.petitions.evaluation.province import DAY, Province

PILE, ASKED = "/office/petitions/evaluation", "/office/petitions/confirmations"


@pytest.fixture
def province(backoffice):
    return Province(backoffice)


def evaluate(visitor, petition, **fields):
    visitor.open(path := f"/office/petitions/{petition}/evaluate")
    return visitor.fill_in(path, **fields)


def say(visitor, petition, **fields):
    visitor.open(path := f"/office/petitions/{petition}/confirm")
    return visitor.fill_in(path, **fields)


def lands(visitor, answer):
    """Follow an answer to the page that is shown at last, and return its path."""
    path = ""
    while answer.status_code == 303:
        answer = visitor.open(path := answer.headers["location"])
    return path.partition("?")[0]


@pytest.mark.both_databases
def test_the_evaluator_chooses_the_result_and_can_take_it_back(province):
    first, second = province.petition(), province.petition(answered_on=province.today + 3 * DAY)
    member, soon = province.visitor("ban"), province.today + 20 * DAY
    assert "Đánh giá 2 trả lời" in member.open("/office").text
    path = lands(member, member.open(PILE))
    assert all(it in member.text() for it in ("1 trong 2", "sớm 2 ngày", "2 bác sĩ <b>."))
    assert ">sẽ nghiên cứu, tham mưu</span>" in member.page
    assert "Chọn một kết quả" in member.fill_in(path).text  # not the body's claim
    assert member.fill_in(path, result="planned").status_code == 400
    assert "sau hôm nay" in member.fill_in(path, result_due=format_value(province.today)).text
    assert province.of(first, "state", "result") == ("answered", "")

    sent = member.fill_in(path, result_due=format_value(soon), remark="Theo dõi tiếp.")
    assert lands(member, sent) == f"/office/petitions/{second}/evaluate"
    assert "Trễ hạn 3 ngày" in member.text()
    assert province.of(first, "result", "result_due", "confirmation") == ("planned", soon, "")
    assert province.house.rows(answers, "state", "verdict")[0] == ("accepted", "Theo dõi tiếp.")
    assert province.notices() == [("to1", "told"), ("uuloc", "told")]

    assert lands(member, member.fill_in(f"{PILE}?undo")) == path
    assert province.of(first, "state", "result") == ("answered", "")
    assert province.notices() == []


@pytest.mark.slow
def test_a_return_needs_a_reason_and_acts_once(province):
    petition, member, clerk = province.petition(), province.visitor("ban"), province.house.clerk
    clerk.open(path := f"/office/petitions/{petition}/evaluate")
    assert "Ghi lý do trả lại" in evaluate(member, petition, act="back").text
    page = member.page
    for _ in range(2):
        member.page = page
        sent = member.fill_in(path, act="back", remark="Chưa nêu thời hạn.", result="planned")
    assert lands(member, sent) == PILE
    state, result, again = province.of(petition, "state", "result", "due_again")
    assert (state, result) == ("returned", "")
    assert again >= province.today + 15 * DAY
    assert province.notices() == [("so", "returned")]
    assert "vừa có thay đổi" in clerk.fill_in(path, result="resolved").text

    member.fill_in(f"{PILE}?undo")
    assert province.of(petition, "state", "due_again") == ("answered", None)
    assert province.notices() == [("so", "not_returned")]


def test_nobody_judges_their_own_answer_or_another_committee_s(province):
    own, member = province.petition(), province.visitor("ban")
    member.open(path := f"/office/petitions/{own}/evaluate")
    with province.change() as tx:
        province.appoint(tx, "ban", "so")
    page = member.page
    for wish in ({"result": "resolved"}, {"act": "back", "remark": "Chưa đủ."}):
        member.page = page
        assert member.fill_in(path, **wish).status_code == 400
        assert "đơn vị bạn" in member.refusal()
    assert 'name="result"' not in member.page
    for visitor in (member, stranger := province.visitor("ban2")):
        assert "Không còn trả lời nào" in visitor.open(PILE).text
    assert "bác sĩ" not in stranger.open(path).text
    assert province.of(own, "state") == ("answered",)


def test_evidence_is_for_those_who_judge_the_petition(province):
    petition, house = province.petition(), province.house
    digest = save_file(house.office, house.doors.settings, io.BytesIO(b"%PDF-1.4"), house.now)
    with province.change() as tx:
        attach(tx, answers.name, 1, digest, "nghiem-thu.pdf")
    member, path = province.visitor("ban"), f"/office/petitions/{petition}/evaluate"
    assert f'{path}/files/1" target="_blank">nghiem-thu.pdf' in member.open(path).text
    assert member.open(f"{path}/files/1").content == b"%PDF-1.4"
    assert member.open(f"{path}/files/2").status_code >= 400
    assert province.visitor("ban2").open(f"{path}/files/1").status_code >= 400


@pytest.mark.slow
def test_a_day_that_has_come_brings_a_petition_back(province):
    planned, clerk = {"state": "evaluated", "result": "planned"}, province.house.clerk
    province.petition(**planned, result_due=province.today + DAY)
    province.petition(**planned, result_due=province.today, source="archive")
    come = province.petition(**planned, result_due=province.today)
    assert "Xem lại 1 kiến nghị đã đến ngày hẹn" in clerk.open("/office").text
    assert lands(clerk, clerk.open(f"{PILE}?only=come")) == f"/office/petitions/{come}/evaluate"
    clerk.open(path := f"/office/petitions/{come}/confirm")
    clerk.fill_in(f"{path}?ask", asks="yes")
    assert province.notices() == [("to1", "asked"), ("uuloc", "asked")]
    evaluate(clerk, come, act="back", remark="Quá hẹn.")
    assert province.of(come, "state", "result_due", "confirmation") == ("returned", None, "")
    assert province.house.rows(answers, "verdict") == [("Quá hẹn.",)]


@pytest.mark.slow
def test_every_place_of_a_family_is_asked_and_one_denial_reopens_it(province):
    lead, member = province.petition(), province.visitor("ban")
    merged = {"state": "merged", "merged_into": lead}
    province.petition("Tân Hoà", district="Huyện Phong Trầm", **merged)
    other = province.petition("Khe Sến", **merged)
    here, there = province.visitor("uuloc"), province.visitor("khesen")
    assert "bác sĩ" not in here.open(f"/office/petitions/{lead}/confirm").text
    evaluate(member, lead, result="resolved")
    assert province.notices() == [("khesen", "asked"), ("to1", "asked"), ("uuloc", "asked")]
    assert "Hỏi cử tri về 1 kiến nghị" in here.open("/office").text
    assert here.open(ASKED).text.count("thiếu bác sĩ") == 1

    assert "không ghi được" in say(here, lead, word="done", place=str(other)).text
    assert "Khe Sến" not in here.page
    here.follow(say(here, lead, word="done"))
    assert province.of(lead, "confirmation") == ("asked",)
    assert "còn chưa xong" in say(there, other, word="not_done").text
    assert "Ưu Lộc" not in there.page
    there.follow(say(there, lead, word="not_done", remark="Bác sĩ chưa về."))
    assert province.of(lead, "confirmation", "confirmed_on") == ("not_done", province.today)
    assert ("ban", "denied") in province.notices()


@pytest.mark.slow
def test_after_a_return_only_those_who_denied_are_asked_again(province):
    lead, member, there = province.petition(), province.visitor("ban"), province.visitor("khesen")
    other = province.petition("Khe Sến", state="merged", merged_into=lead)
    evaluate(member, lead, result="resolved")
    say(province.visitor("uuloc"), lead, word="done")
    say(there, lead, word="not_done", remark="Bác sĩ chưa về.")
    assert "Bác sĩ chưa về." in member.open(lands(member, member.open(PILE))).text
    assert "Ghi rõ vì sao" in evaluate(member, lead, result="resolved").text
    evaluate(member, lead, act="back", remark="Cử tri nói chưa xong.")
    assert 'name="word"' not in there.open(f"/office/petitions/{lead}/confirm").text
    with province.change() as tx:
        store.move(tx, lead, "answered")
        province.answer(tx, lead, "Bác sĩ đã về.")
    evaluate(member, lead, result="resolved")
    assert [word for (word,) in province.house.rows(voices, "word")] == ["done", "asked"]

    with province.change() as tx:
        judge(tx, other, lead, "unmerged")
        assert store.load_petition(tx.connection, lead).confirmation == "done"
    assert "bác sĩ" not in there.open(ASKED).text


@pytest.mark.slow
def test_a_commune_never_confirms_its_own_answer(province):
    petition, clerk = province.petition(body="UBND xã Ưu Lộc"), province.house.clerk
    evaluate(clerk, petition, result="resolved")
    assert province.notices() == [("to1", "asked")]
    commune, path = province.visitor("uuloc"), f"/office/petitions/{petition}/confirm"
    assert "bác sĩ" not in commune.open(path).text + commune.open(ASKED).text
    with province.change() as tx:
        province.appoint(tx, "uuloc", "to1")
    assert 'name="word"' not in commune.open(path).text
    assert 'name="word"' in province.visitor("to1").open(path).text

    clerk.follow(say(clerk, petition, word="done", way="meeting"))
    assert province.house.rows(voices, "word", "way") == [("done", "meeting")]
    assert province.of(petition, "confirmation") == ("done",)
    clerk.fill_in(f"{path}?undo")
    assert province.of(petition, "confirmation", "confirmed_on") == ("asked", None)
    assert "Đang hỏi cử tri" in clerk.open(ASKED).text


def test_the_demonstration_has_a_denial_and_a_day_that_has_come(province):
    province.petition(state="evaluated", result="resolved", confirmation="not_done")
    province.petition(state="evaluated", result="planned")
    add_demo_voices(province.house.site)
    assert "1 trong 2" in (clerk := province.house.clerk).open(clerk.follow(clerk.open(PILE))).text
    assert "vẫn mục" in clerk.text()
