"""A petition's way from a commune to its province and back."""

from datetime import date, timedelta

import msgspec
import pytest
from msgspec.structs import replace

from db.engine import write
from hub.errors import UserError
from nghitruong.demo.communes import add_commune_data
from office.administration.profile.operations import switch_modules
from office.casework.petitions import store
from office.casework.petitions.evaluation.operations import give_back
from office.casework.petitions.likeness.lineage import merge, split
from office.casework.petitions.passing.province import join_answers
from office.casework.petitions.rules import Result, State
from office.casework.petitions.store import PATH
from office.casework.petitions.tables import answers, petitions
from office.kit.notices.tables import notice
from office.kit.registry import erase_subjects
from office.papers.exchange.edxml.messages import Attachment, Organ
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.ends.axis import AxisEnd
from office.papers.exchange.level_messages import DATA_FILE, PassedAnswer
from office.papers.exchange.outbox import fault_of
from office.papers.exchange.tables import inbox, outbox, totals
from tests.hub.auth.hall import CLERK
from tests.office.casework.petitions.sending.desk import HEALTH
from tests.office.papers.exchange import province as councils
from tests.office.papers.exchange.bodies_helpers import axis
from tests.office.papers.exchange.councils import rounds
from tests.office.papers.exchange.province import (
    AN_HOA,
    PROVINCE,
    ROAD,
    STRANGER,
    TAN_PHU,
    province,
)

__all__ = ["axis", "province"]


@pytest.fixture(autouse=True)
def no_stamps(monkeypatch):
    """Laying a text file out as pages, to look for a stamp, is slow."""
    monkeypatch.setattr("office.papers.exchange.packages.is_stamped", lambda *_: False)


@pytest.fixture
def both(province):
    """The commune has passed up its first petition, which is the province's first too."""
    upper, commune = province.open(PROVINCE), province.open(TAN_PHU)
    commune.pass_up(commune.add_petition())
    rounds(upper, commune)
    return upper, commune


def answer(council: councils.Level, petition: int, text: str) -> None:
    if council.desk.read(petition, "state") == ("received",):
        council.desk.amend(petition, state="classified", level="province", body=HEALTH)
        council.desk.send(petition)
    said = {"text": text, "claim": "in_progress", "day": f"{council.desk.today:%d/%m/%Y}"}
    council.press(f"{PATH}/{petition}/answer", act="send", claim_due=promised(council), **said)


def promised(council: councils.Level) -> str:
    return f"{council.desk.today + timedelta(days=90):%d/%m/%Y}"


def accept(council: councils.Level, petition: int) -> None:
    council.press(f"{PATH}/{petition}/evaluate", result="in_progress", result_due=promised(council))
    council.round()


def settle(council: councils.Level, petition: int, text: str) -> None:
    answer(council, petition, text)
    accept(council, petition)


def notices(council: councils.Level) -> list[str]:
    return [key for person, key in council.rows(notice, "person", "key") if person == CLERK]


@pytest.mark.both_databases
def test_it_arrives_with_its_origin_and_only_an_accepted_answer_comes_back(both):
    upper, commune = both
    assert upper.rows(petitions, "text", "place", "source", "reference", "state") == [
        (ROAD, "xã Tân Phú", "commune", "KN-0001", "received")
    ]
    assert "Nhận trực tiếp · thôn Ba" in upper.shows(f"{PATH}/1")
    assert "<b>hỏng" not in upper.clerk.page
    assert "Cấp tỉnh đã nhận lúc" in commune.shows(f"{PATH}/1")

    answer(upper, 1, "Đã vá xong. Liên hệ 0912 345 678.")
    rounds(upper, commune)
    assert commune.rows(answers, "text") == []
    accept(upper, 1)
    commune.round()
    ((body, text, state),) = commune.rows(answers, "body", "text", "state")
    assert (body, state) == (HEALTH, "sent")
    assert text.startswith("Đã vá xong")
    assert "0912" not in text
    assert notices(commune) == ["passing.notice_answered"]
    accept(commune, 1)
    assert commune.desk.read(1, "state", "result") == ("evaluated", "in_progress")
    assert "Đã báo về cấp xã" in upper.shows(f"{PATH}/1")
    assert "Trả lời kiến nghị của cấp xã" in upper.shows("/office/exchange?view=sent")
    assert "KN-0001" in upper.shows("/office/exchange/in/1")


def test_personal_data_leaves_only_with_the_clerks_tick(province):
    commune = province.open(TAN_PHU)
    petition = commune.add_petition(f"{ROAD} Gọi 0912 345 678.")
    commune.clerk.open(path := f"{PATH}/{petition}/pass-up")
    assert commune.clerk.fill_in(path).status_code == 400
    commune.pass_up(petition, text=ROAD)
    (package,) = (province.post / PROVINCE.code).iterdir()
    files = [file.content.decode() for file in read(package.read_bytes()).attachments]
    assert [(ROAD in file, "0912" in file) for file in files] == [(True, False)] * 2
    assert commune.clerk.open(path).headers["location"] == f"{PATH}/{petition}"  # not twice


@pytest.mark.slow
def test_repeated_and_reordered_packages_change_nothing(province):
    commune, upper = province.open(TAN_PHU), province.open(PROVINCE)
    commune.pass_up(commune.add_petition())
    (passed,) = upper.take_post()
    upper.get(passed, passed, passed + b"\n")
    assert len(upper.rows(petitions, "id")) == 1
    settle(upper, 1, "Sẽ vá.")
    settle(upper, 1, "Đã vá.")
    receipt, first, second = commune.take_post()
    commune.get(second, first, receipt, second + b"\n")
    assert commune.rows(answers, "text") == [("Đã vá.",)]
    assert notices(commune) == ["passing.notice_answered"]
    assert "waiting" not in {state for (state,) in commune.rows(inbox, "state")}


@pytest.mark.slow
def test_a_corrected_answer_is_evaluated_anew_and_a_withdrawn_one_is_returned(both):
    upper, commune = both
    for text in ("Sẽ vá.", "Sẽ vá trong quý II."):
        settle(upper, 1, text)
        commune.round()
    accept(commune, 1)
    settle(upper, 1, "Đã vá.")
    commune.round()
    assert commune.rows(answers, "text", "state") == [
        ("Sẽ vá trong quý II.", "accepted"),
        ("Đã vá.", "sent"),
    ]
    assert commune.desk.read(1, "state") == ("answered",)

    commune.pass_up(second := commune.add_petition("Cầu yếu."))
    upper.round()
    settle(upper, 2, "Cầu tốt.")
    commune.round()
    accept(commune, second)
    with upper.change() as tx:
        give_back(tx, 2, "Chưa đúng", upper.desk.today)
    rounds(upper, commune)
    assert commune.desk.read(second, "state", "result") == ("returned", "")
    assert notices(commune)[-1] == "passing.notice_withdrawn"


@pytest.mark.slow
def test_a_returned_petition_is_free_again_and_can_be_passed_anew(both):
    upper, commune = both
    upper.press(f"{PATH}/1/send-back", reason="Đường do xã quản lý")
    rounds(upper, commune)
    assert upper.desk.read(1, "state", "result") == ("evaluated", "explained")
    assert commune.desk.read(1, "state", "body") == ("received", "")
    assert "Đường do xã quản lý" in commune.shows(f"{PATH}/1")
    assert notices(commune) == ["answering.notice_declined"]
    commune.pass_up(1)
    upper.round()
    assert upper.rows(petitions, "state") == [("evaluated",), ("received",)]


@pytest.mark.slow
def test_a_merged_or_split_petition_gets_the_answers_of_what_it_became(both):
    upper, commune = both
    head = upper.add_petition("Cầu yếu.")
    with upper.change() as tx:
        road, bridge = split(tx, 1, ["Đường hỏng.", "Cầu hỏng."])
        merge(tx, bridge, head)
    settle(upper, road, "Đã vá đường.")
    commune.round()
    assert commune.rows(answers, "text") == []
    settle(upper, head, "Đã sửa cầu.")
    commune.round()
    assert commune.rows(answers, "text") == [(f"{HEALTH}: Đã vá đường.\n\n{HEALTH}: Đã sửa cầu.",)]


def test_a_joint_answer_is_as_far_as_its_slowest_part():
    done = PassedAnswer(body="A", text="", result=Result.RESOLVED)
    planned = PassedAnswer(body="B", text="", result=Result.PLANNED, result_due=date(2027, 6, 30))
    joint = join_answers([done, planned])
    assert (joint.body, joint.result, joint.result_due) == ("A; B", "planned", date(2027, 6, 30))


@pytest.mark.slow
def test_a_petition_that_becomes_a_letter_leaves_no_package(both):
    upper, commune = both
    with upper.change() as tx:
        erase_subjects(tx, ["petition:1"])
        store.move(tx, 1, State.MOVED)
    rounds(upper, commune)
    assert upper.rows(inbox, "raw") == [(None,)]
    assert "quy trình đơn thư" in commune.shows(f"{PATH}/1")
    with commune.change() as tx:
        erase_subjects(tx, ["petition:1"])
    assert commune.rows(outbox, "envelope") == [("",)]


@pytest.mark.slow
def test_any_other_petition_waits_for_the_clerk(province):
    upper, commune = province.open(PROVINCE), province.open(TAN_PHU)
    commune.pass_up(commune.add_petition())
    genuine = read(upper.take_post()[0])
    text, data = genuine.attachments
    changes = [
        {"sender": Organ(STRANGER.code, STRANGER.name)},
        {"to": (Organ("H6"),)},
        {"attachments": (text, Attachment(DATA_FILE, b'{"type": "petition", "text": 1}'))},
        {"attachments": (text, data, Attachment("a.bin", b"\0\1"))},
    ]
    for number, change in enumerate(changes):
        upper.get(serialize_message(replace(genuine, id=f"other {number}", **change)))
    with upper.change() as tx:
        switch_modules(tx, off=["petitions"])
    upper.get(serialize_message(genuine))
    assert upper.rows(inbox, "state") == [("waiting",)] * 5
    assert upper.rows(petitions, "id") == []

    commune.round()
    assert "Đã đến văn thư cấp tỉnh" in commune.shows(f"{PATH}/1")
    upper.press("/office/exchange/in/5/refuse", ground="other", reason="Gửi bằng công văn")
    rounds(upper, commune)
    assert commune.desk.read(1, "state") == ("received",)


def test_only_the_superior_answers_and_only_what_it_was_sent(both):
    upper, commune = both
    settle(upper, 1, "Đã vá.")
    (genuine,) = map(read, commune.take_post())
    neighbour = replace(genuine, sender=Organ(AN_HOA.code, AN_HOA.name))
    unasked = replace(genuine, answers=(replace(genuine.answers[0], id="H5.002,another"),))
    commune.get(*map(serialize_message, (neighbour, unasked)))
    assert commune.rows(inbox, "state")[1:] == [("waiting",)] * 2
    assert commune.rows(answers, "id") == []


def test_a_package_that_did_not_leave_is_sent_again(province):
    commune = province.open(TAN_PHU)
    commune.press(f"{PATH}/{commune.add_petition()}/pass-up")
    with write(commune.office) as connection:
        refused = fault_of(UserError("ends.gone"))
        connection.execute(outbox.update().values(ended_at=commune.now, fault=refused))
    commune.clerk.open(f"{PATH}/1")
    assert commune.clerk.fill_in(f"{PATH}/1/send-again").is_redirect
    commune.round()
    assert len(list((province.post / PROVINCE.code).iterdir())) == 1


def test_the_demonstration_reaches_the_province(province):
    upper = province.open(PROVINCE)
    for agency in (TAN_PHU, AN_HOA):
        commune = province.open(agency)
        add_commune_data(
            commune.office, commune.doors.settings, commune.now, share=agency is TAN_PHU
        )
    upper.round()
    assert upper.rows(petitions, "place") == [("xã Tân Phú",), ("phường An Hòa",)]
    with upper.office.connect() as connection:
        assert [(row.code, row.overdue) for row in connection.execute(totals.select())] == [
            (TAN_PHU.code, 1)
        ]


@pytest.mark.slow
def test_the_way_is_the_same_over_an_axis(province, axis):
    for agency in (PROVINCE, TAN_PHU):
        AxisEnd(axis.url, agency.code).register(agency)
    upper, commune = (province.open(it, exchange_url=axis.url) for it in (PROVINCE, TAN_PHU))
    commune.pass_up(commune.add_petition())
    upper.round()
    settle(upper, 1, "Đã vá.")
    commune.round()
    assert commune.rows(answers, "text") == [("Đã vá.",)]
    assert list(province.post.glob("H5*")) == []


@pytest.mark.parametrize("result", Result)
def test_an_answer_travels_with_any_result(result):
    answer = PassedAnswer(body="Sở Y tế", text="", result=result)
    assert msgspec.json.decode(msgspec.json.encode(answer), type=PassedAnswer) == answer
