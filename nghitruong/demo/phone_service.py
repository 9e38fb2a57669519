"""A strict simulator of VNPT SmartCA and Viettel MySign. It shares no code with our clients."""

import json
import re
import secrets
from base64 import b64decode, b64encode, encodebytes
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Lock, Thread
from time import monotonic
from typing import Any

from msgspec import Struct, field

PARTNER = "mo-phong"
SECRET = "simulated-secret"
PROFILE = "adss:ras:profile:001"
SMARTCA = "/sca/sp769"
MYSIGN = "/vtss/service"
MAX_BODY = 1 << 20
MAX_KEPT = 1000
WAITING = 4000
SIGNED = 1

Json = dict[str, Any]


class Key(Struct, frozen=True):
    chain: tuple[bytes, ...]
    private: Any

    def sign(self, digest: bytes) -> bytes:
        from cryptography.hazmat.primitives.asymmetric import padding, utils
        from cryptography.hazmat.primitives.hashes import SHA256

        return bytes(self.private.sign(digest, padding.PKCS1v15(), utils.Prehashed(SHA256())))


class Prompt(Struct):
    """What one confirmation on the phone releases. `status` is MySign's code."""

    signatures: dict[str, bytes]
    status: int = WAITING
    at: float = field(default_factory=monotonic)


class PhoneService:
    """The signer confirms after `delay` seconds, or when a prompt's status is set."""

    def __init__(
        self, keys_of: Callable[[str], Sequence[Key]], delay: float = float("inf")
    ) -> None:
        self.keys_of = keys_of
        self.delay = delay
        self.multisign = 100
        self.prompts: dict[str, Prompt] = {}
        self.tokens: dict[str, str] = {}
        self._lock = Lock()

    def answer(self, path: str, content: bytes, authorization: str) -> tuple[int, bytes]:
        is_smartca = path.startswith(SMARTCA)
        result: tuple[int, object]
        try:
            body = json.loads(content or "{}")
            with self._lock:
                if is_smartca:
                    result = self._smartca(path.removeprefix(SMARTCA), body)
                else:
                    _require(path.startswith(MYSIGN))
                    result = self._mysign(path.removeprefix(MYSIGN), body, authorization)
        except LookupError, TypeError, ValueError:
            bad = (400, {"error": "58071", "error_description": "Invalid parameter"})
            result = _envelope(400, "BAD_REQUEST") if is_smartca else bad
        return result[0], json.dumps(result[1]).encode()

    def _smartca(self, path: str, body: Json) -> tuple[int, object]:
        if match := re.fullmatch("/v1/signatures/sign/([^/]+)/status", path):
            _require(not body)
            if self._status(match[1]) != SIGNED:  # it has no code for a refusal
                return _envelope(200, "PENDING", transaction_id=match[1])
            signatures = [
                {"doc_id": name, "signature_value": _text(value), "timestamp_signature": None}
                for name, value in reversed(self.prompts[match[1]].signatures.items())
            ]
            return _envelope(200, "SUCCESS", transaction_id=match[1], signatures=signatures)
        is_partner = (body["sp_id"], body["sp_password"]) == (PARTNER, SECRET)
        if not (is_partner and (keys := self.keys_of(body["user_id"]))):
            return _envelope(401, "SP_CREDENTIAL_INVALID")
        transaction = body["transaction_id"]
        _require(transaction and transaction not in self.prompts)
        if path == "/v1/credentials/get_certificate":
            listed = [
                {
                    "serial_number": str(serial),
                    "cert_data": _text(key.chain[0]),
                    "chain_data": {"ca_cert": _text(key.chain[-1]), "root_cert": None},
                    "service_type": "SMARTCA",
                }
                for serial, key in enumerate(keys)
            ]
            return _envelope(200, "SUCCESS", user_certificates=listed)
        files = body["sign_files"]
        _require(path == "/v1/signatures/sign")
        _require("time_stamp" not in body or re.fullmatch(r"\d{14}Z", body["time_stamp"]))
        _require(all((file["file_type"], file["sign_type"]) == ("pdf", "hash") for file in files))
        digests = [(file["doc_id"], bytes.fromhex(file["data_to_be_signed"])) for file in files]
        self._ask(transaction, keys[int(body.get("serial_number", 0))], digests)
        code = secrets.token_hex(8)
        return _envelope(
            200, "sig_wait_for_user_confirm", transaction_id=transaction, tran_code=code
        )

    def _mysign(self, path: str, body: Json, authorization: str) -> tuple[int, object]:
        if path in ("/ras/v1/login", "/certificates/info"):
            partner = (body["client_id"], body["client_secret"], body["profile_id"])
            if partner != (PARTNER, SECRET, PROFILE) or not self.keys_of(body["user_id"]):
                return 200, {"error": "59033", "error_description": "Invalid client or user"}
        if path == "/ras/v1/login":
            token = secrets.token_hex(16)
            _keep(self.tokens, f"Bearer {token}", body["user_id"])
            return 200, {"access_token": token, "expires_in": "3600"}
        if authorization not in self.tokens:
            return 401, {"error": "invalid_token", "error_description": "Expired"}
        keys = self.keys_of(self.tokens[authorization])
        if path == "/certificates/info":
            _require(body["certificates"] == "chain" and body["certInfo"] is True)
            return 200, [
                {
                    "credential_id": str(serial),
                    "cert": {"status": "valid", "certificates": list(map(_text, key.chain))},
                    "key": {"status": "enabled"},
                    "multisign": self.multisign,
                }
                for serial, key in enumerate(keys)
            ]
        if path == "/signHash":
            return 200, {"transactionId": self._sign_hash(keys[int(body["credentialID"])], body)}
        _require(path == "/requests/status")
        status = self._status(body["transactionId"])
        values = self.prompts[body["transactionId"]].signatures.values()
        wrapped = [encodebytes(value).decode() for value in values]
        return 200, {"status": str(status), "signatures": wrapped if status == SIGNED else None}

    def _sign_hash(self, key: Key, body: Json) -> str:
        _require(body["hashAlgo"] == "2.16.840.1.101.3.4.2.1")
        _require(body["signAlgo"] == "1.2.840.113549.1.1.1" and body["async"] in (1, 2))
        _require(body["numSignatures"] == len(body["hash"]) <= self.multisign)
        digests = []
        for document, digest in zip(body["documents"], body["hash"], strict=True):
            name = b64decode(document["document_name"], validate=True).decode("ascii")
            _require(document["document_id"] and len(document["document_name"]) < 100)
            _require(re.fullmatch(r"[\w -]+", name))
            digests.append((name, b64decode(digest, validate=True)))
        transaction = secrets.token_hex(16)
        self._ask(transaction, key, digests)
        return transaction

    def _ask(self, transaction: str, key: Key, digests: list[tuple[str, bytes]]) -> None:
        _require(0 < len(digests) == len(dict(digests)))
        _keep(
            self.prompts, transaction, Prompt({name: key.sign(digest) for name, digest in digests})
        )

    def _status(self, transaction: str) -> int:
        prompt = self.prompts[transaction]
        return SIGNED if monotonic() >= prompt.at + self.delay else prompt.status


@contextmanager
def serving(service: PhoneService) -> Iterator[str]:
    """Serve on a free port of the loopback, and yield the origin."""

    class Handler(BaseHTTPRequestHandler):
        timeout = 30

        def do_POST(self) -> None:
            length = self.headers.get("Content-Length", "")
            content = self.rfile.read(min(int(length), MAX_BODY) if length.isdecimal() else 0)
            if self.headers.get_content_type() != "application/json":
                self.send_error(415)
                return
            status, body = service.answer(self.path, content, self.headers.get("Authorization", ""))
            with suppress(OSError):  # the client has given up
                self.send_response(status)
                self.send_header("Content-Type", "application/json")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        def log_message(self, format: str, *args: Any) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever, args=(0.1,), daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


def _envelope(status: int, message: str, **data: object) -> tuple[int, object]:
    return status, {"status_code": status, "message": message, "data": data or None}


def _keep(kept: Json, key: str, value: object) -> None:
    kept[key] = value
    if len(kept) > MAX_KEPT:
        del kept[next(iter(kept))]


def _require(condition: object) -> None:
    if not condition:
        raise ValueError


def _text(value: bytes) -> str:
    return b64encode(value).decode()
