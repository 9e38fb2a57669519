"""What is flagged as personal data, and what is left alone."""

import csv
import re
from unicodedata import normalize

import pytest

from office.kit.tabular.words import fold
from office.text.privacy.detection import confirmation_token, flagged_kinds, segments
from tests.office.sessions.session.reading.office_files import real

# Each is also tried in small letters, in capitals and without accents.
ANY_SPELLING = """
Nhà bà <name:Trần Thị Lan> có con trai bị <health:ung thư>
Đã cấp thẻ cho cháu <name:Nguyễn Văn Minh>, hiện <health:chạy thận>
Hỗ trợ cho <name:Phạm Quốc Huy> và <name:Lò Thị Mai>
Hộ ông <name:Giàng A Páo> chưa có điện
Đất của bà <name:Đỗ Thị Hoà> bị lấn
Cử tri <name:Đặng Hữu Phúc> đề nghị
<name:Nguyễn Thị Bưởi> chưa nhận tiền
Ông <name:Tuấn> đổ rác cạnh nhà bà <name:Lan>
Tôi tên là <name:Sính>
Ông <name:Lê Văn Tám> đang <health:nợ ngân hàng 200 triệu> và thuộc <health:hộ nghèo>
Tôi <health:vay nóng 1,5 tỷ>, vợ tôi <health:thất nghiệp>
Bà <name:Trần Thị Lan> đã <health:ly hôn>, hỏi về chính sách cho hộ nghèo và các hộ cận nghèo
Vợ tôi nhiễm <health:HIV>
Ngập <address:số nhà 12/3A> và <address:căn hộ B1204>
Tôi <address:ở 45> đường Trần Phú, <address:thửa đất số 218>
Theo Luật Nhà ở số 27/2023/QH15, <address:nhà ở số 27/2023> bị dỡ
Điểm <address:16.41234, 107.30123>
Gọi <number:0912 345 678> hoặc <number:lan@example.org>
Xe <number:37A-123.45>, thẻ <number:GD4401234567890>, <number:sinh ngày 3/4/2015>
<number:STK 19031234567011>
"""
AS_TYPED = """
Bà <name:H'Hen Niê> và ông <name:Y Blốk Êban> ở buôn Đôn
<name:Y Blơm Niê> <health:nằm liệt>, nhờ <name:H'Hen Niê> gọi Trạm Y Tế Xã
Anh <name:Tèo>, Mr. <name:Smith> và em <name:Khoa> nói với <name:Lê Hoa>
Gặp <name:Ninh Thị Vui> <address:tại 12> Hùng Vương
Do Thành phố thu của <name:Do Thanh> và <name:Đỗ Thành> phố Huế
Gồm các xã, phường: Bồ Đề, Phúc Lợi, Tương Mai, Hoàng Mai, Vĩnh Hưng. Gặp <name:Hoàng Mai>
Đại diện các xã: Long Biên, Bồ Đề, <name:Lê Hoa>, <name:Hoàng Mai>, <name:Trần Lan>
Gồm các xã Bồ Đề, Phúc Lợi, Tương Mai, Vĩnh Hưng, Long Biên, bà <name:Hoàng Mai>
Anh […] <health:nợ 50 triệu>, con trai <health:đi tù>; con no di tu nha ra cho, ăn no rồi
Đề nghị giúp nha ba <name:tran thi lan>
"""
ORDINARY = """
Sửa đường Nguyễn Văn Cừ và Trường THCS Lê Hồng Phong
Bà con đề nghị chú trọng khu đô thị Nam Sơn, cụ thể là nhà văn hóa
Tăng trợ cấp cho người khuyết tật và bệnh nhân ung thư
Hộ nghèo khó vay ngân hàng, nhiều người thất nghiệp
Cử tri Cao Bằng, Hà Giang và thành phố Hồ Chí Minh
Đường ống nước vỡ ba lần, ảnh hưởng 12 hộ dân ở xã Anh Sơn
Chi 150.000.000 đồng theo Nghị quyết số 12/2025/NQ-HĐND tại Km 12+300
Trâu bò của chúng tôi bị bệnh, họ vẫn chưa xử lý vi phạm an toàn
Cử tri phản ánh hiện nay giấy tờ ghi họ tên sai
Chăm lo Bà mẹ Việt Nam anh hùng và trẻ em
"""


def tagged(text: str) -> str:
    return "".join(f"<{it.kind}:{it.text}>" if it.kind else it.text for it in segments(text))


def untagged(text: str) -> str:
    return re.sub(r"<\w+:|>", "", text)


@pytest.mark.parametrize("spell", [str, str.lower, str.upper, fold])
def test_each_kind_is_flagged_in_any_spelling(spell):
    lines = [spell(it) for it in (ANY_SPELLING + ORDINARY).splitlines()]
    assert [got for it in lines if (got := tagged(untagged(it))).lower() != it.lower()] == []


def test_capitals_tell_rare_names_and_streets_also_with_decomposed_accents():
    lines = AS_TYPED.splitlines()
    assert [tagged(normalize("NFD", untagged(it))) for it in lines] == lines


def test_a_confirmation_covers_only_what_was_flagged():
    token = confirmation_token(["Nhà bà Lan ngập"])
    assert confirmation_token(["Nhà bà Lan bị ngập"]) == token
    assert confirmation_token(["Nhà bà Lan ngập", "ông Hùng"]) != token
    assert not confirmation_token(["Đường ngập"])


@pytest.mark.slow
@pytest.mark.parametrize("spell", [str, str.lower, fold])
def test_ordinary_petitions_raise_no_alarm(spell):
    rows = csv.DictReader(real("petitions.csv").decode("utf-8-sig").splitlines())
    texts = {spell(row["noi_dung"]) for row in rows}
    assert [tagged(it) for it in texts if flagged_kinds([it])] == []
