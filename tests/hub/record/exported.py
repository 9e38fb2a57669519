"""What an export of a record is, for tests: read back through its own types."""

import msgspec

from hub.record.chronicle import Chronicle
from hub.record.export import as_bytes, export
from hub.record.proof import verify_journal
from hub.record.shapes import Export
from tests.hub.record.records import Recorded


def file_of(record: Recorded, *, public: bool = False) -> bytes:
    """Return the file's bytes."""
    chronicle = Chronicle()
    proven = verify_journal(record.rows, record.boxes, chronicle.see)
    return as_bytes(export(proven, chronicle, public=public))


def exported(record: Recorded, *, public: bool = False) -> Export:
    """Return what somebody reads who decodes the file as its schema says."""
    return msgspec.json.decode(file_of(record, public=public), type=Export)
