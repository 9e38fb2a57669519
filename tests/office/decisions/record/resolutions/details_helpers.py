"""What `test_details.py` shares with other tests."""

import io

import docx

from office.decisions.record.resolutions.text.extraction import read_pages
from office.sessions.documents.rendering.layout import paragraphs_of
from office.sessions.documents.rendering.pdf import open_pdf
from office.sessions.documents.rendering.text_layer import lines_on

TITLE = "Quy định mức thu học phí trong các cơ sở giáo dục công lập trên địa bàn tỉnh Nghệ An"
BODY = ["Căn cứ Luật Giáo dục;", "Điều 1. Mức thu là 90.000 đồng."]
TO = ["Chính phủ (để báo cáo)", "Thường trực Tỉnh ủy", "Lưu: VT"]


def word_draft(*more):
    word = docx.Document()
    word.add_paragraph("NGHỊ QUYẾT\n" + TITLE.replace(" trên", "\ntrên")).alignment = 1
    for line in (*BODY, *more):
        word.add_paragraph(line)
    left, right = word.add_table(1, 2).rows[0].cells
    left.text, right.text = "Nơi nhận:", "CHỦ TỊCH\n\nLê An"
    for name in TO:
        left.add_paragraph(f"{name};", "List Bullet")
    for line in ("PHỤ LỤC", "MỨC THU", "Mầm non: 120.000 đồng."):
        word.add_paragraph(line)
    word.save(content := io.BytesIO())
    return content


def pdf_blocks(content):
    with open_pdf(io.BytesIO(content)) as pdf:
        return read_pages([paragraphs_of(lines_on(page), *page.get_size()) for page in pdf])
