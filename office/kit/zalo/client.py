"""Calls Zalo's OAuth and template message (ZNS) APIs.

The `error` in an answer's body says whether a call has failed. The HTTP status does not.
"""

from base64 import urlsafe_b64encode
from collections.abc import Mapping
from hashlib import sha256
from typing import Any
from urllib.parse import urlencode

from msgspec import Struct

from hub.settings import Settings
from office.kit.connections import ServiceError, http
from office.kit.zalo import parameters

TIMEOUT = 15.0
BAD_TOKEN = "zalo.bad_token"
BAD_RECIPIENT = "zalo.bad_recipient"
UNDELIVERED = "zalo.undelivered"
REFUSED = "zalo.refused"
REASONS = {
    -124: BAD_TOKEN,
    **dict.fromkeys((-115, -137), "zalo.no_money"),
    **dict.fromkeys((-144, -147), "zalo.quota"),
    **dict.fromkeys((-108, -118, -139, -140, -141), BAD_RECIPIENT),
    # An old app, an idle account or a fault of Zalo's: the person's next message may arrive.
    **dict.fromkeys((-110, -114, -119), UNDELIVERED),
}


class Grant(Struct, frozen=True):
    """The tokens that Zalo has issued. The access token lasts `seconds`."""

    access_token: str
    refresh_token: str
    seconds: int


class _Answer(Struct):
    error: int
    message: Any = ""
    data: Any = None


def permission_url(settings: Settings, callback: str, state: str, verifier: str) -> str:
    """Return the address at which an administrator lets our app use the Official Account."""
    query = {
        "app_id": settings.zalo_app_id.strip(),
        "redirect_uri": callback,
        "code_challenge": urlsafe_b64encode(sha256(verifier.encode()).digest()).rstrip(b"="),
        "state": state,
    }
    return http.join_url(settings.zalo_oauth_url, f"v4/oa/permission?{urlencode(query)}")


def request_tokens(settings: Settings, grant_type: str, **proof: str) -> Grant:
    """Exchange `proof`, an authorization code or a refresh token, for new tokens."""
    secret = settings.zalo_secret.strip()
    reply = http.request(
        "POST",
        http.join_url(settings.zalo_oauth_url, "v4/oa/access_token"),
        headers={"secret_key": secret},
        data={"app_id": settings.zalo_app_id.strip(), "grant_type": grant_type, **proof},
        secrets=(secret, *proof.values()),
        timeout=TIMEOUT,
    )
    answer = reply.json()
    if answer.get("access_token") and answer.get("refresh_token"):
        # An odd lifetime must not cost the only copy of the new refresh token.
        lifetime = str(answer.get("expires_in"))
        seconds = int(lifetime[:9]) if lifetime.isdecimal() else 3600
        return Grant(str(answer["access_token"]), str(answer["refresh_token"]), seconds)
    if not answer.get("error"):
        raise reply.error("connections.unreadable", temporary=True)
    names = ("error", "error_name", "error_reason", "message")
    raise reply.error("zalo.connect_again", " ".join(str(answer.get(name) or "") for name in names))


def send(
    settings: Settings,
    token: str,
    phone: str,
    link: str,
    tracking_id: str,
    values: Mapping[str, str] | None = None,
) -> None:
    """Post a message. Without `values`, the template is taken to have only a code and a link."""
    if values is None:
        values = {"code": tracking_id[:6].upper()}
    body = {
        "phone": f"84{phone[1:]}",
        "template_id": settings.zalo_template_id.strip(),
        "template_data": {**values, "link": link},
        "tracking_id": tracking_id,
    }
    _call(settings, token, "POST", "message/template", phone[1:], tracking_id, json=body)


def get_template(settings: Settings, token: str) -> dict[str, Any]:
    query = {"template_id": settings.zalo_template_id.strip()}
    template = _call(settings, token, "GET", "template/info/v2", params=query)
    return template if isinstance(template, dict) else {}


def check_template(settings: Settings, token: str) -> None:
    """Raise `ServiceError` unless the template is approved and we can fill its parameters."""
    template = get_template(settings, token)
    if (status := template.get("status", "ENABLE")) != "ENABLE":
        raise ServiceError("zalo.template_not_approved", str(status))
    names = parameters.lengths_in(template)
    if names is not None and ("link" not in names or names.keys() - parameters.NAMES):
        raise ServiceError("zalo.template_parameters", ", ".join(sorted(names)) or "–")


def _call(
    settings: Settings, token: str, method: str, path: str, *secrets: str, **options: Any
) -> Any:
    """Call the API and return the answer's `data`, or raise `ServiceError`."""
    reply = http.request(
        method,
        http.join_url(settings.zalo_api_url, path),
        headers={"access_token": token},
        secrets=(token, *secrets),
        timeout=TIMEOUT,
        **options,
    )
    answer = reply.json(_Answer)
    if answer.error > 0:  # Zalo's codes are negative, so a proxy may have answered
        reply.check()
    if answer.error:
        raise reply.error(REASONS.get(answer.error, REFUSED), f"{answer.error} {answer.message}")
    return answer.data
