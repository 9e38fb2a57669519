"""Read the audit log as an inspector does."""

import csv
import io
from urllib.parse import urlencode

from lxml import html

LOG = "/office/audit"


def csv_rows(response) -> list[list[str]]:
    """Return an export's rows, without the headings."""
    assert response.headers["content-type"].startswith("text/csv")
    return list(csv.reader(io.StringIO(response.content.decode("utf-8-sig"))))[1:]


def exported(admin, **filters: str) -> list[list[str]]:
    return csv_rows(admin.browser.get(f"{LOG}/export?{urlencode(filters)}"))


def shown(admin, **filters: str) -> list[list[str]]:
    """Return what was done, to what, and the details, for each row of the page."""
    page = html.fromstring(admin.open(f"{LOG}?{urlencode(filters)}").text)
    return [
        [" ".join(cell.text_content().split()) for cell in row[2:5]]
        for row in page.xpath("//main//tbody/tr")
    ]
