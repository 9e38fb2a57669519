"""What a typed line finds, in which order, and how it is shown."""

from office.kit.search.rules import highlight, parse, snippet, terms_of
from tests.office.kit.search.helpers import FOUND, MISSED, TEXT, TITLE


def test_words_and_numbers_are_found_however_they_are_typed() -> None:
    terms = terms_of(TITLE, TEXT)
    assert tuple(one for one in (*FOUND, *MISSED, "", "?") if parse(one).matches(terms)) == FOUND


def test_typed_diacritics_count_first_then_the_title_then_words_that_stand_together() -> None:
    wanted = [
        *(("Hòa An", ""), ("Xã Hoà An", ""), ("Báo cáo", "xã Hòa An"), ("An và Hòa", "")),
        *(("Báo cáo", "An và Hòa"), ("Hoa An", "")),
    ]
    ranks = [parse("hòa an").rank(terms_of(*one)) for one in wanted]
    assert ranks == sorted(set(ranks), reverse=True)


def test_the_words_are_marked_in_the_text_as_it_was_written() -> None:
    pieces = highlight(parse("ke song tram"), "Kè bờ sông Trầm.")
    assert pieces == [("Kè", True), (" bờ ", False), ("sông Trầm", True), (".", False)]


def test_a_long_text_is_cut_between_words_around_the_best_place() -> None:
    query, filler = parse("ke song"), "chữ " * 100
    middle = snippet(query, f"kè {filler}kè sông {filler}")
    assert middle == f"… {'chữ ' * 14}kè sông {'chữ ' * 39}…"
    assert snippet(query, f"{filler}kè sông").endswith("chữ kè sông")
    assert snippet(query, filler).startswith("chữ")
    assert snippet(query, "ngắn\ngọn") == "ngắn gọn"
