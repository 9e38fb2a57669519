"""A simulated plug-in for the demonstration and tests. It talks only to this machine."""

import json
import logging
import re
from base64 import b64decode, b64encode
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from io import BytesIO
from ssl import SSLContext
from threading import Thread
from typing import TYPE_CHECKING, Any

from websockets.sync.server import ServerConnection, serve

if TYPE_CHECKING:
    from office.papers.signing.keys.file import FileKey

LOCAL = r"https?://(127\.0\.0\.1|localhost)(:\d+)?"
TIMEOUT = 60

log = logging.getLogger(__name__)
log.setLevel(logging.WARNING)  # the library reports each connection


class SimulatedPlugin:
    """Answers one message per connection. `token` returns the RSA key that is plugged in."""

    def __init__(self, token: Callable[[], FileKey]) -> None:
        self.token = token

    @contextmanager
    def running(self, tls: SSLContext | None = None) -> Iterator[str]:
        origins = [re.compile(LOCAL)]
        with serve(self.handle, "127.0.0.1", 0, ssl=tls, origins=origins, logger=log) as server:
            Thread(target=server.serve_forever, name="signing-plugin", daemon=True).start()
            yield f"{'wss' if tls else 'ws'}://127.0.0.1:{server.socket.getsockname()[1]}"

    def handle(self, socket: ServerConnection) -> None:
        path = socket.request.path if socket.request else ""
        socket.send(self.answer(path, str(socket.recv(TIMEOUT))))

    def answer(self, path: str, message: str) -> str:
        """Return the plug-in's JSON reply to a message. A failure has the status 1."""
        import httpx2

        try:
            return json.dumps({"Status": 0, "Message": "", **self._call(path, message)})
        except (ValueError, KeyError, TypeError, httpx2.HTTPError) as error:
            return json.dumps({"Status": 1, "Message": str(error)})

    def sign_file(self, pdf: bytes, number: str = "", day: str = "") -> bytes:
        """Sign as the leader, or with a number as the clerk, where a person would click."""
        if not number:
            return self.add_signature(pdf, "", "SIMULATED SIGNATURE")
        # Its standard font has no Đ.
        pdf = self.add_signature(pdf, "number", number.replace("Đ", "D"))
        pdf = self.add_signature(pdf, "date", f"{datetime.fromisoformat(day):%d/%m/%Y}")
        return self.add_signature(pdf, "seal", "SIMULATED SEAL")

    def add_signature(self, pdf: bytes, over: str, words: str, **options: Any) -> bytes:
        """Append a signature in a new visible field. The first one certifies the file."""
        from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
        from pyhanko.sign.fields import SigFieldSpec
        from pyhanko.sign.signers import PdfSignatureMetadata, PdfSigner, SimpleSigner
        from pyhanko.stamp import TextStampStyle
        from pyhanko_certvalidator.registry import SimpleCertificateStore

        key = self.token()
        loaded: Any = SimpleSigner.load_pkcs12_data(key.content, (), key.password.encode() or None)
        signer = SimpleSigner(loaded.signing_cert, loaded.signing_key, SimpleCertificateStore())
        update = IncrementalPdfFileWriter(BytesIO(pdf))
        count = len(update.prev.embedded_signatures)
        name = f"Signature{count + 1}"
        usual: dict[str, Any] = {"certify": not count, "md_algorithm": "sha256"}
        signed = PdfSigner(
            PdfSignatureMetadata(name, **usual | options),
            signer,
            stamp_style=TextStampStyle(stamp_text=words, border_width=0),
            new_field_spec=SigFieldSpec(name, *_place(update.prev, over, count)),
        ).sign_pdf(update)
        return bytes(signed.getvalue())

    def upload(self, url: str, pdf: bytes) -> dict[str, Any]:
        files = {"uploadfile": ("signed.pdf", pdf, "application/pdf")}
        reply = json.loads(_http("POST", url, files=files))
        if reply["Status"] is not True:
            raise ValueError(reply["Message"])
        return {"FileName": reply["FileName"], "FileServer": reply["FileServer"]}

    def _call(self, path: str, message: str) -> dict[str, Any]:
        certificate = b64encode(self.token().chain()[0]).decode()
        if (path, message) == ("/GetCertInfo", "get_cert_info"):
            return {"CertInfo": {"Base64Data": certificate}}
        fields = json.loads(message)
        if path == "/SignMsg" and (fields["HashAlg"], fields["Encode"]) == ("SHA256", "RSA"):
            signature = self._sign_digest(b64decode(fields["HashValue"], validate=True))
            return {"Signature": b64encode(signature).decode(), "CertBase64": certificate}
        if path not in ("/SignApproved", "/SignIssued") or "SessionId" not in fields:
            raise ValueError("unknown request")
        number = fields["DocNumber"] if path == "/SignIssued" else ""
        day = fields["IssuedDate"] if path == "/SignIssued" else ""
        signed = self.sign_file(_http("GET", fields["FileName"]), number, day)
        stored = self.upload(fields["FileUploadHandler"], signed)
        return stored | {"DocumentNumber": number, "DocumentDate": day}

    def _sign_digest(self, digest: bytes) -> bytes:
        from cryptography.hazmat.primitives.asymmetric import padding, utils
        from cryptography.hazmat.primitives.hashes import SHA256
        from cryptography.hazmat.primitives.serialization import pkcs12

        file = self.token()
        key: Any = pkcs12.load_pkcs12(file.content, file.password.encode() or None).key
        return bytes(key.sign(digest, padding.PKCS1v15(), utils.Prehashed(SHA256())))


def _http(method: str, url: str, **options: Any) -> bytes:
    """Make a request to this machine, and return the body. Any other address is refused."""
    import httpx2

    if not re.match(f"{LOCAL}/", url):
        raise ValueError("not an absolute URL on this machine")
    response = httpx2.request(method, url, timeout=TIMEOUT, trust_env=False, **options)
    return response.raise_for_status().content


def _place(reader: Any, over: str, signed: int) -> tuple[int, Any]:
    """Return the page and box of the field `over`, or else of the next signer's."""
    from office.papers.signing.pdf.structure import annotations_of, pages_in

    places = {
        str(widget.get("/T")): (number, tuple(map(int, widget["/Rect"])))
        for number, page in enumerate(pages_in(reader.root["/Pages"]))
        for widget in annotations_of(page)
    }
    people = (name for name in places if name not in ("number", "date", "seal"))
    return places.get(over or dict(enumerate(people)).get(signed, ""), (-1, (380, 40, 540, 100)))
