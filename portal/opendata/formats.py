"""Records as CSV, files as one archive, and the type of each file."""

from collections.abc import Iterable
from datetime import date
from hashlib import sha256
from io import BytesIO
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from starlette.responses import Response

from hub.record.question_tables import as_csv

DataRecord = dict[str, Any]
Files = dict[str, bytes]
TYPES = {
    "atom": "application/atom+xml",
    "csv": "text/csv",
    "geojson": "application/geo+json",
    "ics": "text/calendar",
    "json": "application/json",
    "jsonld": "application/ld+json",
    "rdf": "application/rdf+xml",
    "ttl": "text/turtle",
    "vtt": "text/vtt",
    "xml": "application/xml",
    "zip": "application/zip",
}


def ending(path: str) -> str:
    return path.rpartition(".")[2]


def answer(path: str, content: bytes) -> Response:
    return Response(content, media_type=TYPES[ending(path)])


def pick_fields(thing: object, fields: str) -> DataRecord:
    """Return the named fields only, so that a new field never changes a file unasked."""
    return {name: getattr(thing, name) for name in fields.split()}


def table(columns: str, records: Iterable[DataRecord]) -> bytes:
    """Return records as CSV. `columns` has the names, separated by spaces."""
    heads = columns.split()
    return as_csv([heads, *([_cell(record[name]) for name in heads] for record in records)])


def _cell(value: object) -> str:
    """Format a value for CSV: dates in ISO, lists joined by semicolons, None as nothing."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, tuple | list):
        return "; ".join(map(_cell, value))
    return "" if value is None else str(value)


def build_zip(files: Files) -> bytes:
    """Return an archive with its checksums. It has no dates: the same files give the same bytes."""
    sums = "".join(f"{sha256(file).hexdigest()}  {name}\n" for name, file in files.items())
    written = BytesIO()
    with ZipFile(written, "w") as archive:
        for name, content in (files | {"SHA256SUMS": sums.encode()}).items():
            archive.writestr(ZipInfo(name), content, ZIP_DEFLATED)
    return written.getvalue()
