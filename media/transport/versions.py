"""The versions of the libraries whose private parts we use. Checking them loads neither."""

from importlib.metadata import version

PINNED = {"aiortc": "1.18.", "pylibsrtp": "1.2."}


class SelfTestFailed(Exception):
    """aiortc or pylibsrtp does not behave as expected, so the engine must not run."""


def check_versions() -> None:
    """Raise SelfTestFailed if another minor version is installed."""
    for name, pinned in PINNED.items():
        if not (installed := version(name)).startswith(pinned):
            raise SelfTestFailed(f"{name} {installed}, not {pinned}*")
