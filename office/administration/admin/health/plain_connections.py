"""Find the settings under which data reaches another machine unencrypted."""

from urllib.parse import urlsplit

from hub.addresses import LOOPBACK
from hub.settings import Settings, is_unencrypted

# Not `signing_time_url`: a time stamp's request holds only a digest, and its answer is signed.
HTTP_SETTINGS = ("exchange_url", "exchange_token_url", "s3_endpoint")
POSTGRES_TLS_MODES = ("require", "verify-ca", "verify-full")


def unencrypted_connections(settings: Settings) -> list[str]:
    plain = {name: is_unencrypted(getattr(settings, name)) for name in HTTP_SETTINGS}
    plain["smtp_security"] = (
        settings.sends_mail
        and settings.smtp_security == "none"
        and settings.smtp_host not in LOOPBACK
    )
    plain["origins"] = any(_is_remote(origin, "http") for origin in settings.origins)
    plain["portal_origin"] = settings.portal != "off" and _is_remote(settings.portal_origin, "http")
    plain["redis_url"] = _is_remote(settings.redis_url, "redis")
    plain["media_janus"] = settings.media_engine == "janus" and any(
        _is_remote(url, "ws") for url in settings.media_janus
    )
    plain["database_url"] = bool(settings.database_url) and _is_plain_postgres(
        settings.database_url
    )
    return [name for name, is_plain in plain.items() if is_plain]


def _is_remote(url: str, scheme: str) -> bool:
    parts = urlsplit(url)
    return parts.scheme == scheme and parts.hostname not in LOOPBACK


def _is_plain_postgres(url: str) -> bool:
    from psycopg.conninfo import conninfo_to_dict  # not needed with SQLite

    values = conninfo_to_dict(url)
    hosts = str(values.get("hostaddr") or values.get("host") or "").split(",")
    is_local = all(not host or host.startswith("/") or host in LOOPBACK for host in hosts)
    return not is_local and values.get("sslmode") not in POSTGRES_TLS_MODES
