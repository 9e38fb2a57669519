"""Sends a file to the browser: `download(request, make_file(as_xlsx, rows), "khach-moi.xlsx")`."""

from hub.web.download import download
from office.kit.processes import make_file

__all__ = ["download", "make_file"]
