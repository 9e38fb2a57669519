"""The settings of a province's server, from `province.toml` in its folder."""

import os
from pathlib import Path
from typing import Annotated, Literal

import msgspec
from msgspec import Meta, Struct

from hub.addresses import is_network_list, strip_default_port
from hub.auth.keys import write_private
from hub.errors import UserError
from hub.settings import Host, Port, PositiveInt, SecurityLevel
from hub.settings_file import format_settings, read_settings_file
from nghitruong.app.worker_place import SOCKET_SUFFIX

FILE = "province.toml"
PAGE_HOST = "quan-tri"
GATEWAY_HOST = "truc"
HUB_PREFIX = "hop-"

Domain = Annotated[str, Meta(pattern=r"^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)*[a-z][a-z0-9-]*\Z")]
# Leaves room for a commune's number.
OrganId = Annotated[str, Meta(pattern=r"^[0-9A-Z]+(\.[0-9A-Z]+)*\Z", max_length=30)]
Address = Annotated[str, Meta(pattern=r"^([!-?A-~]+@[!-?A-~]+)?\Z")]


class ProvinceSettings(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """`docs/operate/province.md` describes each setting."""

    folder: Path
    name: str  # tỉnh Hương Giang
    domain: Domain
    organ_id: OrganId
    scheme: Literal["https", "http"] = "https"
    port: Port = 443
    language: Literal["vi", "en"] = "vi"
    # A socket's path has at most 107 bytes, of which a host name may take 53.
    sockets_at: Annotated[str, Meta(max_length=50)] = "/run/nghitruong-province"
    backups_at: str = "backups"
    releases_at: str = "/opt/nghitruong-releases"
    backups_kept: PositiveInt = 100
    encrypt_backups: bool = False  # `init` turns it on
    quota_mb: PositiveInt = 5120
    sleep_seconds: PositiveInt = 600
    max_awake: PositiveInt = 40
    max_awake_workers: PositiveInt = os.cpu_count() or 1
    workers: PositiveInt = max(1, (os.cpu_count() or 1) // 2)
    media_port: Annotated[int, Meta(ge=0, le=64_000)] = 30_000  # 0: no audio and video
    exchange: bool = True
    technician_email: Address = ""
    security_level: SecurityLevel = "none"  # of the page and of every council
    admin_networks: str = ""  # from which the page opens; empty: any
    syslog_host: Host = ""  # the collector of the page's audit log
    syslog_port: Port = 6514
    syslog_client_certificate: str = ""

    def __post_init__(self) -> None:
        if not is_network_list(self.admin_networks):
            raise ValueError("admin_networks must list addresses or networks, such as 10.0.0.0/8")

    def origin(self, host: str) -> str:
        """Return the address of a host name under the province's domain."""
        return strip_default_port(f"{self.scheme}://{host}.{self.domain}:{self.port}")

    def socket(self, host: str) -> Path:
        return self.sockets_dir / f"{host}.sock"

    @property
    def sockets_dir(self) -> Path:
        return self.folder / self.sockets_at

    @property
    def control_socket(self) -> Path:
        """For the command. No host name leads to it, or to the workers' sockets."""
        return self.sockets_dir / "_control"

    @property
    def workers_socket(self) -> Path:
        return self.sockets_dir / "_workers"

    @property
    def places_socket(self) -> Path:
        return self.workers_socket.with_suffix(SOCKET_SUFFIX)

    @property
    def keys_dir(self) -> Path:
        return self.folder / "keys"

    @property
    def backups_dir(self) -> Path:
        return self.folder / self.backups_at

    def has_backup_disk(self) -> bool:
        """A folder on another disk is never made here: the disk may just not be mounted."""
        folder = self.backups_dir
        is_own = folder.resolve().is_relative_to(self.folder)
        return is_own or (os.path.isdir(folder) and os.access(folder, os.W_OK))

    @property
    def councils_dir(self) -> Path:
        return self.folder / "councils"

    @property
    def removed_dir(self) -> Path:
        return self.folder / "removed"

    @property
    def exchange_dir(self) -> Path:
        return self.folder / "exchange"


def load(folder: Path) -> ProvinceSettings:
    """Raise BadSettings for an unreadable file, and UserError for a wrong value."""
    values = read_values(folder)
    if not values:
        raise UserError("province.no_settings", folder=str(folder))
    return parse(folder, values)


def read_values(folder: Path) -> dict[str, object]:
    """Return what the file sets, without the defaults. Empty if there is no file."""
    fields = msgspec.structs.fields(ProvinceSettings)
    examples = {field.name: "" if field.required else field.default for field in fields}
    return {name: raw.value for name, raw in read_settings_file(folder / FILE, examples).items()}


def parse(folder: Path, values: dict[str, object]) -> ProvinceSettings:
    if "security_level" in values:  # TOML reads a bare 3 as a number
        values = values | {"security_level": str(values["security_level"])}
    try:
        return msgspec.convert(
            values | {"folder": folder.resolve()}, ProvinceSettings, strict=False
        )
    except msgspec.ValidationError as error:
        raise UserError("province.bad_settings", cause=str(error)) from error


def create(folder: Path, values: dict[str, object]) -> ProvinceSettings:
    """Write the settings of a new province."""
    settings = parse(folder, values)
    if (folder / FILE).exists():
        raise UserError("province.exists", folder=str(folder))
    write_private(folder / FILE, format_settings(values))
    return settings
