"""What is suggested in a new installation, and how the council's decisions change it."""

from datetime import date
from unicodedata import normalize

import pytest

from office.casework.petitions import store
from office.casework.petitions.triage.reasons import reasons
from office.casework.petitions.triage.suggestions import Guesser
from office.council.units.tables import mergers
from office.kit.changes import change
from office.kit.council.profile import CouncilLevel, Profile, call_with_profile
from office.kit.council.workspace import DELEGATION_WORK, call_in_workspace
from office.kit.rights.tables import unit
from office.kit.tabular.words import normalize_text
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.petitions.triage.helpers import SAID, add_unit

PLACE = {"commune": None, "place": "xã Ưu Lộc"}
DOCTOR, FERRY = "Đề nghị tỉnh cử bác sĩ về trạm y tế.", "Bến đò ngang thiếu áo phao"
# The level, the body that is filled in, and the body if the province is chosen.
BY_WORDS = {
    DOCTOR: ("province", "Sở Y tế", "Sở Y tế"),
    "Trạm y tế xã không có bác sĩ.": ("", "", "Sở Y tế"),
    "Thuỷ lợi xuống cấp": ("", "", "Sở Nông nghiệp và Môi trường"),
    "Đề nghị UBND xã sửa đèn đường.": ("commune", "UBND xã Ưu Lộc", "Sở Xây dựng"),
    "Đề nghị UBND xã sửa tỉnh lộ 9.": ("", "", "Sở Xây dựng"),
    "Đề nghị Chính phủ mở rộng quốc lộ 1.": ("central", "", "Sở Xây dựng"),
    "Đề nghị Tỉnh ủy hướng dẫn.": ("other", "", None),
    "Đề nghị bổ sung tiền theo quy định của Chính phủ.": ("", "", None),
    "Đề nghị xã hội hóa bể bơi.": ("", "", None),
    "Thiếu bác sĩ và giáo viên.": ("", "", None),
    "Đề nghị cho dân xã Chợ Chu biết kế hoạch.": ("", "", None),
    "": ("", "", None),
}


@pytest.fixture
def tx(office_db):
    with change(office_db, THE_HUB, 0) as tx:
        yield tx


def decide(tx, text, level="province", body="Cảng vụ", **more):
    return store.add(tx, text=text, **SAID, state="sent", level=level, body=body, **more)


def variants(subject, count):
    """Texts that share their subject and no other word."""
    return [" ".join([subject, *(f"{letter}{n}" for letter in "abcdefgh")]) for n in range(count)]


def suggested(tx, text, **more):
    guess = Guesser(tx.connection).guess(text, PLACE, **more)
    return guess.level, guess.body


def test_a_new_installation_suggests_from_the_addressee_and_the_fields(tx):
    guesser = Guesser(tx.connection)
    for clean, wanted in BY_WORDS.items():
        for text in (clean, normalize("NFD", clean), clean.upper(), normalize_text(clean)):
            guess = guesser.guess(text, PLACE)
            assert (guess.level, guess.body, guess.bodies.get("province")) == wanted, text
            assert "".join(piece for piece, _ in guess.marked) == normalize("NFC", text)
    guess = guesser.guess("Đề nghị xã phát thẻ bảo hiểm y tế.", PLACE)
    assert (guess.field, guess.helping) == ("Y tế", "Bảo hiểm xã hội tỉnh")
    assert "only on sample petitions" in next(reasons("en", guess)).record
    assert "province" not in guesser.guess(DOCTOR, PLACE, but={"Sở Y tế"}).bodies


def test_a_practice_is_suggested_once_it_has_proved_itself(tx):
    *earlier, last, new = variants(FERRY, 15)
    for text in earlier:
        decide(tx, text)
    assert suggested(tx, new) == ("", "")
    decide(tx, last)
    assert suggested(tx, new) == ("province", "Cảng vụ")
    reason = next(reasons("en", Guesser(tx.connection).guess(new, PLACE)))
    assert reason.why == "So decided for 5 of 5 similar petitions"
    assert reason.record == "Such evidence was right in 12 of 12 cases."
    assert reason.decisions[0].code == "KN-0014"
    assert call_in_workspace(DELEGATION_WORK, suggested, tx, new) == ("", "")
    store.amend(tx, 14, level="commune")
    assert suggested(tx, new) == ("", "")


def test_copies_and_repeats_of_one_matter_prove_nothing(tx):
    for number, reworded in enumerate(variants(FERRY, 16)):
        first = decide(tx, FERRY, place=f"xã {number}")
        decide(tx, FERRY, place=f"xã {number}")
        decide(tx, reworded, repeat_of=first)
    assert Guesser(tx.connection).replay.level_tally == (16, 0, 0)
    assert suggested(tx, FERRY) == ("", "")


def test_a_council_that_decides_otherwise_gets_silence(tx):
    for text in ("Thiếu giáo viên.", "Mặt đường hỏng."):
        assert suggested(tx, DOCTOR) == ("province", "Sở Y tế")
        decide(tx, text, body="UBND tỉnh")
    assert suggested(tx, DOCTOR) == ("province", "")
    for text in variants("Đề nghị tỉnh", 2):
        decide(tx, text, level="commune")
    assert suggested(tx, DOCTOR) == ("", "")


def test_a_suggestion_that_was_overruled_is_not_repeated(tx):
    decide(tx, DOCTOR, body="Sở Nội vụ")
    assert suggested(tx, DOCTOR) == ("province", "")


def test_level_and_body_are_filled_in_together_only_if_they_pass_together(tx):
    decide(tx, "Mong tỉnh tuyển giáo viên.", body="Sở Nội vụ")
    decide(tx, "Mong tỉnh vá ổ gà.", level="commune")
    guess = Guesser(tx.connection).guess(DOCTOR, PLACE)
    assert (guess.level, guess.body, guess.bodies["province"]) == ("province", "", "Sở Y tế")


def test_suggestions_follow_renamed_merged_and_dissolved_units(tx):
    old, heir, last = (add_unit(tx, "department", name) for name in ("Cảng vụ", "Sở A", "Sở B"))
    *earlier, new = variants(FERRY, 15)
    for text in earlier:
        decide(tx, text, unit=old)
    tx.update(unit, old, name="Cảng vụ tỉnh")
    assert suggested(tx, new) == ("province", "Cảng vụ tỉnh")
    for ended, successor in ((old, heir), (heir, last)):
        tx.update(unit, ended, last_day=date(2026, 11, 30))
        tx.insert(mergers, unit=ended, heir=successor, day=date(2026, 12, 1), moved="{}")
    assert suggested(tx, new) == ("province", "Sở B")
    assert Guesser(tx.connection, date(2026, 11, 30)).guess(new, PLACE).body == "Cảng vụ tỉnh"
    tx.update(unit, last, last_day=date(2026, 12, 9))
    assert suggested(tx, new) == ("province", "")


def test_a_commune_suggests_its_own_divisions(tx):
    def at_commune(text):
        profile = Profile(level=CouncilLevel.COMMUNE, name="Hội đồng nhân dân xã Tân Phú")
        guess = call_with_profile(profile, lambda: Guesser(tx.connection).guess(text, PLACE))
        assert guess.body == ""  # until the clerk confirms the competence
        return guess.level, guess.bodies.get(guess.level, "")

    assert at_commune("Đề nghị xã vá ổ gà.") == ("commune", "UBND xã Tân Phú")
    add_unit(tx, "department", "Phòng Kinh tế")
    assert at_commune("Đề nghị xã vá ổ gà.") == ("commune", "Phòng Kinh tế")
    assert at_commune(DOCTOR) == ("province", "")
    assert at_commune("Đề nghị HĐND tỉnh tăng phụ cấp.") == ("", "")
