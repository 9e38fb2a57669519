"""Names as people type them, and the tables of modules and levels."""

import re
from unicodedata import normalize

from hub.catalogue import LANGUAGES, catalogue, level_texts
from office.administration.profile import rules
from office.kit.council.profile import CouncilLevel
from office.slices import MODULES, SLICES

NAMES = {
    "HĐND xã tân phú": ("commune", "Tân Phú"),
    normalize("NFD", " HỘI ĐỒNG NHÂN DÂN  XÃ TÂN PHÚ "): ("commune", "Tân Phú"),
    "hdnd xa tan phu": ("commune", "Tan Phu"),
    "Thường trực HĐND xã Tân Phú tỉnh Đồng Nai": ("commune", "Tân Phú"),
    "xã Chiềng Khoa khóa XII, nhiệm kỳ 2026-2031": ("commune", "Chiềng Khoa"),
    "xã M'Drắk": ("commune", "M'Drắk"),
    "xã quế sơn ii": ("commune", "Quế Sơn II"),
    "P.Bến Thành, TP.HCM": ("ward", "Bến Thành"),
    "phường xuân hương - đà lạt": ("ward", "Xuân Hương - Đà Lạt"),
    "HĐND TP.HCM": ("city", "Hồ Chí Minh"),
    "tỉnh hà tĩnh": ("province", "Hà Tĩnh"),
    "Đặc khu Phú Quốc.": ("zone", "Phú Quốc"),
    "Phương Liệt": (None, "Phương Liệt"),
    "Xa Dung": (None, "Xa Dung"),
}


def test_a_name_is_read_however_it_is_typed():
    assert {typed: rules.parse_name(typed) for typed in NAMES} == NAMES


def test_every_module_has_slices_and_lists_its_indirect_needs():
    assert MODULES.keys() <= set(SLICES)
    assert {name for names in MODULES.values() for name in names} == rules.NEEDS.keys()
    for needs in rules.NEEDS.values():
        assert rules.with_needs(needs) == set(needs)


def test_a_level_replaces_existing_texts_and_keeps_their_placeholders():
    placeholders = re.compile(r"\{\w+|\$").findall
    for level in CouncilLevel:
        for language in LANGUAGES:
            assert level_texts(level, language).keys() == level_texts(level, "vi").keys()
            for key, text in level_texts(level, language).items():
                assert placeholders(text) == placeholders(catalogue(language)[key])


def test_a_module_takes_those_that_need_it_off_with_it():
    assert rules.with_dependents("letters")[:2] == ["letters", "feedback"]
    assert rules.with_dependents("opinions") == ["opinions"]
