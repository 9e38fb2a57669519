"""A password is the same in every Unicode form and spelling, and none may be easy to guess."""

import random
import string
from unicodedata import normalize

import pytest
from argon2 import PasswordHasher

from db.engine import write
from hub.auth import accounts, credentials, passwords
from hub.auth.unicode_forms import all_forms, password_forms
from hub.web.links import read_new_password
from tests.hub.auth.hall import ADMIN, CLERK, HA, THE_HUB, refused
from tests.hub.auth.levels_helpers import log_in, set_password

COMPOSED = "Chiếc lược ặ ở 12 độ"
FORMS = {
    "composed": COMPOSED,
    "decomposed": normalize("NFD", COMPOSED),
    "windows": "Chiê\u0301c lươ\u0323c ă\u0323 ơ\u0309 12 đô\u0323",
}


def row_of(hall, person=CLERK):
    with hall.engine.connect() as connection:
        return accounts.get_row(connection, person)


def weakness(hall, password):
    error = passwords.weakness(hall.doors.settings, row_of(hall), password)
    return error and error.reason


def store_as_typed(hall, **columns):
    """Hash as release 0.4.0 did, only faster."""
    hasher = PasswordHasher(time_cost=1, memory_cost=8, parallelism=1)
    hashes = {name: hasher.hash(typed) for name, typed in columns.items()}
    with write(hall.engine) as connection:
        accounts.update_row(connection, CLERK, **hashes)


@pytest.mark.parametrize("stored", FORMS)
def test_a_stored_password_opens_in_every_form_and_keeps_its_age(hall, stored):
    hall.staff(CLERK)
    set_at = row_of(hall)["password_set_at"]
    for typed in FORMS.values():
        store_as_typed(hall, password=FORMS[stored])
        assert refused(lambda: log_in(hall, CLERK, "Chiec luoc a o 12 do"))
        assert log_in(hall, CLERK, typed).session.person == CLERK
    assert row_of(hall)["password_set_at"] == set_at


def test_one_stored_in_mixed_forms_opens_as_typed_and_from_then_on_in_any(hall):
    mixed = f"{COMPOSED[:5]}{FORMS['decomposed'][7:]}"
    hall.staff(CLERK)
    store_as_typed(hall, password=mixed)
    log_in(hall, CLERK, mixed)
    assert log_in(hall, CLERK, COMPOSED).session.person == CLERK


@pytest.mark.parametrize("stored", FORMS)
def test_another_form_is_no_new_password(hall, stored):
    hall.staff(CLERK)
    hall.set(password_history=2)
    store_as_typed(hall, password="another one", former_passwords=FORMS[stored])
    for typed in FORMS.values():
        assert refused(lambda it=typed: set_password(hall, CLERK, it)) == "doors.password_used"


def test_the_forms_count_and_compare_as_one(hall):
    assert weakness(hall, normalize("NFD", "Đệ Ngũ 1!")) == "doors.password_short"
    assert read_new_password({"password": FORMS["windows"], "again": COMPOSED}) == COMPOSED
    set_password(hall, CLERK, FORMS["windows"])
    session = log_in(hall, CLERK, COMPOSED).session
    proof = credentials.Proof(FORMS["windows"], hall.code())
    arguments = hall.doors, session, proof, COMPOSED, "", hall.now
    assert refused(lambda: credentials.change_password(*arguments)) == "doors.password_same"


def test_a_user_name_and_a_pin_are_the_same_in_every_form(hall):
    new = accounts.NewAccount(person="VP9", name="Hà", login=normalize("NFD", "hà.lê"))
    accounts.add(hall.doors, new, THE_HUB, hall.now)
    assert accounts.find_by_identifier(hall.doors, "Hà.Lê").person == "VP9"
    assert accounts.find_by_identifier(hall.doors, "ADMIN").person == ADMIN
    full_width = "".join(chr(ord(digit) + 0xFEE0) for digit in hall.pin_of(HA))
    assert hall.enter(HA, full_width, "tablet").session.person == HA


SPELLINGS = "Hòa khỏe, THỦY quý hoàng 7", "Hoà khoẻ, THUỶ quý hoàng 7"


@pytest.mark.slow
@pytest.mark.parametrize("stored", [*SPELLINGS, normalize("NFD", SPELLINGS[0])])
def test_a_stored_password_opens_with_either_placing_of_its_tones(hall, stored):
    hall.staff(CLERK)
    for typed in (SPELLINGS[0], normalize("NFD", SPELLINGS[1])):
        store_as_typed(hall, password=stored)
        assert refused(lambda: log_in(hall, CLERK, SPELLINGS[0].replace("Hòa", "Hóa")))
        assert log_in(hall, CLERK, typed).session.person == CLERK


def test_a_new_password_is_the_same_with_either_placing(hall):
    old, new = SPELLINGS
    assert read_new_password({"password": old, "again": new}) == new
    set_password(hall, CLERK, "Hòa khoẻ, THỦY quý hoàng 7")
    session = log_in(hall, CLERK, new).session
    arguments = hall.doors, session, credentials.Proof(old, hall.code()), new, "", hall.now
    assert refused(lambda: credentials.change_password(*arguments)) == "doors.password_same"


def test_only_a_tone_with_two_places_costs_more_hashes():
    for typed in ("plain text 123", COMPOSED, "quý toàn hoặc Huỳnh xoáy thuyền"):
        assert password_forms(typed) == all_forms(typed)
    assert len(password_forms("hòa " * 40)) == len(password_forms("HoàNam")) == 4


@pytest.mark.parametrize("level", ["", "3"])
def test_names_places_and_patterns_with_a_number_are_refused(hall, level):
    if level:
        hall.set(security_level=level)
    else:
        assert weakness(hall, "123456789012") == "doors.password_common"
    easy = (
        *("Nguyen@123456", "Michael@123456", "Hanoi@2027123", "Abcd@12345678", "Aa@1234567890"),
        *("NguyenVanAn@1975", "Trần Thị Hoa 1980!", "Đà Nẵng 29/03/1975", "Saigon#8362915"),
        *("H@iphong.2027", "HdndQuangNinh@21", "Anhyeuem@1314", "Qwerty!@#123456", "Aa1!Aa1!Aa1!"),
        *("Jennifer.Pham.88", "Tuan.Tuan@19051990", "Zx@020919451945", "Summer@20272027"),
        *(normalize("NFD", "Nghệ An @ 2027 37"), "\uff2eguyen@123456"),
    )
    assert [it for it in easy if weakness(hall, it) != "doors.password_common"] == []


def test_a_level_takes_sentences_and_nearly_all_random_passwords(hall):
    hall.set(security_level="3")
    sentences = COMPOSED, "Hà Nội mùa này vắng 3 cơn mưa", "Con mèo ăn 2 bát phở", "7#K9$2q!4@8%"
    assert [it for it in sentences if weakness(hall, it)] == []
    choices, alphabet = random.Random(1).choices, string.ascii_letters + string.digits + "!@#$%&*"
    made = ["".join(choices(alphabet, k=12)) for _ in range(500)]
    assert [weakness(hall, it) for it in made].count("doors.password_common") <= 5
