"""Which paragraphs are headings, and how deep each stands."""

from office.sessions.documents.content import Word
from office.sessions.documents.pipeline.contents import contents_of


def _contents(*paragraphs: str) -> list[tuple[str, int]]:
    page = [[Word(word, 0, 0, 1, 1) for word in text.split()] for text in paragraphs]
    return [(one.title, one.level) for one in contents_of([(1, page)])]


def test_a_heading_stands_one_level_below_the_one_it_is_under():
    headings = [
        ("Điều 1. Ban hành", 1),
        ("Chương II Tổ chức", 1),
        ("Mục 1. Hội đồng", 2),
        ("Điều 2a: Nhiệm vụ", 3),
        ("PHỤ LỤC SỐ 01", 1),
        ("IV. KIẾN NGHỊ", 2),
    ]
    assert _contents(*(title for title, _ in headings)) == headings


def test_sentences_and_printed_contents_are_no_headings():
    sentences = ("Điều 5 của Luật này", "Phụ lục I kèm theo", "Chương trình họp", "Mục 2 nêu rõ")
    assert _contents(*sentences, "Phụ lục kèm theo", "Điều 1. Phạm vi ......... 3") == []


def test_a_long_heading_is_cut_at_a_word():
    assert _contents("Điều 1. " + "sửa đổi " * 50)[0][0].endswith("sửa đổi…")
