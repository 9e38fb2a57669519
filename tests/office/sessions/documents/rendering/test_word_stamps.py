"""A secrecy stamp in a watermark, or in letters that a format shows as capitals."""

from io import BytesIO

import pytest

from office.decisions.library.act_import.word import read_word
from office.sessions.documents.rendering.word_stamps import has_secret_watermark
from tests.office.sessions.documents.pipeline.samples import saved_as
from tests.office.sessions.documents.pipeline.unclean import (
    edited,
)
from tests.office.sessions.documents.rendering.word_stamps_helpers import (
    IN_CAPITALS,
    OPEN,
    WATERMARKED,
    paper,
)
from tests.support.machine import needs


@pytest.mark.parametrize("case", WATERMARKED)
def test_a_stamp_is_found_in_a_watermark(case):
    assert has_secret_watermark(BytesIO(WATERMARKED[case]()), "docx")


@pytest.mark.parametrize("case", IN_CAPITALS)
def test_the_library_finds_capitals_that_are_a_format(case):
    assert read_word(IN_CAPITALS[case]()).stamped


@pytest.mark.parametrize("case", OPEN)
def test_other_words_are_no_stamp(case):
    assert not read_word(OPEN[case]()).stamped


def test_a_watermark_is_found_above_a_body_that_cannot_be_read():
    file = edited(WATERMARKED["watermark"](), ("<w:body>", "<w:body><<textpath"))
    assert has_secret_watermark(BytesIO(file), "docx")


@pytest.mark.parametrize("type", ["docx", "doc", "odt", "rtf"])
def test_a_damaged_file_is_left_to_its_pages(type):
    assert not has_secret_watermark(BytesIO(paper()[:200]), type)


@pytest.mark.long
@needs("libreoffice")
@pytest.mark.parametrize("type", ["doc", "odt", "rtf"])
def test_a_watermark_is_found_in_other_formats(type):
    assert has_secret_watermark(BytesIO(saved_as(WATERMARKED["watermark"](), "docx", type)), type)
    assert not has_secret_watermark(BytesIO(saved_as(OPEN["draft"](), "docx", type)), type)
