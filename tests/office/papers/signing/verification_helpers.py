"""What `test_verification.py` shares with other tests."""

from io import BytesIO

from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.writer import PageObject
from pyhanko.sign.fields import SigFieldSpec, append_signature_field

OVER_TEXT = (80, 500, 500, 600)


def updated(pdf, change):
    update, made = IncrementalPdfFileWriter(BytesIO(pdf)), BytesIO()
    change(update)
    update.write(made)
    return made.getvalue()


def add_page(update):
    update.insert_page(
        PageObject(update.add_object(generic.StreamObject(stream_data=b"")), OVER_TEXT)
    )


def add_note(update):
    note = generic.DictionaryObject({generic.pdf_name("/Subtype"): generic.pdf_name("/FreeText")})
    note["/Rect"] = generic.ArrayObject(map(generic.NumberObject, OVER_TEXT))
    note["/Contents"] = generic.TextStringObject("Không thông qua")
    update.register_annotation(update.find_page_for_modification(0)[0], update.add_object(note))


def add_field(update):
    append_signature_field(update, SigFieldSpec("new", box=OVER_TEXT, empty_field_appearance=True))


def paint_over(update):
    white = generic.StreamObject(stream_data=b"1 g 80 500 400 99 re f")
    update.add_stream_to_page(0, update.add_object(white))
