"""The Word file of a person's notes."""

import io
from typing import Any

import docx
from msgspec import json

from office.sessions.documents.notes.shapes import Note, Saved
from office.sessions.documents.notes.word_file import Chapter, notes_as_docx
from tests.office.sessions.documents.notes.device import QUESTION, QUOTE, dark_parts
from tests.office.sessions.documents.papers import TEXT, drawn

WORDS = {"title": "Ghi chú", "none": "Chưa có", "page": "Trang", "ink": "Nét bút"}


def written(*notes: Note) -> Any:
    saved = [json.encode(Saved("n", "a.1", {}, note)) for note in notes]
    chapter = Chapter("Dự thảo", saved, {1: drawn(TEXT[0])[0]})
    return docx.Document(io.BytesIO(notes_as_docx(WORDS, [chapter])))


def lines(*notes: Note) -> list[str]:
    return [paragraph.text for paragraph in written(*notes).paragraphs][1:]


def test_notes_stand_in_the_order_of_the_pages_with_their_words() -> None:
    marked = Note("highlight", 2, 300, QUESTION, QUOTE, clause="khoản 1 Điều 2")
    assert lines(marked, Note("text", 1, 900, "<b>\x01\nHai")) == [
        *("Dự thảo", "Trang 1", "<b>[U+0001]\nHai"),
        *("Trang 2, khoản 1 Điều 2", f"“{QUOTE}”", QUESTION),
    ]


def test_a_speech_has_no_page_and_a_reading_place_is_no_note() -> None:
    assert lines(Note("speech", 1, 0, "Kính thưa")) == ["Dự thảo", "Kính thưa"]
    assert lines(Note("place", 4, 0)) == ["Chưa có"]


def test_a_stroke_lies_on_its_page_and_a_dot_at_the_very_edge_is_drawn() -> None:
    stroke = Note("ink", 1, 0, strokes=[[(50, 300), (90, 400)]])
    dot = Note("ink", 2, 0, strokes=[[(4096, 4096)]])
    assert dark_parts(written(stroke, dot)) == [(True, True), (False, True)]
