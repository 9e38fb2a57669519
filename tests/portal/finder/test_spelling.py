"""What people type finds what the council wrote."""

import unicodedata
from datetime import date

import pytest

from office.public.publishing.resolutions.public import PublishedResolution
from portal.kit.spelling import Search, matches_name, terms_of
from portal.resolutions.search import cited_as

DAY = date(2026, 12, 9)


def cited(notation: str) -> str:
    facts = {"day": DAY, "effective": DAY, "expires": None, "normative": False, "force": ""}
    return terms_of(cited_as(PublishedResolution(key="", notation=notation, title="", **facts)), "")


@pytest.mark.parametrize("notation", ["119/NQ-HĐND", "119/2026/NQ-HĐND"])
def test_a_number_is_found_however_it_is_cited(notation):
    forms = (
        "nq119|NQ 119|nq-119|119/2026|119-2026|nghi quyet so 119|Nghị quyết số: 0119|số119|"
        "nghiquyet119|119/NQ|119/nq-hdnd|119/2026/NQ-HÐND|nq119/2026|NQ 119 năm 2026|119nq"
    )
    mention = terms_of("Nghị quyết về 119 hộ", "số 2026")
    for typed in forms.split("|"):
        query = Search(typed).query
        assert query.matches(cited(notation)), typed
        assert not query.matches(cited(notation.replace("119", "19"))), typed
        assert query.rank(cited(notation)) > query.rank(mention), typed
    assert not Search("119/2025").query.matches(cited(notation))


@pytest.mark.parametrize(
    ("typed", "written"),
    [
        ("bac sy", "bác sĩ"), ("bác sĩ", "Bác sỹ"), ("ti le", "tỷ lệ"), ("qui dinh", "quy định"),
        ("kỉ luật", "kỷ luật"), ("hoà giải", "hòa giải"), ("thủy lợi", "thuỷ lợi"),
        ("hđnd", "Hội đồng nhân dân"), ("uy ban nhan dan", "UBND"), ("kt-xh", "kinh tế - xã hội"),
        ("bhyt", "bảo hiểm y tế"), ("kinh te xa hoi", "KT-XH"),
        (unicodedata.normalize("NFD", "bác sỹ"), "bác sĩ"),
        ("bác sỹ", unicodedata.normalize("NFD", "bác sĩ")),
    ],
)  # fmt: skip
def test_other_spellings_are_found_and_marked(typed, written):
    sought, text = Search(typed), f"Về {written} ở xóm"
    assert sought.query.matches(terms_of("", text))
    assert [words for words, hit in sought.marked(text) if hit] == [written]


def test_other_words_stay_apart():
    for typed, written in (("tay", "tai"), ("thuy", "thui"), ("hđnd", "nhân dân dự hội đồng")):
        assert not Search(typed).query.matches(terms_of("", written))
    assert [it for it, hit in Search("hđnd").marked("người dân và HĐND") if hit] == ["HĐND"]
    assert matches_name("ki anh", "Kỳ Anh")
    assert not matches_name("tai", "Tây Sơn")
