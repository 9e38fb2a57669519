"""What `test_plugin.py` shares with other tests."""

from io import BytesIO

from pyhanko.pdf_utils.generic import StreamObject
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter

from tests.office.papers.signing import government


def with_content(pdf: bytes) -> bytes:
    update = IncrementalPdfFileWriter(BytesIO(pdf))
    update.add_stream_to_page(0, update.add_object(StreamObject(stream_data=b"0 0 500 500 re f")))
    return government.written(update)
