"""A sheet as a file. These run in a child of `make_file`, which alone loads the libraries."""

from office.session.paper.blocks import Sheet


def sheet_pdf(sheet: Sheet) -> bytes:
    from office.session.paper.as_pdf import as_pdf

    return as_pdf(sheet)


def sheet_docx(sheet: Sheet) -> bytes:
    from office.session.paper.as_docx import as_docx

    return as_docx(sheet)
