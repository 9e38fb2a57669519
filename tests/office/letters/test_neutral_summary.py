"""A denunciation's form asks for a neutral summary, and still takes a request that has none."""

from office.citizen_inbox.forms import LetterForm

SENT = {"kind": "denunciation", "summary": "Nhà Hoẵng tôi chịu không nổi"}


def test_an_empty_summary_is_refused():
    form = LetterForm("vi", SENT | {"neutral": ""})
    assert not form.validate()
    assert list(form.errors) == ["neutral"]


def test_a_request_without_the_field_never_shows_the_citizens_words():
    form = LetterForm("vi", SENT)
    assert form.validate()
    assert form.neutral.data.startswith("Nội dung đã niêm phong")
