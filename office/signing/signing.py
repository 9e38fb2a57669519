"""What a child process is asked to do. The libraries load there, inside these functions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

from hub.settings import Settings
from office.signing.stamps import Holder, Presented, Stamp

if TYPE_CHECKING:
    from office.signing.keys.port import Key


class Prepared(Struct, frozen=True):
    """Half a signature: what is `appended` to the PDF has a `gap` for that of `attributes`."""

    appended: bytes
    gap: tuple[int, int]
    attributes: bytes


class Occasion(Struct, frozen=True):
    """What holds for all signatures of one act."""

    holder: Holder
    now: int
    settings: Settings


def signed(pdf: bytes, stamps: tuple[Stamp, ...], key: Key, occasion: Occasion) -> bytes:
    """Return the PDF with a signature for each stamp."""
    chain = key.chain()
    for stamp in stamps:
        half = first_half(pdf, stamp, chain, occasion)
        pdf = second_half(pdf, half, key.sign(half.attributes), chain, occasion)
    return pdf


def presented_by(key: Key | tuple[bytes, ...], occasion: Occasion) -> Presented | None:
    """Describe the fit certificate of a key or a chain; a test certificate is nobody's."""
    from office.signing.pdf import certificates

    loaded = certificates.loaded(key if isinstance(key, tuple) else key.chain())
    certificates.require_fit(loaded, occasion.holder, occasion.settings)
    return None if certificates.is_test(loaded[0]) else certificates.presented(loaded[0])


def first_half(pdf: bytes, stamp: Stamp, chain: tuple[bytes, ...], occasion: Occasion) -> Prepared:
    from office.signing.pdf import certificates, pades

    loaded = certificates.loaded(chain)
    certificates.require_fit(loaded, occasion.holder, occasion.settings)
    return pades.prepare(pdf, stamp, loaded, occasion.now, occasion.settings)


def second_half(
    pdf: bytes, half: Prepared, signature: bytes, chain: tuple[bytes, ...], occasion: Occasion
) -> bytes:
    from office.signing.pdf import certificates, pades

    return pades.finish(pdf, half, signature, certificates.loaded(chain), occasion.settings)
