"""The signing functions that run in a child process. Each imports its libraries there.

Signing takes two steps: `prepare_signature` returns the bytes that the key must sign, and
`complete_signature` embeds the result.
"""

from msgspec import Struct

from hub.settings import Settings
from office.papers.signing.keys.port import Key
from office.papers.signing.stamps import Holder, SigningCertificate, Stamp
from office.text.official.document import Signer


class PreparedSignature(Struct, frozen=True):
    """A signature that only lacks its value.

    `appended` follows the PDF, and has a `gap` for the signature of `attributes`.
    """

    appended: bytes
    gap: tuple[int, int]
    attributes: bytes


class AddedSignatures(Struct, frozen=True):
    """The verified signatures that another program has `appended` to a PDF."""

    appended: bytes
    chain: tuple[bytes, ...]


class OutsideSignatures(Struct, frozen=True):
    """What a paper's signers have `appended` in another program, with a certificate for each."""

    appended: bytes = b""
    certificates: tuple[SigningCertificate, ...] = ()
    left_out: tuple[str, ...] = ()  # the names in the signatures that followed theirs


class Occasion(Struct, frozen=True):
    """Who signs, when, and under which settings. It is the same for all signatures of one act."""

    holder: Holder
    now: int
    settings: Settings


def sign_pdf(pdf: bytes, stamps: tuple[Stamp, ...], key: Key, occasion: Occasion) -> bytes:
    chain = key.chain()
    for stamp in stamps:
        half = prepare_signature(pdf, stamp, chain, occasion)
        pdf = complete_signature(pdf, half, key.sign(half.attributes), chain, occasion)
    return pdf


def presented_by(key: Key | tuple[bytes, ...], occasion: Occasion) -> SigningCertificate | None:
    """Check that a key's certificate may sign, and describe it. A test certificate gives None."""
    from office.papers.signing.pdf import certificates

    loaded = certificates.load_chain(key if isinstance(key, tuple) else key.chain())
    certificates.require_fit(loaded, occasion.holder, occasion.settings)
    return None if certificates.is_test(loaded[0]) else certificates.presented(loaded[0])


def describe_certificate(der: bytes, trial: bool, settings: Settings) -> SigningCertificate:
    """Describe a certificate if the person whom it names could sign with it."""
    from office.papers.signing.pdf import certificates

    chain = certificates.load_chain([der])
    described = certificates.presented(chain[0])
    certificates.require_fit(chain, Holder(described.name, trial), settings)
    return described


def added_signatures(
    original: bytes, pdf: bytes, stamps: tuple[Stamp, ...], occasion: Occasion
) -> AddedSignatures:
    """Verify that `pdf` is `original` plus the holder's signatures, and return those."""
    from office.papers.signing.pdf import additions

    return additions.verify(original, pdf, stamps, occasion)


def outside_signatures(
    original: bytes, pdf: bytes, waiting: list[Signer], settings: Settings
) -> OutsideSignatures | None:
    """Verify a signed file. Return None if it is none of our papers, such as a sealed scan."""
    from office.papers.signing.pdf import additions
    from office.text.official.files import is_own_pdf

    if not (is_own_pdf(pdf) or additions.has_reserved_fields(pdf)):
        return None
    return additions.verify_outside(original, pdf, waiting, settings)


def prepare_signature(
    pdf: bytes, stamp: Stamp, chain: tuple[bytes, ...], occasion: Occasion
) -> PreparedSignature:
    """Check the certificate, draw the stamp, and return what the key must sign."""
    from office.papers.signing.pdf import certificates, pades

    loaded = certificates.load_chain(chain)
    certificates.require_fit(loaded, occasion.holder, occasion.settings)
    return pades.prepare(pdf, stamp, loaded, occasion.now, occasion.settings)


def complete_signature(
    pdf: bytes,
    half: PreparedSignature,
    signature: bytes,
    chain: tuple[bytes, ...],
    occasion: Occasion,
) -> bytes:
    from office.papers.signing.pdf import certificates, pades

    return pades.finish(pdf, half, signature, certificates.load_chain(chain), occasion.settings)
