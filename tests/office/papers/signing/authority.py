"""An authority with OCSP and time stamps, played by certomancer, and a remote signing service."""

import json
import warnings
from base64 import b64decode, b64encode
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from threading import Thread

from certomancer.integrations.animator import Animator, AnimatorArchStore
from certomancer.registry import ArchLabel, CertLabel, CertomancerConfig
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa
from cryptography.hazmat.primitives.asymmetric.utils import Prehashed
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from werkzeug.serving import WSGIRequestHandler, make_server
from werkzeug.wrappers import Request, Response

from office.papers.signing.keys.file import FileKey
from tests.office.papers.signing.papers import CHAIR, COUNCIL, SECRETARY

PASSWORD = "mật khẩu của tệp"
NAMES = {"root": "CA Chuyên dùng", "clock": "Dấu thời gian", "seal": COUNCIL}
NAMES |= {"secretary": SECRETARY.name.upper()}
NAMES |= dict.fromkeys(("chair", "expired", "revoked", "cipher", "homemade"), CHAIR.name)


class _Quiet(WSGIRequestHandler):
    def log(self, *_: object) -> None:
        pass


class Authority:
    """`before` is called with the path of each request, which it may hold up."""

    def __init__(self, folder: Path, rsa_keys: tuple[str, ...] = (), **names: str) -> None:
        self.asked: list[str] = []
        self.before: Callable[[str], object] = lambda _: None
        self.down, self.pinned, self.grants = "", False, dict[str, int]()
        self._server = make_server("127.0.0.1", 0, self._answer, True, request_handler=_Quiet)
        self.url, self.roots = f"http://127.0.0.1:{self._server.port}", folder / "trusted"
        self.keys = {name: ec.generate_private_key(ec.SECP256R1()) for name in NAMES}
        self.keys["seal"] = self.keys["clock"] = rsa.generate_private_key(65537, 2048)
        self.keys |= {name: rsa.generate_private_key(65537, 2048) for name in rsa_keys}
        for name, key in self.keys.items():
            pem = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
            (folder / name).write_bytes(pem)
        config = CertomancerConfig(
            _config(NAMES | names), str(folder), external_url_prefix=self.url
        )
        self._pki = config.get_pki_arch(ArchLabel("ca"))
        self._animator = Animator(AnimatorArchStore(config.pki_archs), with_web_ui=False)
        self.roots.mkdir()
        (self.roots / "root.cer").write_bytes(self.certificate("root"))
        (self.roots / "README.txt").write_text("Put root certificates here.")

    @property
    def time_url(self) -> str:
        return f"{self.url}/ca/tsa/clock"

    def certificate(self, name: str) -> bytes:
        return self._pki.get_cert(CertLabel(name)).dump()

    def file(self, name: str) -> bytes:
        with warnings.catch_warnings():
            # certomancer names the class of DSA keys, whatever the key is.
            warnings.filterwarnings("ignore", "DSA is deprecated")
            return self._pki.package_pkcs12(CertLabel(name), password=PASSWORD.encode())

    def key(self, name: str) -> FileKey:
        return FileKey(self.file(name), PASSWORD)

    @contextmanager
    def serving(self) -> Iterator[Authority]:
        thread = Thread(target=self._server.serve_forever, args=(0.05,))
        thread.start()
        try:
            yield self
        finally:
            self._server.shutdown()
            thread.join()

    def _answer(self, environ, start):
        request = Request(environ)
        self.asked.append(request.path)
        self.before(request.path)
        if self.down and self.down in request.path:
            return Response(status=503)(environ, start)
        if not request.path.startswith("/csc/v1/"):
            return self._animator(environ, start)
        found = self._remote(request.path.removeprefix("/csc/v1/"), request)
        return Response(json.dumps(found), 200 if found else 400, mimetype="application/json")(
            environ, start
        )

    def _remote(self, name: str, request: Request) -> dict | None:
        asked, who = request.get_json(), request.authorization
        if name == "info":
            return {"methods": ["auth/login", "credentials/list", "signatures/signHash"]}
        if name == "auth/login":
            return {"access_token": "in"} if (who.username, who.password) == ("vt", "mk") else None
        if who.token != "in":
            return None
        if name == "credentials/list":
            return {"credentialIDs": ["chair", "seal"]}
        if name == "credentials/info":
            chain = [b64encode(self.certificate(asked["credentialID"])).decode()]
            about = {"key": {"algo": ["1.2.840.113549.1.1.1"]}, "SCAL": 1 + self.pinned}
            return {"cert": {"certificates": chain}, "multisign": 50, **about}
        return self._grant(asked) if name == "credentials/authorize" else self._sign(asked)

    def _grant(self, asked: dict) -> dict | None:
        """A one-time code works once; a pinning service wants the digest and takes only a PIN."""
        grant = asked["hash"][0] if self.pinned else asked.get("OTP")
        if asked.get("PIN") != "1234" or not grant or grant in self.grants:
            return None
        self.grants[grant] = asked["numSignatures"]
        return {"SAD": grant}

    def _sign(self, asked: dict) -> dict | None:
        if not self.grants.get(asked["SAD"]):
            return None
        self.grants[asked["SAD"]] -= 1
        key, digest = self.keys[asked["credentialID"]], b64decode(asked["hash"][0])
        signature = key.sign(digest, padding.PKCS1v15(), Prehashed(SHA256()))
        return {"signatures": [b64encode(signature).decode()]}


def _day(days: int) -> str:
    return (datetime.now(UTC) + timedelta(days)).isoformat(timespec="seconds")


def _certificate(*uses: str, last: int = 365, **more: object) -> dict:
    ocsp = {"schema": "aia-urls", "params": {"ocsp-responder-names": ["status"]}}
    usage = {"schema": "key-usage", "params": list(uses)}
    extensions = [{"id": "key_usage", "critical": True, "smart-value": usage}]
    if "key_cert_sign" in uses:
        extensions.append({"id": "basic_constraints", "critical": True, "value": {"ca": True}})
    else:
        extensions.append({"id": "authority_information_access", "smart-value": ocsp})
    validity = {"valid-from": _day(-100), "valid-to": _day(last)}
    return {"issuer": "root", "validity": validity, "extensions": extensions, **more}


def _config(names: dict[str, str]) -> dict:
    signs = ("digital_signature", "non_repudiation")
    certs = {"root": _certificate("digital_signature", "key_cert_sign", "crl_sign")}
    certs |= {name: _certificate(*signs) for name in ("chair", "secretary", "seal", "clock")}
    clock = {"id": "extended_key_usage", "critical": True, "value": ["time_stamping"]}
    certs["clock"]["extensions"].append(clock)
    revoked = {"revoked-since": _day(-2), "reason": "key_compromise"}
    certs["revoked"] = _certificate(*signs, revocation=revoked)
    certs["expired"] = _certificate(*signs, last=-2)
    certs["cipher"] = _certificate("key_agreement")
    certs["homemade"] = _certificate(*signs, issuer="homemade")
    status = {"for-issuer": "root", "responder-cert": "root", "signing-key": "root"}
    services = {
        "ocsp": {"status": status},
        "time-stamping": {"clock": {"signing-key": "clock", "signing-cert": "clock"}},
    }
    entities = {
        label: {"common-name": name, "organization-name": COUNCIL} for label, name in names.items()
    }
    return {
        "keysets": {"all": {"keys": {name: {"path": name} for name in NAMES}}},
        "pki-architectures": {
            "ca": {"keyset": "all", "entities": entities, "certs": certs, "services": services}
        },
    }
