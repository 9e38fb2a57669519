"""Words that point to a level or a body in every province; a council's own are in its fields.

Each table pairs a phrase with what it suggests. `LETTER` finds complaints and denunciations, which
are not petitions. Marks are diacritics.
"""

from office.casework.petitions.rules import Level
from office.casework.petitions.triage.phrases import parse_phrases


def _cues(lists: dict[str, str]) -> tuple[tuple[str, str], ...]:
    return tuple(
        (value, meaning) for meaning, words in lists.items() for value in parse_phrases(words)
    )


_ASKING = ("đề nghị", "kiến nghị", "yêu cầu", "mong")
# "Bộ" alone is not enough: without marks, it also starts "bổ sung" and "bố trí".
_ADDRESSEES = _cues(
    {
        Level.CENTRAL: "Chính phủ, Quốc hội, Thủ tướng, trung ương, Ngân hàng Nhà nước, "
        "Bộ Công an, Bộ Công Thương, Bộ Dân tộc, Bộ Giáo dục, Bộ Giao thông, Bộ Khoa học, "
        "Bộ Lao động, Bộ Ngoại giao, Bộ Nội vụ, Bộ Nông nghiệp, Bộ Quốc phòng, Bộ Tài chính, "
        "Bộ Tài nguyên, Bộ Tư pháp, Bộ Văn hóa, Bộ Xây dựng, Bộ Y tế, các bộ ngành",
        Level.COUNCIL: "HĐND, Hội đồng nhân dân, Thường trực HĐND, đại biểu HĐND",
        Level.COMMUNE: "xã, phường, UBND xã, UBND phường, UBND đặc khu, Ủy ban nhân dân xã, "
        "Ủy ban nhân dân phường, chính quyền xã, chính quyền phường",
        Level.PROVINCE: "tỉnh, thành phố, UBND tỉnh, UBND thành phố, Ủy ban nhân dân tỉnh, "
        "Ủy ban nhân dân thành phố, các sở ngành",
        Level.OTHER: "Tòa án, Viện kiểm sát, Tỉnh ủy, Thành ủy, Đảng ủy, Mặt trận",
        # These only start like an addressee, with marks or without.
        "": "xã hội, xả nước, xả lũ, phương án, phương tiện, tính toán, tính lại, tinh giản, "
        "tinh gọn, tình trạng, tỉnh lộ",
    }
)
# The voters say whom they address. A body that is merely mentioned is not addressed.
ADDRESSED = (
    *((f"{verb} {name}", level) for verb in _ASKING for name, level in _ADDRESSEES),
    *_cues({Level.CENTRAL: "sửa đổi luật, sửa luật, sửa đổi nghị định, sửa đổi thông tư"}),
)
# A commune's voters who say this do not mean their own council.
PROVINCIAL_COUNCIL = _cues(
    {Level.PROVINCE: "HĐND tỉnh, HĐND thành phố, nhân dân tỉnh, nhân dân thành phố"}
)
# The thing itself is usually in these hands.
KEPT_BY = _cues(
    {
        Level.CENTRAL: "đường cao tốc, đường sắt, lương cơ sở, tuổi nghỉ hưu, chuẩn nghèo, "
        "bộ luật, giá vàng, biểu giá điện",
        Level.COMMUNE: "đường thôn, đường liên thôn, đường trục thôn, đường ngõ, ngõ xóm, "
        "nội đồng, đèn đường, chiếu sáng, vỉa hè, nhà văn hóa, nghĩa trang thôn, thu gom rác, "
        "sân chơi, sân bóng, karaoke, loa truyền thanh, hòa giải, nhà ở riêng lẻ, trường mầm non",
        Level.PROVINCE: "tỉnh lộ, đường tỉnh, xe buýt, đăng kiểm, khu đô thị, chung cư, "
        "nhà ở xã hội, khu công nghiệp, nhà máy, thủy điện, khoáng sản, khai thác cát, lâm trường, "
        "rừng phòng hộ, tuyến đê, tàu cá, bệnh viện, trung tâm y tế, bác sĩ, vắc xin, điện lưới, "
        "cột điện, trạm biến áp, ngành điện, sóng điện thoại, trạm phát sóng, cáp quang, "
        "nhiều xã, toàn tỉnh",
    }
)
# Keywords that occur in petitions of any field, without their marks.
VAGUE = frozenset({"quy hoach", "dau tu", "xay dung", "nong thon", "thong tin", "ngan sach"})
HELPING = _cues(
    {
        "Bảo hiểm xã hội tỉnh": "bảo hiểm y tế, bảo hiểm xã hội, lương hưu",
        "Công ty Điện lực tỉnh": "điện lưới, điện áp, cột điện, trạm biến áp, mất điện",
        "Ngân hàng Chính sách xã hội tỉnh": "vốn vay, vay vốn",
    }
)
LETTER = _cues({"denunciation": "tố cáo, tố giác, nhận hối lộ, tham ô", "complaint": "khiếu nại"})
