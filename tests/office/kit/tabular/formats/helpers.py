"""What `test_docx.py` shares with other tests."""

from tests.office.kit.tabular.formats.made import package


def word(body: str, numbering: str = "", styles: str = "") -> bytes:
    return package(
        {
            "word/document.xml": f"<document><body>{body}</body></document>",
            "word/_rels/document.xml.rels": '<all><one Type="numbering" Target="n.xml"/>'
            '<one Id="s" Type="styles" Target="s.xml"/></all>',
            "word/s.xml": f"<styles>{styles}</styles>",
            "word/n.xml": f"<numbering>{numbering}</numbering>",
        }
    )


def run(text: str) -> str:
    return f"<r><t>{text}</t></r>"


def cell(text: str, more: str = "") -> str:
    return f"<tc><p>{run(text)}</p>{more}</tc>"


def table(*rows: str) -> str:
    return "<tbl>" + "".join(f"<tr>{row}</tr>" for row in rows) + "</tbl>"
