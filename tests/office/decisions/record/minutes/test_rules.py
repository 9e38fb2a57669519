"""Changes by hand keep their place and say when the journal disagrees; Word loses nothing."""

from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from hub.catalogue import LANGUAGES
from hub.errors import UserError
from office.decisions.record.drafting.wording import DraftParagraph, Wording
from office.decisions.record.minutes import margin_notes, operations, paper, word
from office.decisions.record.minutes.handouts import record_export
from office.decisions.record.minutes.queries import minutes_of
from office.decisions.record.minutes.rules import (
    Entry,
    ManualEdit,
    apply_edits,
    fingerprint_minutes,
    normalize_paragraph,
    of_closed_sittings,
    paragraphs_of,
    tidy,
)
from office.decisions.record.minutes.settings_views import PATH, spelled, stored_form
from office.kit.changes import change
from office.text.official.document import Paragraph, Picture, Style, Table
from office.text.official.files import official_docx
from office.text.official.word.round_trip import returned_in
from tests.hub.auth.hall import THE_HUB
from tests.hub.record.records import everything
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.minutes.rules_helpers import minutes, taken_back

COUNT = DraftParagraph(
    key="a", text="5 thuận, 2 chống. Đạt.", events=(2,), bold=("Đạt.",), figures=True
)


@pytest.fixture(scope="module")
def account():
    return account_of(everything())


def hand(text, original=COUNT.text):
    given = {"after": "", "item": "", "event": 2, "style": Style.BODY, "bold": (), "at": 0}
    return ManualEdit(key="a", original=original, text=text, reason="r", author="S1", **given)


@pytest.mark.parametrize(
    ("edit", "warning"),
    [
        (hand("Có 5 phiếu thuận và 2 phiếu chống. Đạt."), ""),
        (hand("2 thuận, 5 chống. Đạt."), "figures"),
        (hand("5 thuận, 2 chống. Không đạt."), "figures"),
        (hand(""), "figures"),
        (hand("4 thuận. Đạt.", original="4 thuận, 2 chống. Đạt."), "moved"),
    ],
)
def test_a_change_that_contradicts_the_journal_is_named(edit, warning):
    assert [one.warning for one in apply_edits([Entry(COUNT, COUNT.text)], [edit])] == [warning]


def test_a_correction_is_held_against_the_journal_and_not_the_issued_text():
    (wrong,) = apply_edits([Entry(COUNT, COUNT.text)], [hand("4 thuận. Đạt.")])
    (mended,) = apply_edits([replace(wrong, settled=True)], [hand(COUNT.text, "4 thuận. Đạt.")])
    assert (wrong.differs, mended.differs) == (True, False)


def test_a_change_outlives_its_line():
    base = [Entry(replace(COUNT, key=str(n), events=(n,)), COUNT.text) for n in (1, 3)]
    found = apply_edits(base, [hand("Giữ lại")])
    assert [(one.paragraph.key, one.warning) for one in found] == [
        ("1", ""),
        ("a", "lost"),
        ("3", ""),
    ]


def test_pasted_text_becomes_one_paragraph():
    assert tidy(" Ho\u0323p\0\r\n\tkín 5\u00a0% ") == "Họp kín 5\u00a0%"


@pytest.mark.parametrize("has_origin", [True, False])
def test_whatever_is_done_in_word_comes_back_once(office_db, account, has_origin):
    before = minutes(office_db, account)
    out = record_export(office_db, account, paper.official_of(before, before.entries, "", 0), 0)
    returned = returned_in(official_docx(out if has_origin else replace(out, origin="")))
    assert taken_back(office_db, account, returned) == 0
    blocks = returned.blocks
    lines = enumerate(paragraphs_of(before.entries))
    free = [at for at, line in lines if not (line.figures or line.key.startswith("item:"))]
    blocks[free[-3]], blocks[free[-4]] = Table(("A", "B"), (("1", "2"),)), Picture(b"", "")
    blocks[free[-5]] = replace(blocks[free[-5]], bold=(blocks[free[-5]].text[:3],))
    del blocks[free[-2]]
    typed = [Paragraph("Gõ lại"), Paragraph("Đề mục", Style.HEADING), Paragraph("Thêm")]
    blocks[free[5] : free[5] + 1] = typed
    blocks.insert(free[4], blocks.pop(free[2]))
    assert taken_back(office_db, account, returned)
    after = paragraphs_of(minutes(office_db, account).entries)
    assert [normalize_paragraph(one.block) for one in after] == list(
        map(normalize_paragraph, word.paragraphs_in(blocks))
    )
    assert taken_back(office_db, account, returned) == 0


def test_a_count_from_the_journal_cannot_be_changed_or_left_out(office_db, account):
    now = minutes(office_db, account)
    entry = next(one for one in now.entries if one.paragraph.figures and one.paragraph.bold)
    for words in ("", f"{entry.paragraph.text} 3 phiếu.", f"Không {entry.paragraph.text}"):
        wish = operations.ParagraphEdit(entry.paragraph.key, Paragraph(words), entry.seen)
        with change(office_db, THE_HUB, 1) as tx, pytest.raises(UserError, match="counts_fixed"):
            operations.save_edits(tx, now, [wish], "r")


def test_a_new_line_stays_in_place_when_the_one_above_is_taken_back(office_db, account):
    first = operations.ParagraphEdit("hand:1", Paragraph("Một"), after="opening")
    second = operations.ParagraphEdit("hand:2", Paragraph("Hai"), after="hand:1")
    with change(office_db, THE_HUB, 1) as tx:
        operations.save_edits(tx, minutes_of(tx.connection, account, "vi"), [first, second], "r")
        now = minutes_of(tx.connection, account, "vi")
        operations.take_back(tx, now, "hand:1", now.entries[2].seen)
    assert [one.paragraph.key for one in minutes(office_db, account).entries[1:3]] == [
        "opening",
        "hand:2",
    ]


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_block_can_be_typed_as_it_is_shown(language):
    for name, original in Wording(language).originals().items():
        assert stored_form(language, name, original, spelled(language, original)) == original


@pytest.mark.parametrize(
    ("typed", "reason"),
    [("[Kết luận] [ai đó]", "unknown"), ("{counts}", "unknown"), ("[ket luan]", "missing")],
)
def test_a_wrong_block_is_refused(typed, reason):
    with pytest.raises(UserError) as refusal:
        stored_form("vi", "result", Wording().originals()["result"], typed)
    assert refusal.value.reason == f"minutes.{reason}_slot"


def test_a_block_cannot_turn_a_verdict_round():
    original = Wording().originals()["rejected"]
    assert stored_form("vi", "rejected", original, "Nội dung chưa được thông qua.")
    with pytest.raises(UserError, match="count_added"):
        stored_form("vi", "rejected", original, "Nội dung được thông qua.")


def test_the_office_words_its_own_minutes(backoffice, account):
    clerk, form = backoffice.clerk, f"{PATH}?opening#block-opening"
    language = backoffice.doors.settings.language

    def opening():
        with backoffice.office.connect() as connection:
            return minutes_of(connection, account, language).entries[1].paragraph.text

    usual = opening()
    clerk.open(PATH)
    assert clerk.fill_in(form, text="[không có]").status_code == 400
    clerk.follow(clerk.fill_in(form, text="Khai mạc [KY HOP]."))
    assert opening() == "Khai mạc Kỳ họp thứ 31."
    clerk.follow(clerk.fill_in(form, original="1"))
    assert opening() == usual
    assert clerk.fill_in(PATH, days="nhiều").status_code == 400
    for days in ("7", "15"):
        clerk.follow(clerk.fill_in(PATH, days=days))
        assert f'value="{days}"' in clerk.page


def test_the_journal_of_a_line_is_in_plain_words(office_db, account):
    lines = {one.paragraph.key: one.paragraph for one in minutes(office_db, account).entries}
    own = [
        one.words
        for one in margin_notes.journal_of(account, lines["opening"], "vi").moments
        if one.own
    ]
    assert own == ["Bắt đầu phiên họp"]


def test_approval_covers_every_line_but_the_journals_count():
    def mark(**texts):
        lines = [DraftParagraph(key=key, text=text, events=()) for key, text in texts.items()]
        return fingerprint_minutes(Entry(line, line.text) for line in lines)

    assert mark(a="Đạt.", journal="7") == mark(a="Đạt.", journal="8") != mark(a="Không đạt.")


def test_closed_minutes_leave_out_the_sittings_that_were_open_throughout():
    sittings = [SimpleNamespace(id="B1", private=()), SimpleNamespace(id="B2", private=("kín",))]
    closed = SimpleNamespace(export=SimpleNamespace(sittings=sittings))
    keys = ["head", "sitting:B1", "a", "sitting:B2", "b", "part:end"]
    lines = [DraftParagraph(key=key, text=key, events=()) for key in keys]
    kept = [line.key for line in of_closed_sittings(closed, lines)]
    assert kept == ["head", "sitting:B2", "b", "part:end"]


@pytest.mark.parametrize(
    ("session", "term", "added"),
    [
        ("Kỳ họp thứ nhất", "II (2026-2031)", ", khóa II, nhiệm kỳ 2026-2031"),
        ("Kỳ họp thứ 2, HĐND xã khoá II", "Khóa II, nhiệm kỳ 2026 – 2031", ", nhiệm kỳ 2026-2031"),
        ("Kỳ họp thứ nhất", "", ""),
    ],
)
def test_the_heading_names_the_term_once(session, term, added):
    assert paper.with_term(session, term, "vi") == session + added
