"""Which typed entries count as already listed, and which edits are merged."""

import pytest

from office.kit.doubles import is_alike
from office.kit.edit_conflicts import Clash, EditConflict, merged_text, merged_ticks
from office.kit.fingerprints import fingerprint_of
from office.kit.same_person import same_name


def test_a_name_is_the_same_without_its_honorific_but_not_without_its_tones() -> None:
    assert same_name("Đ/c Lê Thị Hoà", "bà lê thị hòa")
    assert not same_name("Lê Thị Hoa", "Lê Thị Hòa")
    assert not same_name("Ông Ba", "Bà Ba")


def test_ticks_keep_what_each_editor_added_and_removed() -> None:
    form = {"was:people": "An\r\nBình\r\nChi"}
    merged = merged_ticks(form, "people", ["Bình", "Chi", "Dũng"], ["An", "Chi", "Giang"])
    assert merged == {"Chi", "Dũng", "Giang"}
    assert merged_ticks({}, "people", ["An"], ["Bình"]) == {"An"}


def test_a_text_clashes_only_if_both_editors_changed_it() -> None:
    def merged(mine: str, stored: str) -> str:
        return merged_text({"text": mine, "was:text": fingerprint_of(["cũ"])}, "text", stored)

    assert [merged("mới", "cũ"), merged("cũ", "mới"), merged("mới", "mới")] == ["mới"] * 3
    with pytest.raises(EditConflict) as raised:
        merged("của tôi", "của bạn")
    assert raised.value.clashes == [Clash("text", "của tôi", "của bạn")]


def test_a_text_without_any_accent_may_repeat_one_with_accents():
    assert is_alike("nguyen van thu", "nguyễn văn thử")
    assert not is_alike("nguyễn văn thư", "nguyễn văn thử")
