"""The steps of a letter and the masking of its writer, without a database."""

import unicodedata
from datetime import date

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from office.casework.letters.rules import (
    STEPS,
    Act,
    Kind,
    State,
    first_eligibility,
    limit_of,
    open_steps,
    starts_limit,
    state_after,
    suggest_next_action,
)
from office.casework.letters.tables import Letter
from office.text.privacy.redaction import Writer, mask_writer

TODAY = date(2026, 11, 30)
USUAL = {"state": "received", "kind": "complaint", "eligibility": "eligible", "relation": ""}
USUAL |= {"originals": "none", "due": TODAY, "source": "post"}
LETTER = Letter.from_mapping(dict.fromkeys(Letter.__struct_fields__) | USUAL)
WRITER = Writer(
    name="Bà Nguyễn Thị Hòa",
    address="Số 12 Lê Lợi, xã Ưu Lộc",
    phone="0912345678",
    id_number="001234567890",
    representatives="1. Đỗ Văn Hưởng, xã Ưu Lộc, 0987 000 111",
)


@pytest.mark.parametrize(
    ("facts", "act"),
    [
        ({}, Act.TRANSFER),
        ({"kind": "mixed"}, Act.GUIDE),
        ({"eligibility": "unsigned", "due": date.max}, Act.FILE),
        ({"relation": "duplicate"}, Act.FILE),
        ({"relation": "repeat"}, Act.URGE),
        ({"state": "monitoring"}, Act.ANSWER),
        ({"state": "monitoring", "due": date(2026, 11, 29)}, Act.URGE),
        ({"state": "monitoring", "due": None}, Act.RESUME),
        ({"state": "evaluated"}, Act.TELL),
        ({"state": "evaluated", "eligibility": "anonymous"}, Act.CLOSE),
        ({"eligibility": "unsigned", "source": "online", "due": date.max}, None),
        ({"eligibility": "unsigned", "source": "online", "due": TODAY}, Act.FILE),
        ({"state": "closed"}, None),
        ({"state": "closed", "originals": "held"}, Act.HAND_BACK),
    ],
)
def test_the_usual_step_is_proposed(facts, act):
    assert suggest_next_action(replace(LETTER, **facts), TODAY) == act


def test_a_transferred_letter_closes_only_after_an_answer_was_evaluated():
    closing = {state for state, steps in STEPS.items() if State.CLOSED in steps.values()}
    assert closing == {State.RECEIVED, State.EVALUATED, State.TOLD}
    assert (
        state_after(replace(LETTER, state="monitoring", originals="held", due=None), Act.HAND_BACK)
        == State.MONITORING
    )
    with pytest.raises(UserError):
        state_after(replace(LETTER, state="monitoring", originals="none", due=None), Act.HAND_BACK)


def test_urging_gives_no_new_time_and_a_closed_letter_has_no_limit():
    assert starts_limit("received", Act.URGE)
    assert not starts_limit("monitoring", Act.URGE)
    assert {limit_of(kind, "closed") for kind in Kind} == {None}


@pytest.mark.parametrize(
    ("typed", "left"),
    [
        ("Đơn của NGUYỄN THỊ HOÀ.", "Đơn của […]."),
        (unicodedata.normalize("NFD", "Nguyễn  Thị\nHòa kể"), "[…] kể"),
        ("don_nguyen_thi_hoa.pdf", "don_[…].pdf"),
        ("Bà Hoà và ông Hưởng (Do Van Huong)", "Bà […] và ông […] ([…])"),
        ("gọi +84 912.345.678 hoặc 0987000111", "gọi […] hoặc […]"),
        ("CCCD 001 234 567 890, ở số 12 Lê Lợi", "CCCD […], ở […]"),
        ("Chị N.T. Hoà, tức Nguyễn Hòa, ở 12 Lê Lợi", "Chị […], tức […], ở […]"),
        ("email:meo77@gmail.com, hoant@tinh.gov.vn.", "email:[…], […]."),
        ("thanhtra@tinh.gov.vn, https://hop.test/a@b.vn, Nguyễn Hòa Bình, nguyên hóa", None),
        ("Đơn do Hoà nộp, có Hưởng đi cùng", "Đơn do […] nộp, có […] đi cùng"),
        ("Hòa giải ở thôn Hòa, bên sông Hương, do Hoa và Lê Văn Hòa làm", None),
        ("Ông Hòa Văn Tám ở xã Ưu Lộc gây ảnh hưởng, đã hòa giải", None),
    ],
)
def test_a_writer_is_masked_however_they_are_typed(typed, left):
    assert mask_writer(WRITER, typed) == (left or typed)
    assert "Hòa" not in repr(WRITER)


@pytest.mark.parametrize(
    ("typed", "left"),
    [
        ("Ông Bảy, tức Quang Bảy, tố cáo", "Ông […], tức […], tố cáo"),
        ("quang bay, QUANG BẢY, QuangBay, Bảy Tạ", "[…], […], […], […]"),
        ("Bảy kể. Gặp Bay (Tạ Quang), ông bảy, họ Tạ", "[…] kể. Gặp […] ([…]), ông […], họ […]"),
        ("Ông Lê Quang Bảy và bà Tạ Thị Mai lấy bảy tấn ở xã Quang Trung hôm thứ Bảy", None),
    ],
)
def test_every_part_of_a_denouncers_name_is_masked(typed, left):
    assert mask_writer(Writer(name="Tạ Quang Bảy"), typed, protected=True) == (left or typed)


def test_markup_after_a_name_does_not_keep_it_in_the_text():
    writer = Writer(name="Tạ Quang Bảy <b>x</b>")
    assert mask_writer(writer, "Tạ Quang Bảy, tức Quang Bảy") == "[…], tức […]"


@pytest.mark.parametrize("word", ["a", "_"])
def test_masking_ends_for_a_name_of_one_repeated_word(word):
    """A pattern that can match a word in two ways needs 2^60 steps here."""
    text = f"{word} " * 60 + "c"
    assert mask_writer(Writer(name=f"x {f'{word} ' * 60}b"), f"x {text}") == f"x {text}"


@pytest.mark.parametrize(
    ("source", "name", "eligibility"),
    [("online", "", "anonymous"), ("online", "Hòa", "unsigned"), ("post", "Hòa", "eligible")],
)
def test_a_letter_from_another_register_starts_as_its_sender_left_it(source, name, eligibility):
    assert first_eligibility(source, name) == eligibility


def test_a_suspended_letter_is_resumed_and_not_urged():
    running = replace(LETTER, state="monitoring")
    steps = {Act.URGE, Act.SUSPEND, Act.RESUME}
    assert steps & open_steps(running).keys() == {Act.URGE, Act.SUSPEND}
    assert steps & open_steps(replace(running, due=None)).keys() == {Act.RESUME}
