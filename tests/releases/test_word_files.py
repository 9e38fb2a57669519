"""The Word files that a release wrote are still read: body, title and recipients apart."""

import pytest

from office.kit.files.content import read_stored_file
from office.text.official.word.round_trip import returned_in
from tests.releases.papers_helpers import council_at, papers_at


@pytest.mark.slow
@pytest.mark.no_cover
def test_a_released_file_keeps_its_title_out_of_the_body(tmp_path, bundled):
    expected = {
        "question-letter": ("V/v chuyển chất vấn của đại biểu", "Kính gửi: Giám đốc Sở Y tế"),
        "resolution/plain": ("Về kế hoạch trồng rừng", "HỘI ĐỒNG NHÂN DÂN TỈNH HƯƠNG GIANG"),
    }
    with council_at("submitted", tmp_path) as office:
        for kind, (title, first) in expected.items():
            digest = office.paper(papers_at("submitted")[kind]["paper"]).docx
            returned = returned_in(read_stored_file(office.settings, digest))
            assert returned.title.startswith(title)
            assert returned.blocks[0].text == first
            assert returned.blocks[-1].text.endswith("./.")
            assert returned.recipients[-1] == "- Lưu: VT."
