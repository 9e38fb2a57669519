"""A report is taken down once, and only its slip speaks for the person."""

import re
import secrets

import pytest

from hub.auth.service import Door
from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback import answers, dispatch, identity, store
from office.casework.feedback.counter import slips
from office.casework.feedback.counter.rules import kind_in, likeness, village_in
from office.casework.feedback.counter.tables import visits
from office.casework.feedback.tables import cases, looks, photos, reporters
from office.council.places.tables import communes
from office.kit.derived_columns import derived_values
from tests.hub.auth.hall import CLERK, HA
from tests.hub.web.guests import forms_of

COUNTER = "/office/feedback/counter"
SLIP = f"{COUNTER}/slip"
WELL = "Nước giếng có mùi tanh <b>"


def ask(who, what: str, files=None, **fields) -> dict:
    token = who.browser.get(f"{COUNTER}/lines").json()["token"]
    sent = {"data": fields | {"token": token}, "files": files, "headers": {"origin": who.origin}}
    return who.browser.post(f"{COUNTER}/{what}", **sent).json()


def line(slip: dict, **more) -> dict:
    own = {"key": secrets.token_hex(12), "code": slip["code"], "number": slip["number"]}
    return own | {"said": WELL} | more


@pytest.fixture
def home(street):
    """The commune's own committee, whose official sits at the counter."""
    row = {"kind": "commune", "name": "Ưu Lộc", "district": "", "group_name": "", "first_day": None}
    with street.change() as tx:
        tx.insert(communes, **row, **derived_values(communes, row))
    return street.found("UBND xã Ưu Lộc", HA, "commune")


@pytest.mark.parametrize(
    ("words", "kind"),
    [
        ("Gần cống, nước giếng đục, cả ngõ mất nước", "water"),
        ("den duong tat ca tuan", "power"),
        ("Cháu đến hỏi giấy tờ", None),
    ],
)
def test_the_words_suggest_a_kind(words, kind):
    assert getattr(kind_in(words), "meaning", None) == kind


def test_one_sign_alone_makes_no_likeness():
    assert not likeness("nước giếng tanh", "ống vỡ", same_kind=True, same_village=False)
    assert likeness("nước giếng tanh", "nuoc gieng duc", same_kind=True, same_village=False)


def test_a_village_is_known_however_it_is_typed():
    names = ("Thôn Bến Đò", "Thôn Đông", "Xóm Đồng")
    assert [village_in(it, names) for it in ("xom ben do", "dong")] == ["Thôn Bến Đò", "dong"]


@pytest.mark.slow
def test_slips_printed_without_network_arrive_once_with_their_own_day(street, home):
    house, printed = street.house, street.today
    block = ask(house.signed_in(HA, Door.DESK), "block", more="1")
    first = block["slips"][0]
    assert {it["code"][0] for it in block["slips"]} == {"9"}
    assert len({it["code"] for it in block["slips"]}) == slips.BLOCK
    promised = next(dues for ends, dues in block["days"] if block["now"] < ends)["water"]

    street.pass_days(3)
    clerk = house.signed_in(HA, Door.DESK)
    waiting = line(first, at=block["now"], commune=1, phone="0912 345 678", consents="1")
    photo = {"photo": ("photo.jpg", picture("water", mended=False).getvalue())}
    for _ in range(2):
        assert ask(clerk, "lines", photo, **waiting)["line"]["code"] == first["code"]
    case = street.case(1)
    assert (case.received_on, slips.format_spoken_day("vi", case.due)) == (printed, promised)
    assert (case.kind, case.place, case.channel) == ("water", "xã Ưu Lộc", "counter")
    assert len(house.rows(photos, "id")) == 1
    ((sealed, consents),) = house.rows(reporters, "contact", "consents")
    assert (identity.unseal_contact(street.seal, sealed).phone, consents) == ("0912345678", True)
    ask(clerk, "lines", **line(block["slips"][1], at=block["now"], said="Cháy nhà"))
    assert (
        slips.format_spoken_day("vi", street.case(2).due)
        == block["days"][0][1]["urgent"]
        != promised
    )


@pytest.mark.slow
def test_a_code_is_used_once_and_leads_to_the_case_that_it_has_joined(street, home):
    house = street.house
    clerk = house.signed_in(HA, Door.DESK)
    first, second, third = ask(clerk, "block", more="1")["slips"][:3]
    ask(clerk, "lines", **line(first, commune=1))
    for unfit in (line(first), line(second, number="1")):  # used before, and not from a block
        told = ask(clerk, "lines", **unfit)
        assert told["line"]["code"] in told["note"]
        assert told["line"]["code"] != unfit["code"]
    assert "Chưa ghi lời" in ask(clerk, "lines", **line(third, said=" "))["refused"]

    typed = {"said": "nuoc gieng duc", "commune": 1, "phone": "0912 345"}
    assert ask(clerk, "hint", **typed)["alike"] == []  # nothing is public yet
    street.do(store.amend, 1, title="Nước giếng có mùi", public=True)
    hint = ask(clerk, "hint", **typed)
    assert (hint["kind"], hint["odd_phone"]) == ("water", True)
    ask(clerk, "lines", **line(third, same=hint["alike"][0]["code"]))
    assert house.rows(cases, "same_as", "people")[::3] == [(None, 2), (1, 1)]
    clerk.open(SLIP)
    clerk.fill_in(SLIP, code=third["pairs"], number=third["number"])
    assert "Người báo đầu tiên" in clerk.text()


def taken_down(clerk):
    """Take a report without scripts, and return how its slip is shown at a counter."""
    clerk.open(COUNTER)
    assert clerk.fill_in(COUNTER, said="").status_code == 400
    clerk.fill_in(COUNTER, said=WELL, telephone="1")
    code, number = (re.search(f'slip="{it}">(.*?)<', clerk.page)[1] for it in ("pairs", "number"))

    def visit(who, **typed) -> str:
        who.open(SLIP)
        who.send(SLIP, **{"code": code, "number": number} | typed)
        return who.refusal()

    return visit


def test_only_the_slip_opens_the_question_and_replies(street, home):
    visit = taken_down(own := street.house.signed_in(HA, Door.DESK))
    assert (street.case(1).channel, street.case(1).commune) == ("telephone", 1)
    street.do(dispatch.ask, 1, "Giếng nhà ai?")
    assert not visit(own, number="")
    assert "Giếng nhà ai?" not in own.page
    assert not visit(own)
    assert "Giếng nhà ai?" in own.page
    assert "Chưa ghi lời" in visit(own, act="reply")
    visit(own, act="reply", words="Ngõ 4")
    assert street.house.rows(reporters, "reply") == [("Ngõ 4",)]


@pytest.mark.slow
def test_the_slip_reopens_and_confirms_but_not_through_the_lead(street, home):
    house, centre = street.house, street.house.clerk
    visit = taken_down(own := house.signed_in(HA, Door.DESK))
    street.do(dispatch.route, 1, home)
    street.answer(1, HA)
    street.do(answers.publish, 1)
    assert "không được ghi" in visit(own, act="confirm")
    assert "data:image/jpeg" in own.page
    assert "Chọn một mục" in visit(own, act="reopen")
    visit(own, act="reopen", ground="partly", words="Vẫn tanh")
    own.open("/office/cases/1")
    assert "Làm rồi nhưng chưa hết" in own.page
    assert "Vẫn tanh" not in own.page
    street.answer(1)
    street.do(answers.publish, 1)
    visit(centre, act="confirm", rating="4")
    assert (street.mark(1), street.case(1).rating) == ("confirmed", 4)
    acts = [it for it in house.rows(visits, "person", "act") if it[1] != "shown"]
    assert acts == [(HA, "reopen"), (CLERK, "confirm")]


@pytest.mark.both_databases
def test_only_the_centre_goes_by_a_phone_and_guessing_ends(street, home):
    street.answer(street.routed(contact=identity.Contact(phone="0912345678")))
    street.do(answers.publish, 1)
    house, code = street.house, street.case(1).code
    commune, centre = house.signed_in(HA, Door.DESK), house.clerk
    commune.open(f"{SLIP}?code=123")
    assert "Không có mã này" in commune.refusal()
    centre.open(SLIP)
    centre.send(SLIP, code=code, number="0912 345 678")
    assert "Việc này đã xong chưa?" in centre.text()
    assert house.rows(looks, "person") == [(CLERK,)]
    for guess in ("0912345678", slips.number_of(street.seal, code), "1", "2", "3"):
        commune.send(SLIP, code=code, number=guess, act="confirm")
        assert "không khớp" in commune.refusal()
    centre.send(SLIP, number="0912345678", act="confirm")
    assert ("năm lần" in centre.refusal(), street.mark(1)) == (True, "waiting")


def test_a_name_typed_as_the_village_stays_with_the_reporters_words(street, home):
    clerk = street.house.signed_in(HA, Door.DESK)
    slip = ask(clerk, "block", more="1")["slips"][0]
    ask(clerk, "lines", **line(slip, commune=1, village="nhà bà Lan", landmark="cuối ngõ"))
    assert street.case(1).village == ""
    assert street.house.rows(reporters, "landmark") == [("cuối ngõ, nhà bà Lan",)]


@pytest.mark.slow
def test_the_consent_does_not_promise_to_keep_a_name_out_of_the_words(street, home):
    clerk, said = street.house.signed_in(HA, Door.DESK), "Cống trước nhà tám lé, 12 ngõ Quạt bị tắc"
    slip = ask(clerk, "block", more="1")["slips"][0]
    ask(clerk, "lines", **line(slip, said=said, commune=1, consents="1"))
    centre, screen = street.house.clerk, "/office/feedback/1/screen"
    centre.open(screen)
    action = next(it for it in forms_of(centre.page) if screen in it)
    centre.fill_in(action, body=street.health.body, public="yes")
    assert (street.case(1).public, "tám lé" in street.case(1).text) == (True, True)
    assert "tên, số nhà trong đó có thể được đăng" in clerk.open(COUNTER).text
