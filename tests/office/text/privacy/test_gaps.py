"""Old masks: which of them spell a name, and which can be filled again."""

import pytest

from office.text.privacy.gaps import restore_bodies, restore_words, telling_spans
from office.text.privacy.readers import Reader
from office.text.privacy.redaction import Writer, doubtful_spans, mask_writer


@pytest.mark.parametrize(
    "text",
    [
        "Tố cáo trưởng […] an xã",
        "do […] ty thi công",
        "Kính gửi: Sở […] chính",
        "Sở Giáo dục và […] tạo",
        "lễ hội mùa […]",
        "nạo vét kênh […].",
        "Cầu thuộc […] sản công",
        "anh […] an viên",
        "TRƯỞNG […] AN XÃ",
        "truong […] an xa",
    ],
)
def test_a_gap_in_a_word_or_place_is_telling(text):
    assert len(telling_spans(text)) == 1


@pytest.mark.parametrize(
    "text", ["ông […] nhận tiền", "[…] đề nghị sửa cầu.", "Gọi […], số […].", "[…] báo xe bị hỏng"]
)
def test_a_gap_for_a_person_or_number_is_not(text):
    assert telling_spans(text) == []


def test_only_ordinary_words_return_from_the_original():
    said = "Ông Công bị lao. Trưởng Công an xã nhận tiền của Công ty. Công nợ đã trả, Công ơi."
    stored = "Ông […] bị […]. Trưởng […] an xã nhận tiền của […] ty. […] nợ đã trả, […] ơi."
    assert restore_words(stored, [Reader(Writer(name="Đỗ Văn Công"), said)]) == (
        "Ông […] bị […]. Trưởng Công an xã nhận tiền của Công ty. Công nợ đã trả, […] ơi."
    )
    assert restore_words(stored, [Reader(Writer(), said)]) == stored


def test_a_body_returns_only_if_one_name_fits():
    bodies = ["Sở Tài chính", "Sở Nông nghiệp", "Sở Công nghiệp"]
    assert restore_bodies("Sở […] chính, Sở […] nghiệp", bodies) == "Sở Tài chính, Sở […] nghiệp"


def test_a_word_that_cannot_be_told_stays_and_is_doubtful():
    writer, text = Writer(name="Bùi Xuân Trường"), "Đơn do Trường nộp ở trường An Bình."
    assert mask_writer(writer, text, protected=True) == text
    assert doubtful_spans(writer, text) == [(7, 13)]
