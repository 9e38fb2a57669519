"""One login at two councils makes two entries in an authenticator app."""

import pyotp

from hub.auth import totp
from hub.auth.keys import Key
from hub.web import links

COUNCIL = "HĐND xã Tân Phú"


def test_the_label_names_the_council_and_differs_between_installations(monkeypatch) -> None:
    monkeypatch.setattr(links, "qr_data_uri", str)

    def label(key: bytes, council: str) -> tuple[str | None, str]:
        context = links.enrolment_context(Key(key * 32), totp.new_secret(), "kt", 0, council)
        entry = pyotp.parse_uri(context["picture"])
        return entry.issuer, entry.name

    assert label(b"a", COUNCIL) == label(b"a", COUNCIL) != label(b"b", COUNCIL)
    assert label(b"a", "") != label(b"b", "")
    assert [label(b"a", name)[0] for name in (COUNCIL, "", "Xã: An")] == [
        COUNCIL,
        "Nghị Trường",
        "Xã An",
    ]
