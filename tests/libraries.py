"""Libraries run at half their speed when traced. These parts call none of the product's rules."""

import pytest
from _pytest.assertion import rewrite
from fontTools.subset import Subsetter
from fontTools.ttLib import TTFont
from fpdf.fonts import TTFFont
from httpx import Client
from httpx2 import Client as ProductClient
from openpyxl import Workbook
from openpyxl.reader.excel import ExcelReader
from psycopg import Cursor
from sqlalchemy import Connection, Inspector

from tests.tracing import untraced

SELF_CONTAINED = (
    (rewrite, "_rewrite_test"),
    (TTFFont, "__init__"),
    (Subsetter, "subset"),
    (TTFont, "save"),
    (Inspector, "_get_reflection_info"),
    (Connection, "execute"),
    (Connection, "scalar"),
    (Client, "send"),
    (Client, "build_request"),
    (ProductClient, "send"),
    (ProductClient, "build_request"),
    (Workbook, "save"),
    (ExcelReader, "read"),
    (Cursor, "execute"),  # but for a notice, which the product only heeds at COMMIT
)


def leave_untraced() -> pytest.MonkeyPatch:
    """Let coverage pass over them until what is returned is undone."""
    patch = pytest.MonkeyPatch()
    for owner, name in SELF_CONTAINED:
        patch.setattr(owner, name, untraced(getattr(owner, name)))
    return patch
