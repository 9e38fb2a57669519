"""A denunciation's form asks for a neutral summary, and every road hides the writer."""

import pytest

from office.casework.letters.forms import MoveForm
from office.casework.letters.tables import letters
from office.public.citizen_inbox.forms import LetterForm
from office.text.privacy.redaction import Writer, doubtful_spans, mask_writer
from office.text.privacy.reporters import writer_in
from tests.office.casework.letters.counter import PATH, receive
from tests.office.papers.registers.desk import IN, arrive, fill, read
from tests.office.public.citizen_inbox.mentions_helpers import tables_with

SENT = {"kind": "denunciation", "summary": "Nhà Hoẵng tôi chịu không nổi"}
TUAN = {"name": "Nguyễn Văn Tuấn", "address": "45 đường Trầm Hương, thôn Đông, xã Ưu Lộc"}
TELLING = [
    "Thu phí sai; Tuấn và hai hộ bị thu gấp đôi.",
    "Hai hộ ở đường Trầm Hương bị thu gấp đôi.",
    "Thu phí sai ở thôn Đông.",
    "Ông Tuấn tố cáo việc thu phí.",
]


def errors(form) -> list[str]:
    form.validate()
    return list(form.errors)


@pytest.mark.parametrize("neutral", [{"neutral": ""}, {}])
def test_an_empty_or_missing_summary_is_refused(neutral):
    assert errors(LetterForm("vi", SENT | neutral)) == ["neutral"]


@pytest.mark.parametrize("neutral", TELLING)
def test_a_summary_that_names_or_locates_the_writer_is_refused(neutral):
    assert errors(MoveForm("vi", SENT | TUAN | {"neutral": neutral})) == ["neutral"]
    assert errors(LetterForm("vi", SENT | {"neutral": neutral})) == ["neutral"]  # a hidden writer
    other = {"name": "Lê Thị Hoa", "address": "3 Lê Lợi, thôn Tây"}
    assert errors(MoveForm("vi", SENT | other | {"neutral": neutral})) == []


@pytest.mark.parametrize(
    "neutral",
    [
        "Thu phí trái quy định tại xã Ưu Lộc.",
        "Tố cáo Chủ tịch UBND xã Ưu Lộc Trần Văn Nam về đường giao thông nông thôn.",
        "Trưởng Công an xã và Sở Tài chính chậm trả lời. Thanh tra chưa vào cuộc.",
    ],
)
def test_a_summary_may_name_a_commune_a_body_and_an_official(neutral):
    assert errors(MoveForm("vi", SENT | TUAN | {"neutral": neutral})) == []
    assert errors(LetterForm("vi", SENT | {"neutral": neutral})) == []


def test_a_later_text_loses_the_street_only_with_the_name():
    writer, alone = Writer(**TUAN), "Đã kiểm tra đường Trầm Hương."
    both = "Tuấn và hai hộ ở đường Trầm Hương, xã Ưu Lộc bị dọa."
    assert mask_writer(writer, both, protected=True) == "[…] và hai hộ ở […], xã Ưu Lộc bị dọa."
    assert mask_writer(writer, alone, protected=True) == alone
    assert [alone[slice(*span)] for span in doubtful_spans(writer, alone)] == ["đường Trầm Hương"]


@pytest.mark.parametrize(
    ("words", "name", "address"),
    [
        ("Bà Sầm Thị Liễu ở thôn Nà Ca tố cáo ông Tám.", "Sầm Thị Liễu", "thôn Nà Ca"),
        ("Chị H’ Nhung Byă đến phản ánh việc thu phí.", "H’ Nhung Byă", ""),
        ("Đơn tố cáo của ông Lê Văn Tám về đất đai", "Lê Văn Tám", ""),
        ("Ông Lê Văn Tám, chủ tịch xã, bị tố cáo nhận tiền.", "", ""),
        ("Ông Lê Văn Tám lấn đất, dân đã phản ánh.", "", ""),
        ("Theo kiến nghị của Sở Tài chính.", "", ""),
    ],
)
def test_a_writer_is_found_in_the_third_person(words, name, address):
    assert writer_in(words) == Writer(name=name, address=address)


@pytest.mark.slow
def test_registering_and_editing_refuse_a_telling_summary(backoffice):
    clerk = backoffice.clerk
    receive(clerk, "denunciation", neutral=TELLING[0], **TUAN)
    assert "có thể để lộ người gửi" in clerk.text()
    clerk.follow(receive(clerk, **TUAN))
    fill(clerk, f"{PATH}/1/edit", kind="denunciation", neutral=TELLING[1])
    assert "có thể để lộ người gửi" in clerk.text()
    clerk.follow(fill(clerk, f"{PATH}/1/edit", kind="denunciation", neutral="Thu phí sai."))
    for guess in (TELLING[1], "Hai hộ ở đường Lê Lợi bị thu gấp đôi."):
        fill(clerk, f"{PATH}/1/edit", summary=guess)
        assert "có thể là của người gửi" in clerk.text()


@pytest.mark.slow
def test_an_incoming_paper_moves_to_the_letters_without_a_trace(backoffice):
    clerk, sender = backoffice.clerk, "Bà Sầm Thị Liễu"
    assert arrive(clerk, "Đơn tố cáo việc thu phí", sender=sender).status_code == 400
    clerk.follow(arrive(clerk, "Về việc thu phí nhà bà Liễu", sender=sender))
    assert f'href="{IN}/1/letter"' in clerk.page
    clerk.follow(fill(clerk, f"{IN}/1/letter", kind="denunciation", neutral="Thu phí sai."))
    backoffice.work()
    assert backoffice.rows(letters, "summary", "eligibility") == [("Thu phí sai.", "eligible")]
    assert "Đã chuyển sang sổ đơn thư" in read(clerk, f"{IN}/1")
    assert tables_with(backoffice, "(?i)Liễu|lieu") == []
