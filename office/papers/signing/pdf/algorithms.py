"""Accepts two older forms of cryptography that genuine government papers use."""

import hashlib
from collections.abc import Iterable
from datetime import datetime
from typing import TYPE_CHECKING, Any

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicKey
from cryptography.hazmat.primitives.serialization import load_der_public_key
from pyhanko_certvalidator.policy_decl import (
    AlgorithmUsageConstraint,
    DisallowWeakAlgorithmsPolicy,
)
from pyhanko_certvalidator.sig_validate import (
    DefaultSignatureValidator,
    SignatureValidationContext,
)

if TYPE_CHECKING:
    from asn1crypto import x509

SHA256_WITHOUT_NULL = bytes.fromhex("302f300b06096086480165030402010420")
_NO_CONTEXT = SignatureValidationContext()


class CertificatePolicy(DisallowWeakAlgorithmsPolicy):
    """Allows SHA-1 in certificates, as in the Cipher Committee's first generation.

    An intermediate that is listed without its root gets no such allowance. SHA-1 stays forbidden
    as the digest of a document or time stamp, which `digest_algorithm_allowed` decides.
    """

    def __init__(self, anchors: Iterable[x509.Certificate]) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self._rootless = {anchor.public_key.sha256 for anchor in anchors if not anchor.self_issued}
        self._with_sha1 = DisallowWeakAlgorithmsPolicy(self.weak_hash_algos - {"sha1"})

    def signature_algorithm_allowed(
        self, algo: Any, moment: datetime | None, public_key: Any
    ) -> AlgorithmUsageConstraint:
        """Apply pyHanko's policy, but allow SHA-1 unless the key is unknown or lacks its root."""
        if public_key is None or public_key.sha256 in self._rootless:
            return super().signature_algorithm_allowed(algo, moment, public_key)
        return self._with_sha1.signature_algorithm_allowed(algo, moment, public_key)


class SignatureValidator(DefaultSignatureValidator):
    """Also accepts RSA whose DigestInfo omits the NULL parameter, which OpenSSL refuses."""

    def validate_signature(
        self,
        signature: bytes,
        signed_data: bytes,
        public_key_info: Any,
        signature_algorithm: Any,
        context: SignatureValidationContext = _NO_CONTEXT,
    ) -> None:
        """Verify as usual. If that fails for RSA with SHA-256, try the form without NULL."""
        try:
            super().validate_signature(
                signature, signed_data, public_key_info, signature_algorithm, context
            )
        except InvalidSignature:
            key = load_der_public_key(public_key_info.dump())
            if not isinstance(key, RSAPublicKey) or context.contextual_md_algorithm != "sha256":
                raise
            digest = signed_data if context.prehashed else hashlib.sha256(signed_data).digest()
            # Compared whole and never parsed: lenient parsing allows forged RSA signatures.
            result = key.recover_data_from_signature(signature, PKCS1v15(), None)
            if result != SHA256_WITHOUT_NULL + digest:
                raise
