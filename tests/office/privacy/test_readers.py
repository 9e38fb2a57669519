"""A sender reads their own details, and nobody else's."""

import pytest

from office.privacy.readers import Reader, without_person
from office.privacy.redaction import Writer

CU = Writer(name="Hoàng Văn Cú", address="9 Bến Đò, xã Ưu Lộc", phone="0912345678")
XUYEN = Writer(name="Kiều Thị Xuyến")
VISIT = "Sở đã đến nhà ông Hoàng Văn Cú, 9 Bến Đò, bị bệnh tiểu đường."
MASKED = "Sở đã đến nhà ông […], […], […] […]."


@pytest.mark.parametrize(
    ("reader", "text", "read"),
    [
        (Reader(XUYEN, "Sửa cầu.", [CU]), VISIT, MASKED),
        (Reader(CU, "Sửa cầu.", [XUYEN]), VISIT, VISIT),
        (Reader(XUYEN, "Sửa cầu."), VISIT, "Sở đã đến nhà ông […], […], […] […]."),
        (Reader(XUYEN, "Sửa cầu.", [CU]), "Đã gặp hoang van cu.", "Đã gặp […]."),
        (Reader(XUYEN, "", [CU]), "Bà Xuyến và ông Cú bị ung thư.", "Bà Xuyến và ông […] bị […]."),
        (Reader(XUYEN, "", [CU]), "Gặp bà Xuyến. Hộ kia ung thư.", "Gặp bà Xuyến. Hộ kia […]."),
        (Reader(XUYEN, "Ông Tám lấn đất."), "Đã mời ông Tám, bà Lan.", "Đã mời ông Tám, bà […]."),
        (Reader(CU, "", [XUYEN]), "Co Xuyen da ky.", "Co […] da ky."),
        (Reader(CU, "", [XUYEN]), "XUYEN KIEU THI da ky.", "[…] da ky."),
        (Reader(CU, "", [XUYEN]), "Bà Xuyến, số 17 ngõ Cây Thị, đã ký.", "Bà […], […], đã ký."),
        (Reader(CU, "", [XUYEN]), "Nha ba Xuyen, 8 xom Bau, da xong.", "Nha ba […], […], da xong."),
        (Reader(CU, "", [XUYEN]), "Xã có 8 xóm Bàu, Đá.", "Xã có 8 xóm Bàu, Đá."),
        (Reader(CU, "", [XUYEN]), "Đã gọi 0912.345.678.", "Đã gọi 0912.345.678."),
        (Reader(XUYEN, "", [CU]), "Hỏi vp@example.org.", "Hỏi […]."),
        (Reader(XUYEN, "", [CU]), "Sở đã cấp 20 tấn xi măng.", "Sở đã cấp 20 tấn xi măng."),
    ],
)
def test_a_sender_reads_only_their_own_details(reader, text, read):
    assert reader.checked(text) == read


def test_a_cleared_text_loses_only_the_other_senders():
    reader, contact = Reader(XUYEN, "", [CU]), "Gặp anh Tuấn, 0905111222, vp@example.org."
    assert reader.checked(contact, cleared=True) == contact
    assert reader.checked(VISIT, cleared=True) == MASKED


def test_a_person_goes_with_their_details_but_other_names_stay():
    signed = " Giám đốc Lê Văn Tám ký."
    assert without_person(CU, VISIT + signed) == MASKED + signed
    assert without_person(XUYEN, VISIT) == VISIT
