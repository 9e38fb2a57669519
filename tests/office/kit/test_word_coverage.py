"""What a reader has not taken is left over, in the writer's own words."""

import re

from office.kit.word_coverage import WordCoverage


def test_the_words_around_the_known_parts_are_left_over():
    words = WordCoverage("Bãi bỏ Nghị quyết “về bãi bỏ phí”, trên địa bàn xã Vinh Phong.")
    assert words.take_quotations() == ["về bãi bỏ phí"]
    verb = re.compile("bãi bỏ", re.IGNORECASE)
    assert (words.take(verb).start(), words.take(verb)) == (0, None)
    assert words.leftover == ["Nghị quyết", "trên địa bàn xã Vinh Phong"]
    words.mark(7, 17)
    assert words.leftover == ["trên địa bàn xã Vinh Phong"]


def test_punctuation_is_no_word():
    words = WordCoverage("(Xong).")
    words.take(re.compile("Xong"))
    assert words.leftover == []
