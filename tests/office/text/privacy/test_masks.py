"""A mask never gives away what it hides, and a name that is written out is masked."""

import csv
import json
import lzma
import re
import unicodedata
from pathlib import Path

import pytest

from office.text.privacy.detection import mask_flagged
from office.text.privacy.readers import without_person
from office.text.privacy.redaction import Writer, mask_writer
from office.text.privacy.reporters import mask_personal_data
from office.text.privacy.strangers import without_people

NAMES = """Đỗ Văn Công, Lê Văn Tài, Phạm Thị Xuân, Trần Văn An, Võ An Bình, Nguyễn Thị Đào,
Hoàng Văn Nông, Nguyễn Thị Hòa, Phan Quang Minh, Bùi Xuân Trường, Đào Thị Kim Thoa, Nông Văn Dân,
Vũ Đức Thành, Lê Thị Thanh, Đặng Quốc Việt, Ngô Văn Nam, Hồ Thị Hoa, Dương Văn Sơn, Cao Thị Thủy,
Lý Văn Hải, Trịnh Thị Hương, Mai Văn Chính, Đinh Công Lý, Lương Thị Thu, Hà Văn Giang, Tô Trung Tâm,
Trần Văn Phương, Nguyễn Văn Học, Phạm Văn Đông, Lâm Thị Mai, Đoàn Văn Quyền, Lê Thị Liên"""
WRITERS = [Writer(name=name) for name in re.split(r",\s+", NAMES)]
PLAIN = [
    "Tố cáo trưởng Công an xã nhận tiền của Công ty Minh Phát thi công kênh An Bình.",
    "Kính gửi: Sở Tài chính, Sở Nông nghiệp và Môi trường, Sở Giáo dục và Đào tạo.",
    "Công trình kè bị rút ruột. Công khai tài sản sai. Tài sản công bị bán rẻ.",
    "Lễ hội mùa Xuân ở trường An Bình, chợ An Bình và thôn Hòa thiếu an toàn.",
    "Trường xuống cấp. Đào đường không lấp. Hoa bị nhổ. Hòa giải không thành.",
    "Nông dân các xã Tân Phú, An Bình và Xuân Trường mất vụ Đông, do Trung tâm cấp giống sai.",
    "Anh Công an viên và ông Chủ tịch không công nhận. Bà con đào giếng, thu hoạch hoa màu.",
    "Đường Hồ Chí Minh qua Nghệ An, Hòa Bình, Thanh Hóa và Hà Giang của Việt Nam.",
    "Ông Nguyễn Hữu Công và bà Trương Thị Xuân ở phía Nam sông Hương đã ký.",
    "Gửi congan@tinh.gov.vn và thanhtra@tinh.gov.vn, theo Văn bản của Thanh tra tỉnh.",
]
PLANTED = [
    "Đơn của {full} gửi Sở Tài chính.",
    "Tôi là {full}, ở thôn Đông.",
    "{full} tố cáo trưởng Công an xã.",
    "Đã gặp ông {full} tại nhà.",
    "Bà {given} đề nghị sửa cầu.",
    "Theo ông {given}, cầu đã hỏng.",
    "Mời chị {given} đến làm việc.",
    "Ông {given} trình bày như trên.",
]
CAPITALISED = ["Người viết: {initials} {given}.", "Nhà anh {middle} {given} bị ngập."]
DATA = [at / "shared/data" for at in Path(__file__).parents if (at / "shared/data").is_dir()]


def unaccented(text):
    signs = unicodedata.normalize("NFD", text).replace("đ", "d").replace("Đ", "D")
    return "".join(sign for sign in signs if not unicodedata.combining(sign))


STYLES = [str, str.upper, str.lower, unaccented, lambda text: unaccented(text).upper()]


def differences(texts):
    """Return each text that looks otherwise for some writer than for nobody."""
    return [
        (writer.name, masked)
        for text in texts
        for plain in [mask_writer(Writer(), text)]
        for writer in WRITERS
        if (masked := mask_writer(writer, text, protected=True)) != plain
    ]


@pytest.mark.parametrize("style", STYLES)
def test_a_text_without_its_writer_looks_the_same_whoever_wrote_it(style):
    assert differences(map(style, PLAIN)) == []


@pytest.mark.parametrize("text", PLAIN)
def test_every_masker_follows_the_rule(text):
    for writer in WRITERS[:10]:
        assert without_person(writer, text) == text
        assert mask_personal_data(text, writer.name) == mask_personal_data(text)
        assert without_people(text, writer.name) == without_people(text)


def real_texts():
    """Return lines of laws, petitions and a scanned submission. None is behind `compounds.txt`."""
    with (DATA[0] / "petitions.csv").open(encoding="utf-8-sig") as file:
        rows = list(csv.DictReader(file))
    lines = [row[name] for row in rows for name in ("noi_dung", "co_quan_giai_quyet")]
    laws = json.loads(lzma.decompress((DATA[0] / "alqac/law.json.xz").read_bytes()))
    articles = [article["text"] for law in laws for article in law["articles"][::12]]
    return sorted({*lines, *(line for article in articles for line in article.splitlines())})


@pytest.mark.slow
@pytest.mark.skipif(not DATA, reason="needs the shared data")
@pytest.mark.parametrize("style", [str, str.upper, unaccented])
def test_real_texts_look_the_same_whoever_wrote_them(style):
    texts = real_texts()[:: 1 if style is str else 6]
    found = differences(map(style, texts))
    assert not found, f"{len(found)} of {len(texts) * len(WRITERS)}: {found[:20]}"


@pytest.mark.parametrize("protected", [False, True])
def test_a_planted_name_is_gone(protected):
    left = []
    for writer in WRITERS:
        *others, given = writer.name.split()
        initials = "".join(f"{word[0]}." for word in others)
        forms = {"full": writer.name, "given": given, "middle": others[-1], "initials": initials}
        cases = [(line, style) for line in PLANTED for style in (str, unaccented)]
        cases += [(line, style) for line in PLANTED[:5] for style in STYLES[1:3]]
        cases += [(line, str) for line in CAPITALISED]
        for line, style in cases:
            masked = mask_writer(writer, style(line.format(**forms)), protected=protected)
            if masked != style(re.sub(r"\{\w+\}( \{\w+\})?", "[…]", line)):
                left.append((writer.name, masked))
    assert not left, str(left)


@pytest.mark.parametrize(
    ("name", "typed", "masked"),
    [
        (
            "Lê Thị Trường",
            "Cô giáo Trường (L.T. Trường) phản ánh; Trường cho biết bị dọa. Trường xuống cấp.",
            "Cô giáo […] ([…]) phản ánh; […] cho biết bị dọa. Trường xuống cấp.",
        ),
        (
            "Võ Thị Hòa",
            "Theo lời Hòa, mệ Hòa, o Hòa, chị Hoà đã báo ở thôn Hòa. Hòa giải không thành.",
            "Theo lời […], mệ […], o […], chị […] đã báo ở thôn Hòa. Hòa giải không thành.",
        ),
    ],
)
def test_a_text_that_names_its_writer_leaves_no_name_to_fill_the_gap(name, typed, masked):
    assert mask_writer(Writer(name=name), typed, protected=True) == masked


def test_an_illness_is_masked_with_its_organ():
    assert "phổi" not in mask_flagged("Tôi là Lương Văn Thoại, bị ung thư phổi.")


def test_a_letter_that_was_pasted_as_a_name_does_not_stall_the_masking():
    pasted = " ".join(["Nguyễn Văn Hùng", *(f"từ{number}x" for number in range(500)), "kính đơn"])
    masked = mask_writer(Writer(name=pasted), f"Ông Nguyễn Văn Hùng viết: {pasted}", protected=True)
    assert masked.startswith("Ông […] viết: ")


@pytest.mark.parametrize(
    ("name", "forms"),
    [
        ("H'Nhung Byă", ["H'Nhung", "H’ Nhung", "H`Nhung Byă", "H\u02bcNhung", "H Nhung", "Nhung"]),
        ("H’ Nhung Byă", ["H'Nhung", "h'nhung", "Hnhung", "H\u2018Nhung Bya", "Byă H'Nhung"]),
        ("H'Nhung", ["H'Nhung Byă", "H\u00b4Nhung"]),
        ("Nhung Byă", ["H'Nhung Byă", "Nhung"]),
        ("Y Thanh Niê", ["Y Thanh", "Y Thanh Niê", "Thanh", "Y Thanh Niê Kđăm"]),
        ("K'Brẻo", ["K’Brẻo", "K' Brẻo", "Brẻo"]),
        ("A Lăng Bưu", ["A Lăng Bưu", "Bưu"]),
        ("Ksor H'Bơ Khăp", ["H'Bơ", "H’Bơ Khăp", "Ksor H'Bơ", "Khăp"]),
        ("Rơ Châm H'Phik", ["H'Phik", "Rơ Châm H’Phik", "Phik"]),
        ("Lê Mai", ["Lê Thị Mai", "Mai", "lê thị mai", "Le Thi Mai", "Lê Thị Ngọc Mai"]),
        ("Mai", ["Lê Thị Mai", "Lê Mai"]),
        ("Lê Thị Mai", ["Lê Mai", "Mai"]),
    ],
)
def test_highland_fuller_and_shorter_forms_of_a_name_are_masked(name, forms):
    for form in forms:
        typed = f"Chị {form} đã ra kiểm tra."
        assert mask_writer(Writer(name=name), typed) == "Chị […] đã ra kiểm tra.", form
        assert without_person(Writer(name=name), typed) == "Chị […] đã ra kiểm tra.", form


@pytest.mark.parametrize("name", ["H'Nhung Byă", "Y Thanh Niê", "K'Brẻo", "Rơ Châm H'Phik"])
def test_a_highland_name_needs_no_title(name):
    short = name.removesuffix(" Byă").removesuffix(" Niê")
    assert mask_writer(Writer(name=name), f"Cảm ơn {short} nhiều.") == "Cảm ơn […] nhiều."
    assert mask_personal_data(f"Tôi là {name}, ở buôn Sút.") == "Tôi là […], ở buôn Sút."
    assert mask_flagged(f"Đã gặp {name} hôm qua.") == "Đã gặp […] hôm qua."


@pytest.mark.parametrize(
    "name", ["H'Leo Byă", "H'Nhung Byă", "Y Thanh Niê", "Lê Mai", "Lê Hồng Hen"]
)
def test_other_people_and_places_stay_beside_such_a_name(name):
    others = [
        "Xã Ea H'Leo có ý thanh tra trạm Y tế. Ngày mai về Ea H'Leo.",
        "Bà Nguyễn Thị Nhung, bà Trần Thị Mai, bà Lê Thị Mai Anh và chị H'Hen Mlô đã ký.",
        "Ông Y Blơm Niê và chị H'Ngân Byă đã ký.",
    ]
    for text in (*PLAIN, *others):
        assert mask_writer(Writer(name=name), text, protected=True) == text
