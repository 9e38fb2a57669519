"""The TLS that every server of a bench speaks, and how its figures stand beside the plain ones."""

from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from bench.rounds import Invalid
from hub.auth.certificates import ensure_server

# What the hub chooses from Chromium's offer: version, cipher and the curve of the certificate.
NEGOTIATED = "TLSv1.3 TLS_AES_256_GCM_SHA384 prime256v1"


def certificate_arguments(folder: Path, *, tls: bool) -> list[str]:
    """Return a server's last argument, if any: a file with a certificate like the hub's and key."""
    if not tls:
        return []
    pair = ensure_server(folder / "keys", "Bench", ["127.0.0.1"], datetime.now(UTC))
    both = folder / "certificate.pem"
    both.write_bytes(pair.certificate.read_bytes() + pair.key.read_bytes())
    return [str(both)]


def plain_and_tls(folder: Path, measure: Callable[..., dict[str, object]]) -> dict[str, object]:
    """Call `measure(folder, tls=…)` both ways. The names of the TLS figures end in `_tls`."""
    figures: dict[str, object] = {}
    bars: dict[str, float] = {}
    disturbed: list[str] = []
    for way, suffix in (("plain", ""), ("tls", "_tls")):
        (folder / way).mkdir()
        try:
            found: dict[str, Any] = measure(folder / way, tls=way == "tls")
        except Invalid as error:
            found = error.figures
            disturbed.append(f"{way}: {error}")
        bars |= {name + suffix: bar for name, bar in found.pop("bars").items()}
        figures |= {name + suffix: value for name, value in found.items()}
    figures |= {"bars": bars, "tls": NEGOTIATED}
    if disturbed:
        raise Invalid("; ".join(disturbed), figures)
    return figures
