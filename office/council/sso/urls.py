"""The addresses of the provider and of the hub's own pages."""

from urllib.parse import urlsplit

from hub.addresses import strip_default_port
from hub.settings import Settings

START = "/sign-in/sso"
CALLBACK = f"{START}/callback"
FINISH = f"{START}/finish"
CODE = f"{START}/code"
DISCOVERY = "/.well-known/openid-configuration"


def issuer_of(settings: Settings) -> str:
    """Return the issuer as identities store it, however its address was pasted."""
    return settings.oidc_issuer.rstrip("/").removesuffix(DISCOVERY).rstrip("/")


def redirect_uris(settings: Settings) -> list[str]:
    return [strip_default_port(origin) + CALLBACK for origin in settings.public_origins]


def redirect_uri(settings: Settings, host: str = "") -> str:
    """Return the callback on the host that has the browser's cookies, or else the first."""
    uris = redirect_uris(settings)
    return next((uri for uri in uris if urlsplit(uri).netloc == host.lower()), uris[0])
