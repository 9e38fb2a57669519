"""The OpenID Connect client: the authorization code flow with PKCE, on Authlib and joserfc.

Nothing is cached, so a new or withdrawn key counts at once on every hub.
"""

from contextlib import suppress
from functools import partial
from time import monotonic
from typing import Annotated, Any
from urllib.parse import quote_plus

import msgspec
from authlib.oauth2.rfc6749.parameters import prepare_grant_uri
from authlib.oauth2.rfc7636 import create_s256_code_challenge
from authlib.oidc.core import CodeIDToken
from joserfc import jwk, jws, jwt
from joserfc.errors import JoseError
from msgspec import Meta, Struct

from hub.auth.identities import Identity
from hub.auth.keys import Key, new_token
from hub.auth.policy import requires_fresh_sign_on
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.council.sso.urls import DISCOVERY, issuer_of
from office.kit.connections import ServiceError, http
from office.kit.connections.errors import clean_answer

TIMEOUT = 10.0
LEEWAY_SECONDS = 120
SLACK_SECONDS = 5  # a token's times are rounded, and the hubs' clocks differ a little
# No HMAC: whoever knows the client's secret could then make tokens.
ALGORITHMS = [f"{family}{bits}" for family in ("RS", "PS", "ES") for bits in (256, 384, 512)]
AMR_PREFIX = "amr:"  # marks a value of `oidc_mfa_acr` that is looked for in `amr`
MALFORMED = (JoseError, ValueError, TypeError, KeyError, AttributeError)

Url = Annotated[str, Meta(pattern=r"^https?://[\w.:-]+(/[!-~]*)?\Z")]


class Metadata(Struct, frozen=True):
    issuer: str
    authorization_endpoint: Url
    token_endpoint: Url
    jwks_uri: Url
    token_endpoint_auth_methods_supported: tuple[str, ...] = ("client_secret_basic",)
    authorization_response_iss_parameter_supported: bool = False


class _Keys(Struct, frozen=True):
    keys: list[Any]


class _Tokens(Struct, frozen=True):
    id_token: str | None = None
    access_token: str | None = None
    error: str | None = None
    error_description: str | None = None


class _Claims(Struct, frozen=True):
    sub: Annotated[str, Meta(pattern=r"^[^\x00]+\Z", max_length=255)]
    iat: float
    exp: float
    auth_time: object = None
    acr: object = None
    amr: object = None
    email: object = None
    preferred_username: object = None
    name: object = None


class Provider:
    """The configured provider. Creating one reads its discovery document."""

    def __init__(self, settings: Settings, redirect_uri: str) -> None:
        self._issuer = issuer_of(settings)
        self._client_id = settings.oidc_client_id.strip()
        self._secret = settings.oidc_client_secret.strip()
        accepted = settings.oidc_mfa_acr.split()
        self._acr_values = [value for value in accepted if not value.startswith(AMR_PREFIX)]
        self._amr_values = [
            value.removeprefix(AMR_PREFIX) for value in accepted if value.startswith(AMR_PREFIX)
        ]
        self._needs_auth_time = requires_fresh_sign_on(settings)
        self._redirect_uri = redirect_uri
        self._metadata = _discover(self._issuer)

    def authorization_url(self, key: Key, state: str, *, fresh: bool) -> str:
        """Return where the browser signs in. With `fresh`, the provider must ask again."""
        return prepare_grant_uri(
            self._metadata.authorization_endpoint,
            self._client_id,
            "code",
            self._redirect_uri,
            "openid profile email",
            state,
            nonce=_nonce(key, state),
            code_challenge=create_s256_code_challenge(_verifier(key, state)),
            code_challenge_method="S256",
            prompt="login" if fresh else None,
            max_age="0" if fresh else None,  # obliges the provider to send `auth_time`
            acr_values=" ".join(self._acr_values) or None,
        )

    def redeem(
        self, key: Key, query: dict[str, str], now: int, asked_at: int | None = None
    ) -> tuple[Identity, bool]:
        """Return who has signed in, and whether with a second factor that the settings accept.

        With `asked_at`, the provider must have checked the credentials since then.
        """
        started = monotonic()
        metadata = self._metadata
        names_issuer = metadata.authorization_response_iss_parameter_supported or "iss" in query
        if not query.get("code") or (names_issuer and query.get("iss") != metadata.issuer):
            raise UserError("sso.expired")
        tokens = self._exchange(query["code"], _verifier(key, query["state"]))
        if tokens is None:  # anybody can send a wrong code, so this is not the service's error
            raise UserError("sso.expired")
        claims = self._verify(tokens, _nonce(key, query["state"]), now // SECOND)
        if asked_at is not None:
            self._check_auth_time(claims, (now - asked_at) / SECOND + monotonic() - started)
        label = claims.email or claims.preferred_username or claims.name or claims.sub
        identity = Identity(self._issuer, claims.sub, clean_answer(str(label)))
        methods = claims.amr if isinstance(claims.amr, list) else []
        by_method = any(method in self._amr_values for method in methods)
        return identity, by_method or claims.acr in self._acr_values

    def check(self) -> None:
        """Test the provider's signing keys and the client's secret, and raise if either fails.

        The secret is tested by redeeming a made-up code: a provider rejects a wrong secret before
        it looks at the code.
        """
        self._keys()
        self._exchange(new_token(), new_token())

    def _check_auth_time(self, claims: _Claims, seconds: float) -> None:
        """Refuse if the user authenticated more than `seconds` before the token was issued.

        Both times come from the provider's clock. A token without `auth_time` is refused only if
        the settings require a fresh sign-in.
        """
        if not isinstance(claims.auth_time, int | float):
            if self._needs_auth_time:
                raise ServiceError("sso.no_auth_time")
        elif claims.iat - claims.auth_time > seconds + SLACK_SECONDS:
            raise ServiceError("sso.not_asked_again")

    def _exchange(self, code: str, verifier: str) -> _Tokens | None:
        """Return the tokens, or None if the code is not valid."""
        form = {
            "grant_type": "authorization_code",
            "code": code,
            "redirect_uri": self._redirect_uri,
            "code_verifier": verifier,
        }
        auth = None
        if not self._secret:
            form["client_id"] = self._client_id
        elif "client_secret_basic" in self._metadata.token_endpoint_auth_methods_supported:
            auth = (quote_plus(self._client_id), quote_plus(self._secret))
        else:
            form |= {"client_id": self._client_id, "client_secret": self._secret}
        reply = http.request(
            "POST",
            self._metadata.token_endpoint,
            data=form,
            auth=auth,
            secrets=(self._secret, code, verifier),
            timeout=TIMEOUT,
        )
        tokens = reply.json(_Tokens)
        if tokens.error == "invalid_grant":
            return None
        if tokens.error:
            denied = tokens.error in ("invalid_client", "unauthorized_client")
            reason = "connections.denied" if denied else "connections.refused"
            raise reply.error(reason, f"{tokens.error} {tokens.error_description or ''}")
        reply.check()
        if not tokens.id_token:
            raise ServiceError("connections.unreadable")
        return tokens

    def _keys(self) -> list[jwk.Key]:
        reply = http.request("GET", self._metadata.jwks_uri, timeout=TIMEOUT)
        keys: list[jwk.Key] = []
        for entry in reply.check().json(_Keys).keys:
            with suppress(*MALFORMED):  # one unusable key must not hide the others
                if entry["kty"] in ("RSA", "EC") and entry.get("use", "sig") == "sig":
                    keys.append(jwk.import_key(entry))
        if not keys:
            raise ServiceError("sso.no_keys")
        return keys

    def _verify(self, tokens: _Tokens, nonce: str, seconds: int) -> _Claims:
        """Check the ID token's signature, issuer, audience, nonce and times. Return its claims."""
        keys = partial(_signing_keys, self._keys())
        registry = jws.JWSRegistry(algorithms=ALGORITHMS, strict_check_header=False)
        registry.max_header_length = 16_384  # a header may carry certificates
        expected: dict[str, Any] = {
            "iss": {"essential": True, "value": self._metadata.issuer},
            "aud": {"essential": True, "value": self._client_id},
        }
        sent = {"nonce": nonce, "client_id": self._client_id, "access_token": tokens.access_token}
        try:
            token = jwt.decode(tokens.id_token or "", keys, registry=registry)
            claims = msgspec.convert(token.claims, _Claims)
            if not claims.iat - LEEWAY_SECONDS <= seconds <= claims.exp + LEEWAY_SECONDS:
                raise ServiceError("sso.clock")
            CodeIDToken(token.claims, token.header, expected, sent).validate(
                seconds, LEEWAY_SECONDS
            )
        except (*MALFORMED, msgspec.ValidationError) as error:
            raise ServiceError("sso.bad_token", str(error)) from None
        return claims


def _signing_keys(keys: list[jwk.Key], token: jwk.GuestProtocol) -> jwk.Key | jwk.KeySet:
    """Return the key or keys against which a token is checked.

    Some builds of WSO2 5.7 append the algorithm to a key's id in tokens, but not in the list.
    """
    header = token.headers()
    suffixed = {f"{key.kid}_{header.get('alg')}": key for key in keys}
    if header.get("kid") in suffixed.keys() - {key.kid for key in keys}:
        return suffixed[header["kid"]]
    return jwk.KeySet(keys)


def _discover(issuer: str) -> Metadata:
    """Fetch the discovery document. Refuse one of another issuer or with unsafe endpoints."""
    metadata = http.request("GET", issuer + DISCOVERY, timeout=TIMEOUT).check().json(Metadata)
    if metadata.issuer.rstrip("/") != issuer:
        raise ServiceError("sso.other_issuer", metadata.issuer)
    for url in (metadata.authorization_endpoint, metadata.token_endpoint, metadata.jwks_uri):
        if not url.startswith(("https://", f"{issuer}/")):
            raise ServiceError("sso.plain_endpoint", url)
    return metadata


def _nonce(key: Key, state: str) -> str:
    return key.digest("sso nonce", state.encode()).hex()


def _verifier(key: Key, state: str) -> str:
    """Return the PKCE code verifier. It is derived from `state`, so it need not be stored."""
    return key.digest("sso verifier", state.encode()).hex()
