"""Which e-mail addresses the forms take."""

import pytest

from office.kit.forms.fields import normalize_email

WRONG = "kep..lu@yte.example .lu@yte.vn lu.@yte.vn lu@yte..vn lu@-yte.vn lu@yte-.vn lu@yte lu@yte.1"


@pytest.mark.parametrize("address", [*WRONG.split(), "a" * 65 + "@yte.vn"])
def test_an_address_that_no_server_takes_is_refused(address):
    assert normalize_email(address) == ""


@pytest.mark.parametrize("address", ["Kep.Lu@yte.gov.vn", "o'neil+vp@1-a.xn--p1ai", "a_b@c.vn"])
def test_an_unusual_address_is_taken(address):
    assert normalize_email(address) == address.lower()
