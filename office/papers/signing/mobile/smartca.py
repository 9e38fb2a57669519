"""The client for VNPT SmartCA, by the interface of Decision 769/QĐ-BTTTT."""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any
from urllib.parse import quote
from uuid import uuid4

from msgspec import Struct

from hub.settings import Settings
from office.kit.connections import http
from office.papers.signing.mobile import services
from office.papers.signing.mobile.services import Credential, decode_base64

REASONS = {401: "mobile.unknown_account", 403: "mobile.certificate_unusable"}


class Chain(Struct, frozen=True):
    ca_cert: str | None = None
    root_cert: str | None = None


class Certificate(Struct):
    serial_number: str | None = None
    cert_data: str | None = None
    chain_data: Chain | None = None

    def credential(self) -> Credential:
        chain = self.chain_data or Chain()
        issuers = filter(None, map(decode_base64, (chain.ca_cert, chain.root_cert)))
        return Credential(self.serial_number or "", (decode_base64(self.cert_data), *issuers))


class Signature(Struct):
    doc_id: str | None = None
    signature_value: str | None = None


class Data(Struct):
    user_certificates: list[Certificate] | None = None
    signatures: list[Signature] | None = None


class Status(Struct):
    status_code: int
    message: str | None = None


class Success(Struct):
    data: Data | None = None


class SmartCA:
    def __init__(self, settings: Settings, user_id: str) -> None:
        self._url = settings.signing_smartca_url
        self._account = {
            "sp_id": settings.signing_smartca_id.strip(),
            "sp_password": settings.signing_smartca_secret.strip(),
            "user_id": user_id,
        }

    def credentials(self) -> list[Credential]:
        body = self._account | {"transaction_id": self.new_request_id()}
        data = self._post("v1/credentials/get_certificate", body)
        return [entry.credential() for entry in data.user_certificates or ()]

    def new_request_id(self) -> str:
        return str(uuid4())

    def send(self, request: str, credential: str, digests: Mapping[str, bytes]) -> str:
        kind = {"file_type": "pdf", "sign_type": "hash"}
        body = {
            **self._account,
            "transaction_id": request,
            "transaction_desc": f"Ky {len(digests)} van ban",
            "serial_number": credential,
            "time_stamp": f"{datetime.now(UTC):%Y%m%d%H%M%SZ}",
            "sign_files": [
                {"data_to_be_signed": digest.hex(), "doc_id": label, **kind}
                for label, digest in digests.items()
            ],
        }
        self._post("v1/signatures/sign", body)
        return request

    def poll(self, request: str, labels: Sequence[str]) -> dict[str, bytes]:
        data = self._post(f"v1/signatures/sign/{quote(request)}/status", None)
        values = {entry.doc_id: entry.signature_value for entry in data.signatures or ()}
        return {label: decode_base64(values[label]) for label in labels if values.get(label)}

    def _post(self, path: str, body: Mapping[str, Any] | None) -> Data:
        """Call the service and return its data. Raise if the status in its answer is not 200."""
        reply = http.request(
            "POST",
            http.join_url(self._url, path),
            headers={"Content-Type": "application/json"},
            json=body,
            secrets=(self._account["sp_password"], self._account["user_id"]),
            timeout=services.TIMEOUT,
        )
        status = reply.json(Status)
        if status.status_code == 200:
            return reply.json(Success).data or Data()
        answer = f"{status.status_code} {status.message or ''}"
        if status.status_code >= 500:
            raise reply.error("mobile.service_fault", answer, temporary=True, maybe_done=True)
        raise reply.error(REASONS.get(status.status_code, "mobile.service_refused"), answer)
