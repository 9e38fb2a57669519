"""The configuration of a managed Janus, with only the needed features enabled."""

import os
from pathlib import Path

from msgspec import Struct

SESSION_TIMEOUT_SECONDS = 3  # without a keepalive, Janus ends our session
NACK_QUEUE_MS = 1000  # how long a packet can be retransmitted


class JanusConfig(Struct, frozen=True, kw_only=True):
    """The values that differ between managed Janus processes."""

    folder: Path
    socket: Path
    secret: str
    hosts: tuple[str, ...]
    ports: tuple[int, int]
    plugins: Path
    transports: Path
    disabled: tuple[str, str]  # plugins and transports that stay off


def config_files(config: JanusConfig) -> dict[str, str]:
    """Return the contents of the configuration files, by name."""
    return {
        "janus.jcfg": _general(config) + _ice(config) + _disabled(config),
        "janus.plugin.videoroom.jcfg": "general: { events = false }\n",
        "janus.transport.websockets.jcfg": _api(config),
    }


def _general(config: JanusConfig) -> str:
    return f"""general: {{
    configs_folder = "{config.folder}"
    plugins_folder = "{config.plugins}"
    transports_folder = "{config.transports}"
    events_folder = "{config.folder}"
    loggers_folder = "{config.folder}"
    debug_level = 2
    api_secret = "{config.secret}"
    event_loops = {os.cpu_count() or 1}
    session_timeout = {SESSION_TIMEOUT_SECONDS}
    hide_dependencies = true
}}
"""


def _ice(config: JanusConfig) -> str:
    first, last = config.ports
    # Without a list, Janus gathers the machine's addresses for each connection.
    bound = f'ice_enforce_list = "{",".join(config.hosts)}"' if config.hosts else ""
    return f"""nat: {{
    ice_lite = true
    {bound}
    ignore_mdns = true
}}
media: {{ rtp_port_range = "{first}-{last}", min_nack_queue = {NACK_QUEUE_MS} }}
"""


def _disabled(config: JanusConfig) -> str:
    plugins, transports = config.disabled
    return f"""plugins: {{ disable = "{plugins}" }}
transports: {{ disable = "{transports}" }}
"""


def _api(config: JanusConfig) -> str:
    return f"""general: {{
    events = false
    json = "compact"
    ws = true
    ws_unix = "{config.socket}"
    wss = false
}}
admin: {{ admin_ws = false, admin_wss = false }}
"""
