"""A sender reads their own details, and nobody else's."""

import re

import pytest

from office.public.citizen_inbox.mentions import Mask
from office.text.privacy.detection import mask_answer, mask_flagged
from office.text.privacy.readers import Reader, without_person
from office.text.privacy.redaction import Writer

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


INSULIN = (
    "Từ tháng 3, trạm y tế xã Ưu Lộc cấp insulin cho người bệnh tiểu đường. Đề nghị liên hệ bác sĩ "
    "Nguyễn Thị Hồng, trưởng trạm, điện thoại 0238 3812 345."
)
ILL = Reader(XUYEN, "Tôi bị tiểu đường, xin cấp insulin.")


@pytest.mark.parametrize(
    "text",
    [
        INSULIN,
        "Liên hệ ông Lê Văn Tám, Phó Giám đốc Sở Nông nghiệp và Môi trường, ĐT 0912 000 111.",
        "Chủ tịch UBND xã Ưu Lộc Trần Văn Nam đã ký. Đường dây nóng: 0905111222.",
        "Đề nghị bà liên hệ cán bộ phụ trách: bà Lê Thị Hoa, 0905111222, nếu bị thiếu thuốc.",
        "lien he bac si nguyen thi hong, truong tram, dien thoai 0905111222",
        "Cử tri liên hệ Trạm y tế xã, số điện thoại 0905111222.",
        "Mời cử tri đến Trung tâm Phục vụ hành chính công, số 12 đường Lê Lợi.",
        "Gặp chị H'Hen Niê (công chức địa chính xã), SĐT 0905111222.",
    ],
)
def test_an_official_and_a_general_sentence_are_nobodys_data(text):
    assert Reader(XUYEN, "", [CU]).checked(text) == mask_answer(text) == text


@pytest.mark.parametrize(
    ("text", "hidden"),
    [
        ("Chủ tịch xã đã gọi người báo theo số 0905111222.", "0905"),
        ("Trạm y tế xuống cấp, sđt 0905111222.", "0905"),
        ("Đã gặp bà Lan tại trạm y tế, ĐT 0905111222.", "0905|Lan"),
        ("Chủ tịch xã và Lê Thị Hoa, ĐT 0905111222, đã ký.", "0905|Hoa"),
        ("Giám đốc Lê Văn Tám đã gặp bà Lan, 0905111222.", "0905|Lan"),
        ("Ông Lê Văn Tám, cán bộ hưu trí, ĐT 0905111222.", "0905|Tám"),
        ("Ông Lê Văn Tám, trưởng thôn, bị ung thư.", "Tám|ung thư"),
        ("Tôi là Lê Văn Tám, trưởng thôn, ĐT 0905111222.", "0905|Tám"),
        ("Đã gặp bà Lan, cán bộ xã đã hướng dẫn làm hồ sơ.", "Lan"),
        ("Nhà ông Tám gần trạm y tế, ĐT 0238 3812 345.", "Tám|3812"),
        ("Bác sĩ Lê Văn Tám, số 040188776655.", "0401"),
        ("Đã gặp ông Tám. Ông ấy là người bệnh tiểu đường.", "Tám|tiểu đường"),
        ("Đã gặp ông Tám. Bệnh nhân này cần insulin.", "Tám|insulin"),
        ("Đã gặp ông Tám. Bệnh nhân bị ung thư.", "ung thư"),
        ("Đã gặp ông Tám. Các bác sĩ đã cấp insulin cho bệnh nhân.", "insulin"),
    ],
)
def test_a_citizen_beside_an_official_stays_hidden(text, hidden):
    assert not re.search(hidden, ILL.checked(text))
    assert "0905" not in mask_answer(text)


def test_a_sender_reads_her_answer_whatever_the_public_reads():
    own = Reader(CU, "Tôi bị tiểu đường.")
    answer = "Đã gọi ông Cú, 0912345678, về bệnh tiểu đường."
    for wording in (mask_answer(answer), mask_flagged(answer), "Đã gọi người gửi."):
        assert own.answer(answer, wording, cleared=True) == answer
    both = f"{answer} Bà Lan bị ung thư."
    assert own.answer(both, mask_flagged(both), cleared=True) == f"{answer} Bà […] bị […]."
    assert own.answer("Xong. Hộ cuối ngõ cãi nhau.", "Xong.", cleared=False) == "Xong."


def test_an_erasure_leaves_a_sentence_about_nobody():
    mask = Mask.of_sender(ILL)
    for text in (INSULIN, "Trạm sẽ cấp insulin từ tháng 3. Đề nghị cử tri theo dõi."):
        assert mask(text) == text
    assert mask(f"Bà Xuyến bị tiểu đường. {INSULIN}") == f"Bà […] bị […]. {INSULIN}"
    assert mask("Cử tri bị tiểu đường. Cần insulin.") == "Cử tri bị […]. Cần […]."
