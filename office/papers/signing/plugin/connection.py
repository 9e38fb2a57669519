"""Declares the signing plug-in for the administrator's page of connections.

Only the signer's browser can reach it, so the hub has no test for it.
"""

from hub.settings import Settings
from office.kit.connections import ServiceConnection

NAME = "signing_plugin"


def plugin_url(settings: Settings) -> str:
    return settings.signing_plugin_url.strip().rstrip("/") if settings.signing_plugin else ""


PLUGIN = ServiceConnection(
    name=NAME,
    title="signing.plugin_title",
    about="signing.plugin_about",
    is_set_up=lambda settings: settings.signing_plugin,
    test=None,
    template="signing/plugin_connection.html",
    load=lambda _, settings: settings.signing_plugin,
)
