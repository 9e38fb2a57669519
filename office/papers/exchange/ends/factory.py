"""Chooses the end that the settings name."""

from msgspec.structs import replace

from hub.settings import Settings
from office.papers.exchange.ends.axis import AxisEnd
from office.papers.exchange.ends.folder import FolderEnd
from office.papers.exchange.ends.gateway import GatewayEnd
from office.papers.exchange.ends.oauth import OAuthClient
from office.papers.exchange.ends.port import SILENT_SECONDS, End
from office.papers.exchange.ends.transport import Server
from office.papers.exchange.ends.vdxp import VdxpEnd


def open_end(settings: Settings, timeout: float = SILENT_SECONDS) -> End | None:
    """Return the end, without calling it yet; None when the exchange is not set up."""
    if not settings.exchanges:
        return None
    organ = settings.exchange_organ_id
    limit = settings.exchange_limit
    if not settings.exchange_url:
        return FolderEnd(settings.data_dir / settings.exchange_folder, organ, limit)
    server = Server(settings.exchange_url.strip(), timeout, settings.exchange_allow_http)
    if settings.exchange_protocol == "simple":
        token = settings.exchange_token
        return AxisEnd(server.url, organ, token, limit, timeout, allow_http=server.allow_http)
    system_id = settings.exchange_system_id.strip()
    secret = settings.exchange_secret.strip()
    if settings.exchange_protocol == "vdxp":
        return VdxpEnd(server, organ, system_id, secret, limit)
    client = OAuthClient(
        replace(server, url=settings.exchange_token_url.strip()),
        settings.exchange_client_id.strip() or system_id,
        secret,
        settings.exchange_username.strip(),
        settings.exchange_password.strip(),
    )
    paths = settings.exchange_paths
    scopes = settings.exchange_scopes
    return GatewayEnd(server, organ, system_id, client, limit, paths=paths, scopes=scopes)
