"""A key at a signing service that speaks version 1 of the Cloud Signature Consortium's API.

A grant is the service's permission to sign (its "SAD"), obtained with a PIN or one-time code.
"""

import asyncio
from base64 import b64encode
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from msgspec import Struct, structs

from hub.errors import UserError
from office.papers.signing.stamps import Holder

if TYPE_CHECKING:
    from aiohttp import ClientSession


SECONDS = 20
CONFIRM_SECONDS = 45  # the service may ask on the signer's phone
CREDENTIALS = 10


class RemoteKey(Struct, frozen=True, kw_only=True):
    """A signer's account at the service. Call `opened` first, and sign with its result."""

    url: str
    user: str
    password: str
    pin: str = ""
    otp: str = ""
    # What `opened` learns:
    access: str = ""
    credential: str = ""
    certificates: tuple[bytes, ...] = ()
    mechanisms: frozenset[str] = frozenset()
    grant: str = ""  # for all signatures of the act, where the service gives such a one

    def __repr__(self) -> str:
        return "RemoteKey(…)"

    def chain(self) -> tuple[bytes, ...]:
        return self.certificates

    def sign(self, data: bytes) -> bytes:
        """Sign with the grant from `opened`. If there is none or it fails, ask for another."""
        if self.grant:
            with suppress(UserError):  # it is used up if a number was taken meanwhile
                return _call_service(lambda session: self._sign(session, data, self.grant))
        return _call_service(lambda session: self._sign(session, data, ""))

    def opened(self, holder: Holder, signatures: int) -> RemoteKey:
        """Sign in, and return a key that has the holder's certificate.

        If the service allows, the one-time code is spent on a grant for all `signatures` at once.
        """
        return _call_service(lambda session: self._open(session, holder, signatures))

    async def _open(self, session: ClientSession, holder: Holder, signatures: int) -> RemoteKey:
        basic = b64encode(f"{self.user}:{self.password}".encode()).decode()
        entered = await self._post(session, "auth/login", {}, f"Basic {basic}")
        key = structs.replace(self, access=entered["access_token"], password="")
        credential, info = await key._credential(session, holder)
        chain = tuple(entry.dump() for entry in (info.signing_cert, *info.chain))
        key = structs.replace(
            key, credential=credential, certificates=chain, mechanisms=info.supported_mechanisms
        )
        if info.hash_pinning_required or signatures > info.max_batch_size:
            return key
        return structs.replace(key, grant=await key._authorise(session, numSignatures=signatures))

    async def _credential(self, session: ClientSession, holder: Holder) -> tuple[str, Any]:
        """Return the holder's credential that lasts longest; an account may keep expired ones."""
        from pyhanko.sign.signers.csc_signer import fetch_certs_in_csc_credential as fetch

        from office.papers.signing.pdf.certificates import name_in

        listed = (await self._post(session, "credentials/list", {}))["credentialIDs"][:CREDENTIALS]
        result = {
            entry: await fetch(session, self._session_info(entry), SECONDS) for entry in listed
        }
        if not result:
            raise UserError("signing.remote_empty")

        def fitness(credential: str) -> tuple[bool, object]:
            own = result[credential].signing_cert
            return holder.is_named(name_in(own.subject)), own.not_valid_after

        best = max(result, key=fitness)
        return best, result[best]

    async def _sign(self, session: ClientSession, data: bytes, grant: str) -> bytes:
        """Have the service sign the data's digest. Without a grant, ask for one first."""
        from asn1crypto.x509 import Certificate
        from pyhanko.sign.signers import csc_signer as csc

        digest = csc.base64_digest(data, "sha256")
        grant = grant or await self._authorise(session, numSignatures=1, hash=[digest])
        own = Certificate.load(self.certificates[0])
        # Many services list only rsaEncryption, and sign with SHA-256 all the same.
        known = self.mechanisms | {"sha256_rsa"}
        manager = csc.PrefetchedSADAuthorizationManager(
            self._session_info(self.credential),
            csc.CSCCredentialInfo(own, [], known, 1, False, {}),
            csc.CSCAuthorizationInfo(grant),
        )
        signer = csc.CSCSigner(session, manager, sign_timeout=SECONDS)
        return await signer.async_sign_raw(data, "sha256")

    async def _authorise(self, session: ClientSession, **wanted: object) -> str:
        """Exchange the PIN and the one-time code for a grant to sign."""
        given = {name: value for name, value in (("PIN", self.pin), ("OTP", self.otp)) if value}
        asked = {"credentialID": self.credential, **wanted, **given}
        return str((await self._post(session, "credentials/authorize", asked))["SAD"])

    async def _post(
        self, session: ClientSession, name: str, body: object, authorization: str = ""
    ) -> Any:
        url = self._session_info("").endpoint_url(name)
        headers = {"Authorization": authorization or f"Bearer {self.access}"}
        async with session.post(url, json=body, headers=headers, allow_redirects=False) as answer:
            if answer.status in (400, 401, 403):
                raise UserError("signing.remote_refused")
            answer.raise_for_status()
            return await answer.json()

    def _session_info(self, credential: str) -> Any:
        from pyhanko.sign.signers.csc_signer import CSCServiceSessionInfo

        return CSCServiceSessionInfo(self.url.rstrip("/"), credential, self.access)


def _call_service[Result](call: Callable[[ClientSession], Awaitable[Result]]) -> Result:
    """Run a call to the service in a new HTTP session. Any failure becomes a UserError."""
    from aiohttp import ClientError
    from pyhanko.sign.general import SigningError

    from office.papers.signing.pdf.client import open_session

    async def run() -> Result:
        async with open_session(CONFIRM_SECONDS) as session:
            return await call(session)

    try:
        return asyncio.run(run())
    except ClientError, TimeoutError, SigningError, LookupError, TypeError, ValueError:
        raise UserError("signing.remote_away") from None
