"""Restart a test's hub with other settings."""

from time import time_ns

from msgspec.structs import replace
from starlette.applications import Starlette

from hub.web.guard import build_middleware


def restart(hub, **settings):
    """Keep only the databases and the key, as another hub of a cluster has them."""
    hub.set(**settings)
    hub.site = replace(hub.site, auth=hub.doors)
    hub.app = Starlette(routes=hub.app.routes, middleware=build_middleware(hub.site))
    hub.app.state.site = hub.site


def connect(hub, issuer, client, secret):
    hub.now = time_ns() // 1000
    restart(hub, oidc_issuer=issuer, oidc_client_id=client, oidc_client_secret=secret)
