"""A denunciation's form asks for a neutral summary."""

import pytest

from office.citizen_inbox.forms import LetterForm

SENT = {"kind": "denunciation", "summary": "Nhà Hoẵng tôi chịu không nổi"}


@pytest.mark.parametrize("neutral", [{"neutral": ""}, {}])
def test_an_empty_or_missing_summary_is_refused(neutral):
    form = LetterForm("vi", SENT | neutral)
    assert not form.validate()
    assert list(form.errors) == ["neutral"]
