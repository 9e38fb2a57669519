"""Spelling and topics."""

import unicodedata

from office.text.similarity.spelling import Diacritics, lacks_diacritics, standardize
from office.text.similarity.topics import shared_topic, topics_of


def test_spellings_and_abbreviations_become_one():
    typed = unicodedata.normalize("NFD", "Văn HOÁ, thuỷ lợi, quý, toàn, BHYT")
    assert standardize(typed) == "văn hóa, thủy lợi, quý, toàn, bảo hiểm y tế"


def test_diacritics_follow_the_neighbouring_syllables():
    diacritics = Diacritics(["Sửa cầu treo.", "Câu hỏi về sữa bò."], [])
    assert diacritics.restore("Sua cau treo, cau hoi 5x") == "Sửa cầu treo, câu hỏi 5x"
    assert lacks_diacritics("sua cau treo thôn 5")
    assert not lacks_diacritics("sửa cầu treo")


def test_a_word_within_a_longer_one_is_no_topic():
    assert shared_topic("giếng cạn", "cấp nước sạch") == "nước sinh hoạt"
    assert list(topics_of("gia đình yêu cầu sân cầu lông")) == ["thể thao"]
    assert not shared_topic("giếng cạn", "cầu treo")


def test_regional_words_point_to_the_official_topic():
    assert shared_topic("cầu tiêu dơ quá", "công trình vệ sinh") == "nhà vệ sinh"
    assert list(topics_of("chưa có bằng khoán")) == ["giấy chứng nhận quyền sử dụng đất"]
    assert not topics_of("ví dụ như đường dây nóng")
