"""Notice that the autoplay policy of this PC's browsers names an address that it no longer has."""

import json
import shlex
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

from hub.addresses import LOOPBACK, is_missing_address, strip_default_port
from hub.settings import Settings
from office.administration.admin.health.findings import Finding, Status

# `deploy/autoplay` writes the same list for every browser.
POLICY = Path("/etc/chromium/policies/managed/nghitruong.json")


def check_autoplay(settings: Settings) -> Iterator[Finding]:
    """Warn if the browsers' policy allows an address that is gone, but not the current one."""
    current = settings.allowed_origins.direct
    try:
        allowed = json.loads(POLICY.read_bytes())["AutoplayAllowlist"]
        lost = [origin for origin in allowed if _is_lost(origin, settings.port)]
        is_allowed = strip_default_port(current) in map(strip_default_port, allowed)
    except OSError, ValueError, KeyError, TypeError:  # no policy of ours
        return
    if lost and not is_allowed and urlsplit(current).hostname not in LOOPBACK:
        wanted = [*(origin for origin in allowed if origin not in lost), current]
        command = shlex.join(["sudo", "/opt/nghitruong/deploy/autoplay", *wanted])
        yield Finding(
            Status.WARNING, "autoplay_stale", {"old": lost[0], "new": current}, command=command
        )


def _is_lost(origin: str, port: int) -> bool:
    """Return whether an origin has the hub's port but an address that this PC lacks."""
    url = urlsplit(origin)
    return url.port == port and is_missing_address(url.hostname or "")
