"""What survives of pasted HTML."""

import pytest

from office.public.news import markup
from tests.office.public.news.editing import WORD


def test_word_keeps_its_structure_and_nothing_else():
    html = markup.clean(WORD)
    assert html.replace("\n", "") == (
        "<h2>Kết quả</h2>"
        '<p>Đã <strong>thông qua</strong><a href="https://quochoi.vn/a?b=1&amp;c=2">nghị quyết</a>'
        " này.</p>"
        "<ol><li><p>Một</p><ul><li><p>Nhỏ</p></li></ul></li><li><p>Hai</p></li></ol>"
        '<table><tbody><tr><td colspan="2"><p>Vốn</p></td></tr>'
        "<tr><td><p>2026</p></td><td><p>12 m<sup>2</sup></p></td></tr></tbody></table>"
        '<p data-level="2">đ) ≤ 3</p>'
    )
    assert markup.clean(html) == html
    assert markup.foreign_pictures(WORD) == 1


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("a < b\r\n\r\nVie\u0323\u0302t\0", "<p>a &lt; b</p><p>Việt </p>"),
        ("<!-- only -->", ""),
        ("<p>a&#12;<del>x</del>b&#x1;c&#xFFFE;&#120;</p>", "<p>a b c x</p>"),
        ("<body><p>a</p></body></html><p>b</p>", "<p>a</p>  <p>b</p>"),
        ("<p>&nbsp;</p><p><br></p>", ""),
        (
            '<b style="font-weight:normal"><span style="font-weight:700">a</span>b</b>',
            "<strong>a</strong>b",
        ),
        ("<div>a</div><div>b</div>", "<p>a</p><p>b</p>"),
        (
            '<p>a<span style="font-size:0pt">b</span><span style="font-size:0.9em">c</span></p>',
            "<p>ac</p>",
        ),
        ('<p><a href="//evil.example">a</a><a href="/\\evil.example">b</a></p>', "<p>ab</p>"),
        (
            '<p><a href="data:text/html,x">a</a><a href="/news" target="x">b</a></p>',
            '<p>a<a href="/news">b</a></p>',
        ),
        ('<figure><img src="https://evil.example/a.jpg"></figure>', ""),
        ('<p id="form">a</p><form action="/x"><input name="token"></form>', "<p>a</p>"),
        ("<p>a</p><math><mtext><table><mglyph><style><img src=x onerror=alert(1)>", "<p>a</p>"),
        (
            "<p style='mso-list:l1 level1'><span style='mso-list:Ignore'>4)</span>a</p>",
            "<p>4) a</p>",
        ),
        (
            "<p style='mso-list:l1 level1'><span style='mso-list:Ignore'>4.</span>a</p>",
            '<ol start="4"><li><p>a</p></li></ol>',
        ),
        (
            "<ol type=I start=4><li>x<ol type=a><li><b>y</b><li value=5><p>z</ol></ol>",
            '<p>IV. x</p><p data-level="2">a. <strong>y</strong></p><p data-level="2">e. z</p>',
        ),
        (
            '<style><!-- /* Styles */ p.Cu {font-family:"\\.VnTime"} --></style><p class=Cu>'
            "Héi ®ång nh©n d©n <span style='font-family:Symbol'><span>£ 5 m</span></span>g</p>",
            "<p>Hội đồng nhân dân ≤ 5 µg</p>",
        ),
        ("<p>m<span style='vertical-align: super'>3</span></p>", "<p>m<sup>3</sup></p>"),
        ("<p>a <math><mi>x</mi></math></p>", "<p>a [Công thức: xem trong tệp gốc]</p>"),
        (
            "<p><!--[if gte msEquation 12]><m:oMath><m:d><m:dPr><m:begChr m:val='['/>"
            "<m:endChr m:val=']'/></m:dPr><m:e><m:f><m:num><i><m:r>a&lt;b</m:r></i></m:num>"
            "<m:den><m:r><span>2</span></m:r></m:den></m:f></m:e></m:d></m:oMath><![endif]-->"
            "<![if !msEquation]><img src=a.png><![endif]>.</p>",
            "<p>[(a&lt;b)/2].</p>",
        ),
    ],
)
def test_odd_sources(source, expected):
    assert markup.clean(source) == expected


def test_lines_follow_what_a_reader_sees():
    html = (
        "<p>ông <strong>Lê</strong> Văn Ba<br>hai</p><table><tr><td>1</td><td>2</td></tr></table>"
    )
    assert markup.lines(html) == ["ông Lê Văn Ba", "hai", "1", "2"]


def test_points_keep_their_labels_and_levels_around_a_plain_paragraph():
    item = (
        "<p style='mso-list:l0 level{}'><span style='mso-list:Ignore'>{}&nbsp;</span>x</p>".format
    )
    html = markup.clean(f"{item(1, '1.')}{item(2, 'd)')}<p>y</p>{item(2, 'đ)')}{item(1, '2.')}")
    assert html == (
        '<p>1. x</p><p data-level="2">d) x</p><p>y</p><p data-level="2">đ) x</p><p>2. x</p>'
    )
    assert markup.clean(html) == html
    for labels in (["Điều 5."], ["1.", "3."], ["2.1."]):
        pasted = markup.clean("".join(item(1, label) for label in labels))
        assert markup.lines(pasted) == [f"{label} x" for label in labels]
