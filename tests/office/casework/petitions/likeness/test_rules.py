"""Which texts are taken for one matter. The pairs here are made up and model-labelled."""

import unicodedata

import pytest

from office.casework.petitions.likeness.rules import (
    MOST_PARTS,
    Evidence,
    common_terms,
    likeness,
    other_sites,
    proposed_parts,
    shares_name,
    word_cosine,
)
from office.casework.petitions.likeness.terms import analyze_text

OWN = ("uu diem", "uu loc")
REWORDED = [
    (
        "Đề nghị sớm thi công trở lại kè bờ hữu sông Trầm, đoạn từ cầu Ưu Lộc đến đình làng.",
        "Đề nghị làm tiếp kè sông Trầm đoạn trước thôn 3 trước mùa lũ tới, "
        "lũ vừa rồi cuốn mất 4 nhà.",
    ),
    ("Cầu treo thôn 5 mục ván, học sinh đi học rất nguy hiểm.", "de nghi sua cau treo thon 5"),
    (
        "Các hộ thôn Nà Cà chưa được cấp giấy chứng nhận quyền sử dụng đất.",
        "Dân bản Nà Cà chờ sổ đỏ đã ba năm.",
    ),
    (
        "Đề nghị đầu tư công trình nước sinh hoạt cho thôn Tà Rị.",
        "thon ta ri thieu nuoc sach mua kho",
    ),
    ("Trạm y tế xã Ưu Điềm không có bác sĩ.", "Đề nghị cử bác sỹ về trạm xá xã Ưu Lộc."),
    ("Thôn Tà Rị chưa có sóng điện thoại.", "Đề nghị lắp trạm phát sóng di động ở thôn Tà Rị."),
    (
        "Tiền đền bù dự án đường ven biển chi trả chậm.",
        "Đề nghị sớm chi trả bồi thường cho các hộ mất đất làm đường ven biển.",
    ),
    (
        "Bãi rác sát trường mầm non bốc mùi.",
        "Rác thải cạnh trường mẫu giáo gây ô nhiễm, đề nghị di dời.",
    ),
    ("Đèn đường đoạn chợ hỏng từ tháng 8.", "Đề nghị sửa hệ thống chiếu sáng trước chợ."),
    ("Phụ cấp của trưởng thôn quá thấp.", "Đề nghị nâng mức thù lao cho trưởng thôn."),
    ("Nhà văn hóa tổ 7 dột mái.", "Đề nghị sửa nhà văn hoá tổ dân phố số 7."),
    ("Tàu hút cát ban đêm làm xói lở bãi bồi.", "Khai thác cát trái phép gây sạt lở bờ sông."),
]
LOOK_ALIKES = [
    ("Đề nghị sửa cầu treo thôn 5.", "Đề nghị sửa cầu treo thôn 6."),
    ("de nghi keo dien cho thon na lang", "Đề nghị kéo điện cho thôn Tân Lập."),
    ("Trạm y tế xã không có bác sĩ.", "Trạm y tế thường xuyên hết thuốc huyết áp."),
    ("Đề nghị sửa đường vào thôn 3.", "Đề nghị sửa nhà văn hóa thôn 3."),
    ("Trường tiểu học thiếu giáo viên tiếng Anh.", "Trường tiểu học thiếu phòng học."),
    ("Đề nghị nâng phụ cấp cho trưởng thôn.", "Đề nghị nâng trợ cấp cho người cao tuổi."),
    ("Đề nghị quan tâm hỗ trợ kinh phí xây chợ.", "Đề nghị quan tâm hỗ trợ kinh phí xây cầu."),
    ("Đèn đường trước chợ bị hỏng.", "Cống trước chợ bị tắc, mưa là ngập."),
    ("Đề nghị nạo vét kênh ở xã Ưu Lộc.", "Đề nghị thu gom rác ở xã Ưu Lộc."),
    ("Thôn ba chưa có nước sạch.", "Thôn 4 chưa có nước sạch."),
    ("Đề nghị làm kè sông Trầm.", "Đề nghị làm cầu qua sông Trầm."),
    ("Đường Lê Lợi bị ngập khi mưa.", "Đường Trần Phú bị ngập khi mưa."),
    ("Tỉnh lộ 14 đầy ổ gà, đề nghị thảm lại.", "Tỉnh lộ 9 đầy ổ gà, đề nghị thảm lại."),
]


def score(one, other, same_place=True):
    return likeness(analyze_text(one, OWN), analyze_text(other, OWN), same_place=same_place)


def test_other_wording_is_found():
    assert [pair for pair in REWORDED if not score(*pair)] == []


def test_look_alikes_are_left_alone():
    assert [pair for pair in LOOK_ALIKES if score(*pair)] == []


def test_across_communes_only_what_is_bound_to_no_place_is_alike():
    pension = "Đề nghị hạ tuổi hưởng trợ cấp hưu trí xuống 70 tuổi."
    assert score(pension, "Hạ tuổi hưởng trợ cấp hưu trí còn 70.", same_place=False)
    assert not score(*[REWORDED[4][0]] * 2, same_place=False)


@pytest.mark.parametrize("text", ["", "  …  ", "Đề nghị xem xét.", "thôn", "tổ số"])
def test_a_text_that_says_nothing_is_like_nothing(text):
    assert not score(text, "Đề nghị xem xét thôn 5.")


def test_the_shared_words_are_shown_as_they_were_written():
    text = "Kè sông Trầm, đoạn thôn 3 bị sạt lở."
    one, other = (
        analyze_text(unicodedata.normalize("NFD", text)),
        analyze_text("ke song tram xoi lo"),
    )
    assert one.said(common_terms(one, other)) == ["Kè sông Trầm", "sạt lở"]
    assert "".join(piece for piece, _ in one.marked(common_terms(one, other))) == text


def test_sentences_are_proposed_as_parts():
    assert proposed_parts("Điện yếu; đề nghị cấp 1.500 kg giống.\n") == [
        "Điện yếu",
        "Đề nghị cấp 1.500 kg giống.",
    ]
    many = proposed_parts("Việc này. " * 14)
    assert (len(many), " ".join(many).count("Việc")) == (MOST_PARTS, 14)


def test_the_same_pothole_in_another_commune_is_another_case_unless_the_road_is_named():
    assert not score(*["Mặt đường đầy ổ gà, xe máy hay ngã."] * 2, same_place=False)
    assert score(*["Tỉnh lộ 9 đầy ổ gà, xe máy hay ngã."] * 2, same_place=False)


@pytest.mark.parametrize(
    ("text", "shared", "other"),
    [
        ("Ruộng Nà Lừa khô nứt.", True, False),
        ("Thôn Nà Lừa Kim Lư thiếu nước.", True, False),
        ("Thôn 3 thiếu nước.", False, True),
        ("Ruộng khô nứt.", False, False),
    ],
)
def test_a_hamlet_is_recognised_by_its_name(text, shared, other):
    both = analyze_text(text), analyze_text("Sửa mương cho thôn Nà Lừa.")
    assert (shares_name(*both), other_sites(*both)) == (shared, other)


def test_a_match_from_elsewhere_needs_more_and_ranks_lower():
    near = Evidence(meaning=0.8, distinct_meaning=0.5, topics=0.7, words=0)
    far = near._replace(elsewhere=True)
    assert (near.is_likely, near.is_possible, far.is_possible) == (True, True, False)
    assert far.score < near.score < near._replace(same_name=True).score


def test_an_empty_text_shares_no_words():
    bridge = analyze_text("Cầu treo")
    assert (word_cosine(bridge, bridge), word_cosine(bridge, analyze_text(""))) == (1, 0)
