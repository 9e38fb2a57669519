"""How this installation is set up: where its data lie, who may reach it, how its doors behave.

Read from `settings.toml` in the data folder; an environment variable `NGHITRUONG_<NAME>` wins over
the file. Names, hosts and addresses come from here, never from what a request claims.
"""

import os
import resource
import socket
from functools import cached_property
from pathlib import Path
from typing import Annotated, Literal
from urllib.parse import urlsplit

import msgspec
from msgspec import Meta, Struct

from hub.settings_check import PREFIX, BadSettings, Place, Said, Wrong, checked
from hub.settings_file import read
from hub.settings_variables import said_in

__all__ = ["PREFIX", "BadSettings", "Settings", "load"]

from hub.addresses import EVERYWHERE, LOOPBACK, Origins, lan_addresses, usual

FILE = "settings.toml"
DESCRIPTORS = 65_536

Port = Annotated[int, Meta(ge=1, le=65_535)]
Many = Annotated[int, Meta(ge=1, le=1_000_000)]
Days = Annotated[int, Meta(ge=1, le=3650)]
Bytes = Annotated[int, Meta(ge=1024, le=1 << 40)]
Hours = Annotated[int, Meta(ge=1, le=8760)]
Host = Annotated[str, Meta(pattern=r"^[^\s/]*$")]
Origin = Annotated[str, Meta(pattern=r"(?i)^\s*https?://[^/\s]+/?\s*$")]
Postgres = Annotated[str, Meta(pattern=r"^$|^postgres(ql)?://|^\s*\w+\s*=")]
Redis = Annotated[str, Meta(pattern=r"^$|^(rediss?|unix)://")]
Relay = Annotated[str, Meta(pattern=r"^(turn|stun)s?:\S+$")]
# Passwords go there, so without TLS it must be on this machine.
Service = Annotated[str, Meta(pattern=r"^$|^https://\S+$|^http://127\.0\.0\.1(:\d+)?(/\S*)?$")]
OrganId = Annotated[str, Meta(pattern=r"^([0-9A-Z]+(\.[0-9A-Z]+)*)?\Z", max_length=35)]
Token = Annotated[str, Meta(pattern="^$|^.{32,}$")]  # what nobody guesses, or nothing


class Settings(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, dict=True):
    """What those who run the installation decide, with what holds if they say nothing."""

    data_dir: Path = Path("data")
    host: Host = "0.0.0.0"
    port: Port = 8000
    tls: bool = True
    behind_proxy: bool = False
    trusted_proxies: tuple[str, ...] = ("127.0.0.1", "::1")
    origins: tuple[Origin, ...] = ()  # none: this machine's own names and addresses
    language: Literal["vi", "en"] = "vi"

    database_url: Postgres = ""  # PostgreSQL by its libpq address; none: a file in the data folder
    redis_url: Redis = ""
    redis_prefix: str = "nghitruong"
    edges: bool = False  # edge hubs are fed with what the public and hall displays see
    edge_screens: Many = 10_000  # the most an edge hub serves
    public_page: bool = False  # an edge hub serves the page that follows the sitting

    # The public side: started by `serve` for its first visitor, run apart, or not there at all.
    portal: Literal["serve", "apart", "off"] = "serve"
    portal_port: Port = 8300
    portal_origin: Annotated[str, Meta(pattern=r"(?i)^$|^https?://[^/\s]+/?$")] = ""
    portal_alone_seconds: Annotated[int, Meta(ge=0, le=604_800)] = 43_200  # after its hub crashed
    portal_live_pages: Many = 12_000  # the most that are updated at once; further ones poll
    portal_work_bits: Annotated[int, Meta(ge=4, le=24)] = 16
    portal_reports_hour: Many = 120  # from one address; a mobile network puts many behind one
    portal_plain_reports_hour: Many = 5  # the same without a proof of work

    # Sound and picture: started and watched by `serve`, run apart from it, or not there at all.
    media: Literal["serve", "apart", "off"] = "serve"
    media_at: str = ""  # the socket by which it is steered; none: in the data folder
    media_port: Annotated[int, Meta(ge=0, le=65_535)] = 8001  # UDP; of remote participants
    media_processes: Annotated[int, Meta(ge=1, le=32)] = 1  # that share them; each its own port
    media_hosts: tuple[str, ...] = ()  # none: the addresses the hub is reached at
    media_engine: Literal["embedded", "janus"] = "embedded"
    media_janus: tuple[str, ...] = ("janus",)  # programs that are started, or ws:// of others' own
    media_janus_ports: tuple[Port, Port] = (20_000, 24_999)  # UDP; a port for each connection
    media_janus_secret: str = ""  # the word that a Janus asks for which is not started by us

    turn_urls: tuple[Relay, ...] = ()  # relays for devices that no UDP reaches: turn:host:port
    turn_secret: str = ""  # what they share with us (coturn: static-auth-secret)
    turn_minutes: Annotated[int, Meta(ge=2, le=1440)] = 60  # how long a device may begin by it

    broadcast: bool = False  # sound and picture for the public
    broadcast_at: str = ""  # a folder that hubs and portal share; none: the data folder
    broadcast_delay: Annotated[int, Meta(ge=3, le=120)] = 12  # seconds
    broadcast_viewers: Many = 500
    broadcast_pictures: Many = 100  # of those; the others get the sound

    recordings_at: str = ""  # the folder of recordings; none: in the data folder
    # What stays free on that disk; with less nothing is recorded.
    recordings_spare_mb: Annotated[int, Meta(ge=0, le=10**12)] = 1024

    smtp_host: Host = ""  # none: notices are not mailed
    smtp_port: Annotated[int, Meta(ge=0, le=65_535)] = 0  # none: the usual one for the security
    smtp_security: Literal["starttls", "tls", "none"] = "starttls"
    smtp_from: Annotated[str, Meta(pattern=r"(?a)^([\w.+'-]+@[\w.-]+)?\Z")] = ""
    smtp_user: str = ""
    smtp_password: Annotated[str, Meta(pattern=r"^[ -~]*$")] = ""  # smtplib sends only ASCII

    sms_url: Service = ""  # of the gateway for text messages to reporters; none: they wait
    sms_header: Annotated[str, Meta(pattern=r"(?a)^([\w-]+:[ -~]+)?\Z")] = ""
    sms_body: Annotated[str, Meta(pattern=r"\{text\}")] = '{"to": "{to}", "text": "{text}"}'
    sms_accepted: str = ""  # what the gateway's answer holds when it has taken a message
    sms_per_day: Many = 2000

    exchange_organ_id: OrganId = ""  # the council's identifier, which the province gives
    exchange_url: Service = ""  # of the axis; with neither this nor a folder, nothing is exchanged
    exchange_token: Annotated[str, Meta(pattern=r"^[!-~]*\Z")] = ""
    exchange_folder: str = ""
    exchange_limit_mb: Annotated[int, Meta(ge=1, le=2048)] = 100  # of one package
    exchange_poll_seconds: Annotated[int, Meta(ge=1, le=3600)] = 60

    files_at: str = ""  # the folder of the office's files; none: where the record is
    files_spare_mb: Annotated[int, Meta(ge=0, le=10**12)] = 512  # with less free, none is taken
    file_limit_mb: Annotated[int, Meta(ge=1, le=8192)] = 500
    clamd_socket: str = ""  # of ClamAV's daemon; none: Debian's, if it is there
    s3_endpoint: Annotated[str, Meta(pattern=r"^$|^https?://[\w.:\[\]-]+/?$")] = ""
    s3_bucket: str = ""  # with endpoint and keys: files are kept there, not in a folder
    s3_access_key: str = ""
    s3_secret_key: str = ""
    s3_region: str = "us-east-1"

    signing_roots_at: str = ""  # the folder of trusted certificates; none: in the data folder
    signing_seal_name: str = ""  # in the organisation's certificate; none: the council's name
    signing_token_port: Annotated[int, Meta(ge=0, le=65_535)] = 0  # on signers' PCs; none: no token
    signing_remote_url: Service = ""
    signing_time_url: Annotated[str, Meta(pattern=r"^$|^https?://\S+$")] = ""
    signing_long_term: bool = False

    totp_required: bool = True
    password_length: Annotated[int, Meta(ge=1, le=128)] = 12
    pin_length: Annotated[int, Meta(ge=4, le=12)] = 6
    pin_on_bound_tablets: bool = True
    staff_session_hours: Hours = 12
    seat_session_hours: Hours = 14
    offline_hours: Hours = 72
    display_session_days: Days = 90
    set_up_link_hours: Hours = 24

    free_tries: Annotated[int, Meta(ge=0, le=1000)] = 5
    lock_minutes: Annotated[tuple[Many, ...], Meta(min_length=1)] = (1, 5, 15, 60)
    wrong_per_account_hour: Many = 30
    asks_per_address_minute: Many = 240
    codes_per_desk_minute: Many = 10
    body_limit: Bytes = 64 * 1024
    upload_limit: Bytes = 32 * 1024 * 1024

    loudness: Annotated[float, Meta(ge=-36, le=-9)] = -23.0  # of clips, in LUFS (EBU R128)
    speech_model: str = ""  # the folder of a faster-whisper model; none: no recognition
    speech_device: Literal["cpu", "cuda"] = "cpu"
    speech_captions: bool = False

    hub_name: str = ""  # none: this machine's name and the port
    metrics_token: Token = ""  # none: nobody reads figures by token
    logs: Literal["auto", "json", "text"] = "auto"
    log_level: Literal["debug", "info", "warning", "error"] = "info"

    @property
    def hub(self) -> str:
        """The name by which people and other hubs know this one."""
        return self.hub_name or f"{socket.gethostname().lower()}:{self.port}"

    @property
    def portal_url(self) -> str:
        """Where citizens reach the portal, without a slash at the end."""
        if self.portal_origin:
            return usual(_origin(self.portal_origin))
        host = urlsplit(self.public_origins[0]).hostname or ""
        scheme = "https" if self.own_certificate else "http"
        return usual(f"{scheme}://{f'[{host}]' if ':' in host else host}:{self.portal_port}")

    @property
    def feeds(self) -> bool:
        """Whether the public feed goes over Redis: to edges, or to a portal that runs apart."""
        return bool(self.redis_url) and (self.edges or self.portal == "apart")

    @property
    def sends_mail(self) -> bool:
        """Whether notices also go out by e-mail."""
        return bool(self.smtp_host and self.smtp_from)

    @property
    def exchanges(self) -> bool:
        """Whether documents are exchanged with other bodies."""
        return bool(self.exchange_organ_id and (self.exchange_url or self.exchange_folder))

    @property
    def exchange_limit(self) -> int:
        """How many bytes one package may have."""
        return self.exchange_limit_mb << 20

    @property
    def keys_dir(self) -> Path:
        """The folder of keys and certificates; backups leave it out."""
        return self.data_dir / "keys"

    @property
    def media_sockets(self) -> tuple[Path, ...]:
        """Where hubs on this machine steer sound and picture: a socket for each process."""
        first = Path(self.media_at) if self.media_at else self.data_dir / "media.sock"
        many = self.media_processes if self.media_engine == "embedded" else 1
        others = (first.with_stem(f"{first.stem}{number}") for number in range(1, many))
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
    def speech_dir(self) -> Path:
        """Where the model of speech recognition lies, if one is named."""
        return self.data_dir / self.speech_model

    @property
    def recordings_spare(self) -> int:
        """How many bytes stay free on the disk of recordings."""
        return self.recordings_spare_mb << 20

    @property
    def media_addresses(self) -> tuple[str, ...]:
        """The IPv4 addresses at which devices reach sound and picture just now."""
        return self.media_bound or lan_addresses() or ("127.0.0.1",)

    @property
    def media_bound(self) -> tuple[str, ...]:
        """The addresses that sound and picture keep to; none: whatever this machine has."""
        # A proxy stands before the hub alone: sound and picture come past it.
        if self.media_hosts or self.behind_proxy:
            return self.media_hosts
        if self.host in LOOPBACK:
            return ("127.0.0.1",)
        return () if ":" in self.host or self.host in EVERYWHERE else (self.host,)

    @property
    def own_certificate(self) -> bool:
        """Whether browsers meet a certificate of the hub's making; a proxy brings its own."""
        return self.tls and not self.behind_proxy

    @property
    def secure(self) -> bool:
        """Whether browsers reach the hub over HTTPS, from us or from the proxy before us."""
        return any(origin.startswith("https:") for origin in self.public_origins)

    @property
    def private(self) -> bool:
        """Whether nobody on the way can listen: HTTPS, or pages for this machine alone."""
        hosts = {urlsplit(origin).hostname for origin in self.public_origins}
        return self.secure or hosts <= set(LOOPBACK)

    @cached_property
    def reached(self) -> Origins:
        """Under which origins browsers come; the server looks at the machine's own anew."""
        scheme = "https" if self.own_certificate else "http"
        return Origins(self.origins, self.host, scheme, self.port)

    @property
    def public_origins(self) -> tuple[str, ...]:
        """The origins browsers may come from; the first is the one links are built on."""
        return self.reached.all

    @property
    def public_hosts(self) -> frozenset[str]:
        """The Host headers answered, as in the origins: with the port where it is not the usual."""
        return self.reached.hosts


def load(data_dir: Path, environment: dict[str, str] | None = None, **given: object) -> Settings:
    """Return the settings of a data folder.

    What is `given` (typed at the start) wins over environment and file.
    """
    variables = os.environ if environment is None else environment
    defaults = msgspec.structs.asdict(Settings())
    typed = {name: Said(value, Place(f"--{name}")) for name, value in given.items()}
    found = read(data_dir / FILE, defaults) | said_in(variables, defaults) | typed
    settings = Settings(**checked(Settings, found, data_dir) | {"data_dir": data_dir})
    _require_whole_s3(settings)
    _require_one_end(settings)
    first, last = settings.media_janus_ports
    if first > last:
        raise BadSettings(Wrong("cli.setting_ports_turned", found["media_janus_ports"].place))
    return settle(settings)


def _require_whole_s3(settings: Settings) -> None:
    """An S3 client that lacks one of these would look for it in a cloud."""
    names = ("s3_endpoint", "s3_bucket", "s3_access_key", "s3_secret_key")
    missing = [name for name in names if not getattr(settings, name)]
    if 0 < len(missing) < len(names):
        raise BadSettings(Wrong("cli.setting_s3_missing", Place(", ".join(missing))))


def _require_one_end(settings: Settings) -> None:
    if settings.exchange_url and settings.exchange_folder:
        raise BadSettings(Wrong("cli.setting_two_ends", Place("exchange_url, exchange_folder")))
    if (settings.exchange_url or settings.exchange_folder) and not settings.exchange_organ_id:
        raise BadSettings(Wrong("cli.setting_exchange_organ_id", Place("exchange_organ_id")))


def settle(settings: Settings) -> Settings:
    """Write the origins as browsers do."""
    origins = tuple(_origin(text) for text in settings.origins)
    return msgspec.structs.replace(settings, origins=origins)


def raise_descriptor_limit(wanted: int = DESCRIPTORS) -> int:
    """Allow as many open sockets as the system lets us; Debian starts everybody at 1,024."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    limit = wanted if hard == resource.RLIM_INFINITY else min(wanted, hard)
    if soft < limit:
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, hard))
    return max(soft, limit)


def _origin(text: str) -> str:
    parts = urlsplit(text.strip().lower())
    if parts.scheme not in ("http", "https") or not parts.netloc or parts.path not in ("", "/"):
        raise BadSettings(f"origins: {text}")
    return f"{parts.scheme}://{parts.netloc}"
