"""Download a log as a CSV file of any length."""

from codecs import BOM_UTF8
from collections.abc import Iterable, Iterator
from itertools import batched

from starlette.responses import Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.catalogue import text
from hub.record.question_tables import as_csv
from hub.web.download import download
from hub.web.requests import PageRequest

BATCH_SIZE = 500


def export_log(
    request: PageRequest, title: str, headings: Iterable[str], rows: Iterable[list[str]]
) -> Response:
    """Audit the export and stream the rows. `title` and `headings` are catalogue keys."""
    language = request.user.language
    with write(request.site.auth.engine) as connection:
        action = AuditAction.EXPORTED
        record_audit(connection, action, request.acting_user, "", request.now, file=title)
    content = csv_chunks([text(language, key) for key in headings], iter(rows))
    return download(request, content, f"{text(language, title)} {request.today:%d-%m-%Y}.csv")


def csv_chunks(headings: list[str], rows: Iterator[list[str]]) -> Iterator[bytes]:
    """Yield a CSV file in pieces."""
    yield as_csv([headings])
    for batch in batched(rows, BATCH_SIZE, strict=False):
        yield as_csv(list(batch)).removeprefix(BOM_UTF8)
