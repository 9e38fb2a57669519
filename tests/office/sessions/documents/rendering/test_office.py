"""What the child does to an office file before and between LibreOffice's runs."""

import io
from pathlib import Path

import pytest

from hub.errors import UserError
from office.kit.files.file_types import detect_type, with_extension
from office.sessions.documents.rendering import packages
from office.sessions.documents.rendering.tasks import Tasks
from tests.office.sessions.documents.pipeline.samples import docx_of

LOCKED = Path(__file__).parents[1] / "pipeline/locked"
SPACES = {name: name for name in ("office", "style", "text", "table")} | {"svg": "svg-compatible"}
DECLARED = " ".join(
    f'xmlns:{short}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
    for short, name in SPACES.items()
)
STYLES = """
<style:font-face style:name=".VnArial1" svg:font-family=".VnArial" style:font-charset="x-symbol"/>
<style:font-face style:name="VNI-Times" svg:font-family="VNI-Times"/>
<style:style style:name="old"><style:text-properties style:font-name=".VnArial1"/></style:style>
<style:style style:name="heir" style:parent-style-name="old"/>
<style:style style:name="big"><style:text-properties style:font-name=".VnTimeH1"/></style:style>
<style:style style:name="vni"><style:text-properties style:font-name="VNI-Times"/></style:style>
"""


def _retyped(body: str) -> str:
    flat = f"<office:document {DECLARED}>{STYLES}{body}</office:document>"
    Tasks(source := io.BytesIO(b"the file as it came"), io.BytesIO(flat.encode())).retype()
    return source.getvalue().decode()


def test_retyping_keeps_the_formatting_and_replaces_the_fonts():
    flat = _retyped(
        '<text:list-level-style-number style:num-prefix="§iÒu "/>'
        '<text:p text:style-name="heir">Héi ®ång<text:tab/><text:span>ng\xadêi</text:span>'
        ' d©n: \xad <text:span text:style-name="big">quyÕt nghÞ</text:span> tØnh</text:p>'
    )
    assert "Hội đồng<text:tab/><text:span>người</text:span> dân:" in flat
    assert '"big">QUYẾT NGHỊ</text:span> tỉnh' in flat
    assert 'num-prefix="Điều "' in flat
    assert 'svg:font-family="Arial"/>' in flat
    assert "Times New Roman" in flat


def test_a_cell_has_the_font_of_its_column_and_a_letter_may_lie_in_two_runs():
    flat = _retyped(
        '<table:table><table:table-column table:number-columns-repeated="2"/>'
        '<table:table-column table:default-cell-style-name="vni"/><table:table-row>'
        '<table:table-cell table:number-columns-repeated="2"><text:p>Hoà Bình</text:p>'
        '</table:table-cell><table:table-cell table:formula="of:=A1" office:string-value="x">'
        "<text:p>Hoà</text:p><text:p>ngaân sa<text:span>ùch huyeän</text:span></text:p>"
        "</table:table-cell></table:table-row></table:table>"
    )
    assert "<text:p>Hồ</text:p><text:p>ngân sách<text:span> huyện</text:span>" in flat
    assert "formula" not in flat


@pytest.mark.parametrize("suffix", ["docx", "doc", "odt", "xlsx", "xls"])
def test_a_file_with_a_password_is_known_as_such_and_keeps_its_name(suffix):
    file = io.BytesIO((LOCKED / f"locked.{suffix}").read_bytes())
    assert with_extension(f"a.{suffix}", type := detect_type(file)) == f"a.{suffix}"
    assert packages.prepare(file, type).locked


def test_what_unpacks_to_too_much_is_refused(monkeypatch):
    file = io.BytesIO(docx_of("một"))
    assert not packages.prepare(file, "docx").locked
    monkeypatch.setattr(packages, "UNPACKED_XML", 1000)
    with pytest.raises(UserError, match="inflated"):
        packages.prepare(file, "docx")
    monkeypatch.setattr(packages, "MAX_PARTS", 2)
    with pytest.raises(UserError, match="too_many_parts"):
        packages.prepare(file, "docx")


@pytest.mark.parametrize("text", ["Hội đồng nhân dân", "H?i ??ng nh?n d?n"])
def test_a_text_file_is_put_into_utf_8(text):
    Tasks(file := io.BytesIO(text.encode("utf-16")), io.BytesIO()).prepare("txt")
    assert file.getvalue() == text.encode("utf-8-sig")
