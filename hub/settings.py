"""The installation's settings.

They are read from `settings.toml` in the data folder; a variable `NGHITRUONG_<NAME>` overrides the
file. Both override what an administrator has stored.
Host names and addresses come from here, never from a request.
"""

import os
import re
import resource
import socket
from functools import cached_property
from pathlib import Path
from typing import Annotated, Any, Literal
from urllib.parse import urlsplit

import msgspec
from msgspec import Meta, Struct

from hub.settings_check import (
    INTERNAL_FIELDS,
    PREFIX,
    BadSettings,
    RawSetting,
    SettingProblem,
    SettingSource,
    validate_settings,
)
from hub.settings_env import read_environment
from hub.settings_file import read_settings_file

__all__ = ["PREFIX", "BadSettings", "Settings", "load"]

from hub.addresses import (
    LOOPBACK,
    WILDCARD_HOSTS,
    Origins,
    is_network_list,
    lan_addresses,
    strip_default_port,
)

FILE = "settings.toml"
DESCRIPTORS = 65_536
NETWORK_LISTS = ("council_networks", "admin_networks")
AXIS_URLS = ("exchange_url", "exchange_token_url")

Port = Annotated[int, Meta(ge=1, le=65_535)]
PositiveInt = Annotated[int, Meta(ge=1, le=1_000_000)]
Days = Annotated[int, Meta(ge=1, le=3650)]
Bytes = Annotated[int, Meta(ge=1024, le=1 << 40)]
Hours = Annotated[int, Meta(ge=1, le=8760)]
Host = Annotated[str, Meta(pattern=r"^[^\s/]*$")]
_OCTET = r"(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)"
# An IPv4 address, or a DNS name, whose last label starts with a letter.
PublicHost = Annotated[
    str,
    Meta(
        pattern=rf"(?ai)^(({_OCTET}\.){{3}}{_OCTET}|([a-z\d-]{{1,63}}\.)*[a-z][a-z\d-]{{0,62}})?\Z"
    ),
]
Origin = Annotated[str, Meta(pattern=r"(?i)^\s*https?://[^/\s]+/?\s*$")]
Postgres = Annotated[str, Meta(pattern=r"^$|^postgres(ql)?://|^\s*\w+\s*=")]
Redis = Annotated[str, Meta(pattern=r"^$|^(rediss?|unix)://")]
LocalSocket = Annotated[str, Meta(pattern=r"^ *wss?://(127\.0\.0\.1|localhost):[0-9]{1,5}/* *\Z")]
Relay = Annotated[str, Meta(pattern=r"^(turn|stun)s?:\S+$")]
# Passwords go there, so without TLS it must be on this machine.
Service = Annotated[str, Meta(pattern=r"^$|^https://\S+$|^http://127\.0\.0\.1(:\d+)?(/\S*)?$")]
OrganId = Annotated[str, Meta(pattern=r"^([0-9A-Z]+(\.[0-9A-Z]+)*)?\Z", max_length=35)]
AxisUrl = Annotated[str, Meta(pattern=r"^$|^ *https?://\S+ *$")]  # see exchange_allow_http
AxisId = Annotated[str, Meta(pattern=r"^[ -~]*\Z")]  # sent as a header
_AXIS_OPERATION = (
    "(sendEdoc|getReceivedEdocList|getEdoc|updateStatus|getSentEdocList|getAgenciesList"
    "|registerAgencies)"
)
AxisPaths = Annotated[str, Meta(pattern=rf"^(\s*{_AXIS_OPERATION} *= *[\w./%~-]+\s*(,|\Z))*\s*\Z")]
AxisScopes = Annotated[str, Meta(pattern=rf"^(\s*{_AXIS_OPERATION} *=[^,=]*(,|\Z))*\s*\Z")]
SecurityLevel = Literal["none", "2", "3"]
Token = Annotated[str, Meta(pattern="^$|^.{32,}$")]  # empty, or too long to guess


class Settings(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, dict=True):
    """All settings with their defaults. `docs/operate/settings.md` describes each."""

    data_dir: Path = Path("data")
    host: Host = "0.0.0.0"
    port: Port = 8000
    tls: bool = True
    behind_proxy: bool = False
    trusted_proxies: tuple[str, ...] = ("127.0.0.1", "::1")
    origins: tuple[Origin, ...] = ()  # empty: this machine's names and addresses
    language: Literal["vi", "en"] = "vi"

    database_url: Postgres = ""  # a libpq connection string; empty: SQLite in the data folder
    redis_url: Redis = ""
    redis_prefix: str = "nghitruong"
    edges: bool = False  # publish the public and hall-display views to edge hubs
    edge_screens: PositiveInt = 10_000  # limit per edge hub
    public_page: bool = False  # an edge hub serves the page that follows the sitting

    # The portal is started by `serve` on its first request, run separately, or disabled.
    portal: Literal["serve", "apart", "off"] = "serve"
    portal_port: Port = 8300
    portal_origin: Annotated[str, Meta(pattern=r"(?i)^$|^https?://[^/\s]+/?$")] = ""
    portal_alone_seconds: Annotated[int, Meta(ge=0, le=604_800)] = 43_200  # after its hub crashed
    portal_idle_seconds: Annotated[int, Meta(ge=0, le=604_800)] = 300  # 0: it always stays loaded
    portal_live_pages: PositiveInt = 12_000  # the most that are updated at once; further ones poll
    portal_work_bits: Annotated[int, Meta(ge=4, le=24)] = 16
    portal_reports_hour: PositiveInt = (
        120  # from one address; a mobile network puts many behind one
    )
    portal_plain_reports_hour: PositiveInt = 5  # the same without a proof of work

    # The media process is supervised by `serve`, run separately, or disabled.
    media: Literal["serve", "apart", "off"] = "serve"
    media_at: str = ""  # the control socket; empty: in the data folder
    media_port: Annotated[int, Meta(ge=0, le=65_535)] = 8001  # UDP; of remote participants
    media_processes: Annotated[int, Meta(ge=1, le=32)] = 1  # each has its own port
    media_hosts: tuple[str, ...] = ()  # empty: the hub's addresses
    media_announced_address: PublicHost = ""  # of a router that forwards media_port
    media_engine: Literal["embedded", "janus"] = "embedded"
    media_janus: tuple[str, ...] = ("janus",)  # programs to start, or ws:// URLs
    media_janus_ports: tuple[Port, Port] = (20_000, 24_999)  # UDP; a port for each connection
    media_janus_secret: str = ""  # the API secret of an external Janus

    turn_urls: tuple[Relay, ...] = ()  # for devices without UDP: turn:host:port
    turn_secret: str = ""  # coturn's static-auth-secret
    turn_minutes: Annotated[int, Meta(ge=2, le=1440)] = 60  # lifetime of a credential

    broadcast: bool = False  # public audio and video
    broadcast_at: str = ""  # a folder that hubs and portal share; empty: the data folder
    broadcast_delay: Annotated[int, Meta(ge=3, le=120)] = 12  # seconds
    broadcast_viewers: PositiveInt = 500
    broadcast_pictures: PositiveInt = 100  # viewers who get video; the others get audio

    recordings_at: str = ""  # the folder of recordings; empty: in the data folder
    # Recording stops when less than this is free.
    recordings_spare_mb: Annotated[int, Meta(ge=0, le=10**12)] = 1024

    smtp_host: Host = ""  # empty: notices are not mailed
    smtp_port: Annotated[int, Meta(ge=0, le=65_535)] = 0  # 0: the default for the security
    smtp_security: Literal["starttls", "tls", "none"] = "starttls"
    smtp_from: Annotated[
        str, Meta(pattern=r"(?a)^([\w+'-]+(\.[\w+'-]+)*@[\w-]+(\.[\w-]+)*)?\Z")
    ] = ""
    smtp_user: str = ""
    smtp_password: Annotated[str, Meta(pattern=r"^[ -~]*$")] = ""  # smtplib sends only ASCII
    smtp_per_day: PositiveInt = 500  # the provider's limit; subscribers get only a part of it

    sms_url: Service = ""  # the gateway for SMS to reporters; empty: they stay queued
    sms_header: Annotated[str, Meta(pattern=r"(?a)^([\w-]+:[ -~]+)?\Z")] = ""
    sms_body: Annotated[str, Meta(pattern=r"\{text\}")] = '{"to": "{to}", "text": "{text}"}'
    sms_accepted: str = ""  # text in the gateway's response that means success
    sms_per_day: PositiveInt = 2000

    syslog_host: Host = ""  # the collector of the audit log; empty: it is not sent
    syslog_port: Annotated[int, Meta(ge=1, le=65_535)] = 6514
    syslog_client_certificate: str = ""  # a PEM file that also holds the key

    zalo_app_id: str = ""  # empty: Zalo is off
    zalo_secret: str = ""
    zalo_template_id: str = ""
    zalo_per_day: PositiveInt = 1000
    zalo_oauth_url: Service = "https://oauth.zaloapp.com"
    zalo_api_url: Service = "https://business.openapi.zalo.me"

    exchange_organ_id: OrganId = ""  # the council's identifier, which the province gives
    exchange_protocol: Literal["simple", "vdxp", "gateway"] = "simple"
    exchange_url: AxisUrl = ""  # the exchange gateway; exchange needs this or a folder
    exchange_allow_http: bool = False
    exchange_token: Annotated[str, Meta(pattern=r"^[!-~]*\Z")] = ""
    exchange_system_id: AxisId = ""  # a gateway calls it SystemCode
    exchange_secret: str = ""  # the axis's key, or a gateway's client secret
    exchange_token_url: AxisUrl = ""  # this and the next five are a gateway's
    exchange_client_id: AxisId = ""  # empty: the system id
    exchange_username: str = ""
    exchange_password: str = ""
    exchange_paths: AxisPaths = ""  # "sendEdoc=/a/send, getEdoc=/a/get"
    exchange_scopes: AxisScopes = ""
    exchange_folder: str = ""
    exchange_limit_mb: Annotated[int, Meta(ge=1, le=2048)] = 100  # of one package
    exchange_poll_seconds: Annotated[int, Meta(ge=1, le=3600)] = 60

    files_at: str = ""  # the folder of the office's files; empty: with the database
    files_spare_mb: Annotated[int, Meta(ge=0, le=10**12)] = 512  # uploads need this much free
    file_limit_mb: Annotated[int, Meta(ge=1, le=8192)] = 500
    clamd_socket: str = ""  # of ClamAV's daemon; empty: Debian's, if it is there
    s3_endpoint: Annotated[str, Meta(pattern=r"^$|^https?://[\w.:\[\]-]+/?$")] = ""
    s3_bucket: str = ""  # with endpoint and keys: files are kept there, not in a folder
    s3_access_key: str = ""
    s3_secret_key: str = ""
    s3_region: str = "us-east-1"

    backup_mounts: tuple[str, ...] = ("/media", "/mnt", "/run/media")  # where disks are looked for

    signing_roots_at: str = ""  # the folder of trusted certificates; empty: in the data folder
    signing_seal_name: str = ""  # in the organisation's certificate; empty: the council's name
    signing_plugin: bool = False
    signing_plugin_url: LocalSocket = "wss://127.0.0.1:8987"  # on signers' PCs
    signing_token_port: Annotated[int, Meta(ge=0, le=65_535)] = 0  # on signers' PCs; 0: no token
    signing_remote_url: Service = ""
    signing_smartca_url: Service = ""
    signing_smartca_id: str = ""
    signing_smartca_secret: str = ""
    signing_smartca_test_user: str = ""
    signing_mysign_url: Service = ""
    signing_mysign_id: str = ""
    signing_mysign_secret: str = ""
    signing_mysign_profile: str = ""
    signing_mysign_async: Annotated[int, Meta(ge=1, le=2)] = 1
    signing_mysign_test_user: str = ""
    signing_time_url: Annotated[str, Meta(pattern=r"^$|^https?://\S+$")] = ""
    signing_long_term: bool = False

    security_level: SecurityLevel = "none"
    # 0 takes the level's value. See `hub/auth/policy.py`.
    password_kinds: Annotated[int, Meta(ge=0, le=4)] = 0
    password_history: Annotated[int, Meta(ge=0, le=24)] = 0
    password_days: Annotated[int, Meta(ge=0, le=3650)] = 0
    admin_password_days: Annotated[int, Meta(ge=0, le=3650)] = 0
    lockout_tries: Annotated[int, Meta(ge=0, le=1000)] = 0
    lockout_minutes: Annotated[int, Meta(ge=0, le=43_200)] = 0
    idle_minutes: Annotated[int, Meta(ge=0, le=10_080)] = 0
    admin_confirm_minutes: Annotated[int, Meta(ge=0, le=60)] = 0
    dormant_days: Annotated[int, Meta(ge=0, le=3650)] = 0
    council_networks: str = ""  # "10.0.0.0/8, 203.0.113.7"; empty: all private networks
    admin_networks: str = ""  # empty: any

    totp_required: bool = True
    password_length: Annotated[int, Meta(ge=1, le=128)] = 12
    pin_length: Annotated[int, Meta(ge=4, le=12)] = 6
    pin_on_bound_tablets: bool = True
    staff_session_hours: Hours = 12
    seat_session_hours: Hours = 14
    offline_hours: Hours = 72
    display_session_days: Days = 400  # the longest that a browser keeps a cookie
    set_up_link_hours: Hours = 24

    oidc_issuer: Service = ""  # empty: no single sign-on
    oidc_client_id: str = ""
    oidc_client_secret: str = ""
    oidc_name: Annotated[str, Meta(max_length=60)] = ""  # on the sign-in button
    oidc_mfa_acr: str = ""  # values of `acr`, or `amr:VALUE`, that replace the TOTP code

    free_tries: Annotated[int, Meta(ge=0, le=1000)] = 5
    lock_minutes: Annotated[tuple[PositiveInt, ...], Meta(min_length=1)] = (1, 5, 15, 60)
    wrong_per_account_hour: PositiveInt = 30
    asks_per_address_minute: PositiveInt = 240
    codes_per_desk_minute: PositiveInt = 10
    transports: Literal["aiofastnet", "standard"] = "aiofastnet"
    body_limit: Bytes = 64 * 1024
    upload_limit: Bytes = 32 * 1024 * 1024

    loudness: Annotated[float, Meta(ge=-36, le=-9)] = -23.0  # of clips, in LUFS (EBU R128)
    models_at: str = ""  # empty: `models` in the data folder
    models_url: str = "https://huggingface.co"
    speech_model: str = ""  # the folder of a faster-whisper model; empty: the installed one
    speech_device: Literal["cpu", "cuda"] = "cpu"
    speech_captions: bool = False

    # A province's server sets these for each of its councils.
    province_socket: str = ""  # where its conversions ask for a worker
    sleep_seconds: Annotated[int, Meta(ge=0, le=1_000_000)] = 0  # 0: the hub never stops by itself
    quota_mb: Annotated[int, Meta(ge=0, le=1_000_000)] = 0  # 0: only the disk limits its data

    hub_name: str = ""  # empty: this machine's name and the port
    metrics_token: Token = ""  # empty: no access to metrics by token
    logs: Literal["auto", "json", "text"] = "auto"
    log_level: Literal["debug", "info", "warning", "error"] = "info"

    # Not settings, but where they came from. See `office/kit/stored_settings/`.
    pinned: frozenset[str] = frozenset()  # given explicitly, although with the default value
    stored: frozenset[str] = frozenset()  # taken from the administrator's pages

    @property
    def hub(self) -> str:
        """The name by which people and other hubs know this one."""
        return self.hub_name or f"{socket.gethostname().lower()}:{self.port}"

    @property
    def portal_url(self) -> str:
        """Where citizens reach the portal, without a slash at the end."""
        if self.portal_origin:
            return strip_default_port(_normalize_origin(self.portal_origin))
        host = urlsplit(self.public_origins[0]).hostname or ""
        scheme = "https" if self.own_certificate else "http"
        return strip_default_port(
            f"{scheme}://{f'[{host}]' if ':' in host else host}:{self.portal_port}"
        )

    @property
    def on_province_server(self) -> bool:
        """Whether this council shares a server, whose technician backs it up and upgrades it."""
        return bool(self.province_socket)

    @property
    def has_security_level(self) -> bool:
        """Whether a security level is chosen."""
        return self.security_level != "none"

    @property
    def feeds(self) -> bool:
        """Whether the public feed goes over Redis: to edges, or to a portal that runs apart."""
        return bool(self.redis_url) and (self.edges or self.portal == "apart")

    @property
    def sends_mail(self) -> bool:
        """Whether notices also go out by e-mail."""
        return bool(self.smtp_host and self.smtp_from)

    @property
    def uses_zalo(self) -> bool:
        """Whether people can choose to get notices by Zalo."""
        return bool(self.zalo_app_id and self.zalo_template_id)

    @property
    def exchanges(self) -> bool:
        """Whether documents are exchanged with other bodies."""
        return bool(self.exchange_organ_id and (self.exchange_url or self.exchange_folder))

    @property
    def exchange_limit(self) -> int:
        """How many bytes one package may have."""
        return self.exchange_limit_mb << 20

    @property
    def has_sso(self) -> bool:
        """Whether staff can sign in through an OpenID Connect provider."""
        return bool(self.oidc_issuer and self.oidc_client_id)

    @property
    def keys_dir(self) -> Path:
        """The folder of keys and certificates; backups hold some of them, sealed."""
        return self.data_dir / "keys"

    @property
    def media_sockets(self) -> tuple[Path, ...]:
        """The control socket of each media process."""
        first = Path(self.media_at) if self.media_at else self.data_dir / "media.sock"
        count = self.media_processes if self.media_engine == "embedded" else 1
        others = (first.with_stem(f"{first.stem}{number}") for number in range(1, count))
        return first, *others

    @property
    def files_dir(self) -> Path:
        """Where the office's files are kept, unless in an S3 store."""
        return Path(self.files_at) if self.files_at else self.data_dir / "files"

    @property
    def signing_roots_dir(self) -> Path:
        """Where the certificates of trusted authorities are."""
        return Path(self.signing_roots_at) if self.signing_roots_at else self.data_dir / "trusted"

    @property
    def broadcast_dir(self) -> Path:
        """Where the hub leaves the broadcast for the portal."""
        return Path(self.broadcast_at or self.data_dir) / "broadcast"

    @property
    def recordings_dir(self) -> Path:
        """Where sittings are recorded."""
        return Path(self.recordings_at) if self.recordings_at else self.data_dir / "recordings"

    @property
    def models_dir(self) -> Path:
        """Where the installed speech and similarity models are."""
        return self.data_dir / (self.models_at or "models")

    @property
    def speech_dir(self) -> Path:
        """The folder of the speech recognition model, if one is set."""
        return self.data_dir / self.speech_model

    @property
    def recordings_spare(self) -> int:
        """How many bytes stay free on the disk of recordings."""
        return self.recordings_spare_mb << 20

    @property
    def media_ports(self) -> range:
        """The fixed UDP ports of the media processes. Janus needs one only behind a router."""
        used = self.media_port and (self.media_engine == "embedded" or self.media_announced_address)
        return range(self.media_port, self.media_port + (len(self.media_sockets) if used else 0))

    @property
    def media_addresses(self) -> tuple[str, ...]:
        """The current IPv4 addresses of the media process."""
        return self.media_bound or lan_addresses() or ("127.0.0.1",)

    @property
    def media_bound(self) -> tuple[str, ...]:
        """The addresses that the media process binds to; empty means all."""
        # Media traffic bypasses the proxy.
        if self.media_hosts or self.behind_proxy:
            return self.media_hosts
        if self.host in LOOPBACK:
            return ("127.0.0.1",)
        return () if ":" in self.host or self.host in WILDCARD_HOSTS else (self.host,)

    @property
    def own_certificate(self) -> bool:
        """Whether the hub serves its own certificate, rather than a proxy's."""
        return self.tls and not self.behind_proxy

    @property
    def secure(self) -> bool:
        """Whether browsers use HTTPS, to the hub or to its proxy."""
        return any(origin.startswith("https:") for origin in self.public_origins)

    @property
    def private(self) -> bool:
        """Whether traffic is safe from eavesdropping: HTTPS or loopback only."""
        hosts = (urlsplit(origin).hostname or "" for origin in self.public_origins)
        return self.secure or all(host in LOOPBACK or host.endswith(".localhost") for host in hosts)

    @cached_property
    def allowed_origins(self) -> Origins:
        """The allowed origins, which the server refreshes as its addresses change."""
        scheme = "https" if self.own_certificate else "http"
        return Origins(self.origins, self.host, scheme, self.port)

    @property
    def public_origins(self) -> tuple[str, ...]:
        """The origins browsers may come from; the first is the one links are built on."""
        return self.allowed_origins.all

    @property
    def public_hosts(self) -> frozenset[str]:
        """The allowed Host headers, without default ports."""
        return self.allowed_origins.hosts


def default_values() -> dict[str, Any]:
    """Return every setting's default, by name."""
    fields = msgspec.structs.asdict(Settings())
    return {name: value for name, value in fields.items() if name not in INTERNAL_FIELDS}


def load(
    data_dir: Path, environment: dict[str, str] | None = None, **overrides: object
) -> Settings:
    """Load a data folder's settings. `overrides` win over the environment and the file."""
    variables = os.environ if environment is None else environment
    defaults = default_values()
    options = {
        name: RawSetting(value, SettingSource(f"--{name}")) for name, value in overrides.items()
    }
    raw_settings = (
        read_settings_file(data_dir / FILE, defaults)
        | read_environment(variables, defaults)
        | options
    )
    values = validate_settings(Settings, raw_settings, data_dir)
    pinned = frozenset(name for name, value in values.items() if value == defaults[name])
    settings = Settings(**values, data_dir=data_dir, pinned=pinned)
    _check_s3(settings)
    _check_exchange(settings)
    for name in NETWORK_LISTS:
        if not is_network_list(getattr(settings, name)):
            raise BadSettings(SettingProblem("cli.setting_networks", raw_settings[name].source))
    first, last = settings.media_janus_ports
    if first > last:
        raise BadSettings(
            SettingProblem("cli.setting_ports_turned", raw_settings["media_janus_ports"].source)
        )
    return normalize_origins(settings)


def _check_s3(settings: Settings) -> None:
    """Refuse partial S3 settings: the client would look for the rest in the cloud."""
    names = ("s3_endpoint", "s3_bucket", "s3_access_key", "s3_secret_key")
    missing = [name for name in names if not getattr(settings, name)]
    if 0 < len(missing) < len(names):
        raise BadSettings(
            SettingProblem("cli.setting_s3_missing", SettingSource(", ".join(missing)))
        )


def is_unencrypted(url: str) -> bool:
    """Return whether a URL leads to another machine by plain HTTP."""
    return bool(re.match(r"http://(?!(127\.0\.0\.1|localhost)(:\d+)?([/?]|\Z))", url.strip()))


def _check_exchange(settings: Settings) -> None:
    for name in AXIS_URLS:
        if is_unencrypted(getattr(settings, name)) and not settings.exchange_allow_http:
            raise BadSettings(SettingProblem("cli.setting_exchange_url", SettingSource(name)))
    if settings.exchange_url and settings.exchange_folder:
        raise BadSettings(
            SettingProblem("cli.setting_two_ends", SettingSource("exchange_url, exchange_folder"))
        )
    if (settings.exchange_url or settings.exchange_folder) and not settings.exchange_organ_id:
        raise BadSettings(
            SettingProblem("cli.setting_exchange_organ_id", SettingSource("exchange_organ_id"))
        )


def normalize_origins(settings: Settings) -> Settings:
    """Normalize the origins to the form that browsers send."""
    origins = tuple(_normalize_origin(text) for text in settings.origins)
    return msgspec.structs.replace(settings, origins=origins)


def raise_descriptor_limit(wanted: int = DESCRIPTORS) -> int:
    """Raise the open-file limit as far as allowed. Debian's default is only 1,024."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    limit = wanted if hard == resource.RLIM_INFINITY else min(wanted, hard)
    if soft < limit:
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, hard))
    return max(soft, limit)


def _normalize_origin(text: str) -> str:
    parts = urlsplit(text.strip().lower())
    if parts.scheme not in ("http", "https") or not parts.netloc or parts.path not in ("", "/"):
        raise BadSettings(f"origins: {text}")
    return f"{parts.scheme}://{parts.netloc}"
