"""The client for Viettel MySign."""

from base64 import b64encode
from collections.abc import Mapping, Sequence
from contextlib import suppress
from time import monotonic
from typing import Annotated, Any

from msgspec import Meta, Struct

from hub.errors import UserError
from hub.settings import Settings
from office.kit.connections import ServiceError, http
from office.papers.signing.mobile import services
from office.papers.signing.mobile.services import UNLIMITED, Credential, decode_base64

SHA256 = "2.16.840.1.101.3.4.2.1"
RSA = "1.2.840.113549.1.1.1"
SIGNED = 1
PENDING = (4000, 6000)
UNKNOWN_ACCOUNT = "59033"
# Values of `status` and of `error` that end a request.
ENDINGS = {
    "4001": "mobile.expired",
    "4002": "mobile.declined",
    "4004": "mobile.failed",
    "4005": "mobile.used_up",
    "58061": "mobile.expired",
    "58062": "mobile.declined",
    "58083": "mobile.failed",
}
MAX_TOKENS = 100
Filled = Annotated[str, Meta(pattern=r"^[ -~]+\Z")]

_tokens: dict[tuple[str, ...], tuple[str, float]] = {}  # with their expiry, by address and account


class Login(Struct):
    access_token: Filled
    expires_in: float | None = None


class Part(Struct, frozen=True):
    status: str | None = None
    certificates: tuple[str, ...] | None = None


class Certificate(Struct):
    credential_id: str
    cert: Part | None = None
    key: Part | None = None
    multisign: int | bool | None = None

    def credential(self) -> Credential | None:
        """Return it as a credential, or None if its certificate or key is not usable."""
        cert = self.cert or Part()
        statuses = {part.status.lower() for part in (cert, self.key) if part and part.status}
        if statuses - {"valid", "enabled"}:
            return None
        multisign = UNLIMITED if self.multisign is True else min(self.multisign or 1, UNLIMITED)
        chain = tuple(map(decode_base64, cert.certificates or ()))
        return Credential(self.credential_id, chain, max(multisign, 1))


class Accepted(Struct, rename="camel"):
    transaction_id: Filled


class Status(Struct):
    status: int
    signatures: list[str | None] | None = None


class Failure(Struct):
    error: str | int | None = None
    error_description: str | None = None


class MySign:
    def __init__(self, settings: Settings, user_id: str) -> None:
        self._url = settings.signing_mysign_url
        self._mode = settings.signing_mysign_async
        self._client = {
            "client_id": settings.signing_mysign_id.strip(),
            "client_secret": settings.signing_mysign_secret.strip(),
        }
        self._account = {
            **self._client,
            "profile_id": settings.signing_mysign_profile.strip(),
            "user_id": user_id,
        }
        self._token_key = (self._url, *self._account.values())

    def credentials(self) -> list[Credential]:
        body = {**self._account, "certificates": "chain", "certInfo": True, "authInfo": True}
        listed = self._call("certificates/info", body).json(list[Certificate])
        return [credential for entry in listed if (credential := entry.credential())]

    def new_request_id(self) -> str:
        """Return "", since this service chooses a request's id itself."""
        return ""

    def send(self, request: str, credential: str, digests: Mapping[str, bytes]) -> str:
        body = {
            **self._client,
            "credentialID": credential,
            "numSignatures": len(digests),
            "documents": [
                {"document_id": label, "document_name": b64encode(label.encode()).decode()}
                for label in digests
            ],
            "hash": [b64encode(digest).decode() for digest in digests.values()],
            "hashAlgo": SHA256,
            "signAlgo": RSA,
            "async": self._mode,
        }
        return self._call("signHash", body).json(Accepted).transaction_id

    def poll(self, request: str, labels: Sequence[str]) -> dict[str, bytes]:
        """Return the signatures by label, or none while the signer has not confirmed.

        Raise if the request has expired, was declined or has failed.
        """
        reply = self._call("requests/status", {"transactionId": request})
        answer = reply.json(Status)
        if answer.status in PENDING:
            return {}
        if reason := ENDINGS.get(str(answer.status)):
            raise UserError(reason)
        if answer.status != SIGNED or not answer.signatures:
            raise reply.error("mobile.service_fault", str(answer.status), temporary=True)
        return dict(zip(labels, map(decode_base64, answer.signatures), strict=False))

    def _call(self, path: str, body: Mapping[str, Any]) -> http.Reply:
        """Call the service with a cached token, and sign in again if that has expired."""
        token, expiry = _tokens.get(self._token_key, ("", 0.0))
        reply = self._post(path, body, token if monotonic() < expiry else self._login())
        if reply.status == 401:  # nothing was done, so even a request to sign may be repeated
            reply = self._post(path, body, self._login())
        return _check(reply)

    def _login(self) -> str:
        try:
            login = _check(self._post("ras/v1/login", self._account)).json(Login)
        except ServiceError as error:
            error.maybe_done = False  # the call that needed the token was not made
            raise
        if len(_tokens) >= MAX_TOKENS:
            _tokens.clear()
        expiry = monotonic() + 0.9 * (login.expires_in or 3600)
        _tokens[self._token_key] = (login.access_token, expiry)
        return login.access_token

    def _post(self, path: str, body: Mapping[str, Any], token: str = "") -> http.Reply:
        return http.request(
            "POST",
            http.join_url(self._url, path),
            headers={"Authorization": f"Bearer {token}"} if token else None,
            json=body,
            secrets=(self._account["client_secret"], self._account["user_id"]),
            timeout=services.TIMEOUT,
        )


def _check(reply: http.Reply) -> http.Reply:
    """Return a reply, or raise the failure in it, which may come with any HTTP status."""
    failure = Failure()
    with suppress(ServiceError):  # the list of certificates is no object
        failure = reply.json(Failure)
    if not failure.error:
        return reply.check()
    code = str(failure.error)
    if code in ENDINGS:
        raise UserError(ENDINGS[code])
    answer = f"{code} {failure.error_description or ''}"
    if code == UNKNOWN_ACCOUNT:
        raise reply.error("mobile.unknown_account", answer)
    if reply.status >= 500:
        raise reply.error("mobile.service_fault", answer, temporary=True, maybe_done=True)
    raise reply.error("mobile.service_refused", answer)
