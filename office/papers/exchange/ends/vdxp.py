"""The National Document Axis, called as VNPT's kit calls it: arguments in signed headers.

`EdocEnd` has the operations on packages (edXML messages); this adds signing and the list of bodies.
"""

import hmac
import json
from collections.abc import Mapping
from io import BytesIO
from typing import IO

import msgspec

from hub.clock import localtime, machine_time
from office.papers.exchange.edxml.faults import LIMIT
from office.papers.exchange.ends.answers import Answer
from office.papers.exchange.ends.edoc import Call, EdocEnd, read_agencies, require_settings
from office.papers.exchange.ends.packages import chunks_of, digest_of
from office.papers.exchange.ends.port import Agency
from office.papers.exchange.ends.transport import Server

PREFIX = "XroadVnpt-"
SIGNATURE = f"{PREFIX}hash-header"
EMPTY_OBJECT_OPERATIONS = ("getEdoc", "updateStatus", "deleteAgency")


class VdxpEnd(EdocEnd):
    sent_id_parameter = "docId"

    def __init__(
        self, server: Server, organ: str, system_id: str, secret: str, limit: int = LIMIT
    ) -> None:
        super().__init__(server, organ, limit)
        self._system_id = system_id
        self._secret = secret

    def agencies(self) -> list[Agency]:
        return read_agencies(self._ask(Call("getAgenciesList")).entries())

    def units(self) -> list[Agency]:
        """Return the axis's list for synchronising, without the deleted bodies."""
        return read_agencies(self._ask(Call("getSynchronizeUnit")).entries())

    def register(self, agency: Agency) -> None:
        names = ("pcode", "code", "name", "mail", "mobile", "fax")
        fields = {"id": ""} | {name: getattr(agency, name) for name in names}
        self._ask(Call("registerAgency", body=BytesIO(msgspec.json.encode(fields))))

    def unregister(self, code: str) -> None:
        self._ask(Call("deleteAgency", {"AgencyCode": code}))

    def _post(self, server: Server, call: Call, limit: int) -> Answer:
        """Post a call with its parameters in signed headers, and read at most `limit` bytes."""
        require_settings(exchange_system_id=self._system_id, exchange_secret=self._secret)
        parameters = {
            "systemid": self._system_id,
            "timestamp": format_timestamp(machine_time()),
            "Content-Type": call.content_type,
            **call.parameters,
        }
        body = call.body or BytesIO(b"{}" if call.operation in EMPTY_OBJECT_OPERATIONS else b"")
        trailer = b""
        if call.operation == "sendEdoc":
            parameters |= {"from": self.organ, "hash-file": self._hash_file(body)}
            trailer = b"\r\n"  # as the kit does, outside the hash
        headers = signed_headers(parameters, self._secret)
        with server.post(f"/{call.operation}", headers, body, trailer=trailer) as response:
            return Answer(response, limit, (self._secret, headers[SIGNATURE]))

    def _hash_file(self, package: IO[bytes]) -> str:
        """Return a package's SHA-256 in hex, without the leading zero of each byte.

        The kit writes it so, and the axis may compare with that.
        """
        digest = bytes.fromhex(digest_of(chunks_of(package), self.limit))
        return "".join(f"{byte:x}" for byte in digest)


def signed_headers(parameters: Mapping[str, str], secret: str) -> dict[str, str]:
    """Return the headers that carry the parameters and their HMAC.

    The secret looks like base64, but its text is the key.
    """
    prefixed = {PREFIX + name: value for name, value in parameters.items()}
    signed = json.dumps(prefixed, separators=(",", ":"))
    return prefixed | {
        f"{PREFIX}sign-header": signed,
        f"{PREFIX}sign-header-key": ";".join(parameters),
        SIGNATURE: hmac.new(secret.encode(), signed.encode(), "sha256").hexdigest(),
        f"{PREFIX}version": "3.0.201608",
        "Content-Type": parameters["Content-Type"],
        "User-Agent": "JAVASDKAgent/1.0.0 XRoad/VPCP",
    }


def format_timestamp(at: int) -> str:
    """Format a time as the kit does. The four digits after the plus are milliseconds."""
    return f"{localtime(at):%d%m%YT%H%M%S}+{at // 1000 % 1000:04}"
