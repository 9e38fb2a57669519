"""Joins the made-up council to a simulated VNPT SmartCA, whose phone confirms by itself."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache

from msgspec.structs import replace

from hub.settings import Settings
from nghitruong.demo.phone_service import PARTNER, SECRET, SMARTCA, Key, PhoneService, serving

CONFIRM_SECONDS = 5
USER_ID = "000000000001"


@contextmanager
def with_phone(chosen: Settings) -> Iterator[Settings]:
    """Yield settings that lead to the simulator, unless they name a service of their own."""
    if chosen.signing_smartca_url:
        yield chosen
        return
    with serving(PhoneService(lambda _: [_key()], CONFIRM_SECONDS)) as origin:
        yield replace(
            chosen,
            signing_smartca_url=origin + SMARTCA,
            signing_smartca_id=PARTNER,
            signing_smartca_secret=SECRET,
            signing_smartca_test_user=USER_ID,
        )


@cache
def _key() -> Key:
    """Return the test key that every account has."""
    from cryptography.hazmat.primitives.serialization import pkcs12

    from office.papers.signing.keys.file import trial_key

    key = trial_key("Điện thoại mô phỏng", use_rsa=True)
    return Key(key.chain(), pkcs12.load_pkcs12(key.content, None).key)
