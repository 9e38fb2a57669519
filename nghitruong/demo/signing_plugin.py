"""Gives the demonstration a simulated signing plug-in with a test certificate."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache

from msgspec.structs import replace

from hub.settings import Settings
from office.papers.signing.keys.file import trial_key
from office.papers.signing.plugin.simulator import SimulatedPlugin


@contextmanager
def with_signing_plugin(chosen: Settings) -> Iterator[Settings]:
    """Yield settings that lead to the simulator, unless they switch the real plug-in on."""
    if chosen.signing_plugin:
        yield chosen
        return
    token = cache(lambda: trial_key("USB ký số mô phỏng", use_rsa=True))
    with SimulatedPlugin(token).running() as url:
        yield replace(chosen, signing_plugin=True, signing_plugin_url=url)
