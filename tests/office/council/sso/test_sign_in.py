"""Single sign-on over HTTP, against the simulated provider and its faults."""

import hmac
import json
import re
from concurrent.futures import ThreadPoolExecutor
from threading import BoundedSemaphore, Event
from urllib.parse import quote_plus

import pytest
from sqlalchemy import event, select

from db.engine import write
from db.sessions import session
from hub.auth import accounts, identities
from hub.auth.audit import AuditAction
from hub.auth.identities import Identity
from hub.auth.service import SECOND, Door
from hub.catalogue import text
from nghitruong.demo.sso import CLIENT_ID, encode
from office.council.sso import views
from office.council.sso.urls import DISCOVERY, START
from office.kit.connections.tables import connection_status
from tests.hub.auth.hall import ADMIN, CLERK, HA, PASSWORD, SON, THE_HUB
from tests.office.council.sso.helpers import (
    LINK,
    assert_refused,
    come_back,
    hub,
    is_signed_in,
    leave,
    link,
    provider,
    sign_in,
    target,
    test_link_sign_in_with_the_code_and_unlink,
)
from tests.office.council.sso.hubs import restart
from tests.office.kit.register.stock import on_sqlite
from tests.support.pace import PATIENCE

__all__ = ["hub", "provider", "test_link_sign_in_with_the_code_and_unlink"]

pytestmark = on_sqlite
slow = pytest.mark.slow


def last_error(hub):
    with hub.office.connect() as connection:
        return connection.scalar(select(connection_status.c.error))


def test_claims_give_no_account_and_no_role(hub, provider):
    before = accounts.list_accounts(hub.doors)
    provider.claims = {"preferred_username": ADMIN, "roles": ["administrator"]}
    assert sign_in(hub).open("/office/people").status_code == 403
    provider.claims |= {"sub": ADMIN, "email": "clerk@mo-phong.example"}
    identities.link(hub.doors, ADMIN, Identity(f"{provider.url}/old", ADMIN), THE_HUB, hub.now)
    assert_refused(sign_in(hub), "doors.sso_unknown")
    assert accounts.list_accounts(hub.doors) == before


@slow
def test_a_closed_or_reset_account_is_refused(hub, provider):
    hub.staff(CLERK)
    assert_refused(sign_in(hub), "doors.sso_unknown")
    link(hub, provider, CLERK, "clerk")
    guest = sign_in(hub)
    form = guest.follow(guest.answer)
    accounts.set_closed(hub.doors, CLERK, True, THE_HUB, hub.now)
    guest.send(form, code=hub.code())
    assert_refused(guest, "doors.sso_closed")
    assert_refused(sign_in(hub), "doors.sso_closed")


@slow
def test_only_a_named_acr_replaces_the_code_and_never_for_administration(hub, provider):
    restart(hub, totp_required=True)
    assert_refused(sign_in(hub), "doors.totp_not_set")
    hub.staff(ADMIN)
    link(hub, provider, ADMIN)
    for setting, acr in (("", "gold"), ("", ""), ("gold", "old"), ("gold", None)):
        restart(hub, oidc_mfa_acr=setting)
        provider.claims = {"acr": acr, "amr": ["mfa"]}
        assert not is_signed_in(sign_in(hub, "other"))
    provider.claims = {"acr": "gold"}
    guest = sign_in(hub, "other")
    assert hub.audited(AuditAction.SIGNED_IN)[0].detail["way"] == "sso_multi_factor"
    assert "pending_form" in guest.open("/office/admin/connections").text


@slow
def test_the_code_page_needs_a_verified_identity_and_limits_attempts(hub, provider):
    hub.staff(ADMIN)
    link(hub, provider, ADMIN)
    guest = leave(hub.guest())
    finish = come_back(guest, "other")
    guest.open(finish.replace("/finish", "/code"))
    assert_refused(guest, "sso.expired")
    form = guest.follow(guest.open(finish))
    assert hub.guest().open(form).status_code == 400
    for _ in range(5):
        guest.send(form, code="")
    assert guest.send(form, code=hub.code()).status_code == 429


@slow
def test_linking_needs_a_full_sign_in_that_lasts_and_a_free_identity(hub):
    at_desk = hub.signed_in(HA, Door.DESK)
    with write(hub.engine) as connection:
        connection.execute(session.update().values(by_pin=True))
    for guest in (at_desk, hub.signed_in(HA, Door.SEAT)):
        assert LINK not in guest.open("/account").text
        guest.page = guest.page.replace('"/preferences"', f'"{LINK}"')
        guest.send(LINK)
        assert text("vi", "doors.not_allowed") in guest.text()

    guest = hub.signed_in(HA, Door.DESK)
    guest.open("/account")
    guest.send(LINK)
    guest.open(come_back(guest))
    assert text("vi", "doors.sso_taken") in guest.text()
    guest.open("/account")
    guest.send(LINK)
    finish = come_back(guest, "other")
    guest.open(f"/in/{hub.link_for(SON, door=Door.DESK)}")
    guest.send("/in")
    assert guest.open(finish).status_code == 400
    assert [identities.find(hub.doors, person) for person in (HA, SON)] == [None, None]


@slow
def test_an_answer_counts_once_in_its_browser_after_a_restart_and_a_new_key(hub, provider):
    assert is_signed_in(sign_in(hub))
    guest = leave(hub.guest())
    nonce = re.search(r"nonce=(\w+)", target(guest))[1]
    finish = come_back(guest)
    stranger = leave(hub.guest())
    stranger.open(finish)
    assert_refused(stranger, "sso.expired")
    restart(hub)
    provider.rotate_key()
    keys = [{"kty": "new"}, {"kty": "RSA"}, None, provider.public_key()]
    token = provider.sign({"iss": provider.url, "aud": CLIENT_ID, "sub": "clerk", "nonce": nonce})
    provider.answers = {
        "GET /keys": (200, {"keys": keys}),
        "POST /token": (200, {"id_token": token}),
    }
    with ThreadPoolExecutor() as pool:
        answers = list(pool.map(guest.browser.get, [finish] * 3))
    assert sorted(answer.status_code for answer in answers) == [303, 400, 400]
    assert_refused(sign_in(hub), "sso.unavailable")  # the same token for another attempt


@slow
def test_a_late_or_altered_return_is_not_the_providers_error(hub):
    for old, new, seconds in (
        ("code=", "code=x", 0),
        ("code=", "x=", 0),
        ("state=", "x=", 0),
        ("iss=", "iss=x", 0),
        ("iss=", "x=", 0),
        ("", "", 600),
    ):
        guest = leave(hub.guest())
        finish = come_back(guest).replace(old, new)
        hub.later(seconds)
        guest.open(finish)
        assert_refused(guest, "sso.expired")
    assert last_error(hub) is None


@slow
def test_a_named_method_replaces_the_code(hub, provider):
    restart(hub, totp_required=True, oidc_mfa_acr="gold amr:mfa")
    hub.staff(SON)
    link(hub, provider, SON)
    assert re.search("acr_values=([^&]*)", target(leave(hub.guest())))[1] == "gold"
    for provider.claims in ({"amr": ["pwd", "gold", {}]}, {"amr": "mfa"}, {"acr": "amr:mfa"}):
        assert not is_signed_in(sign_in(hub, "other"))
    provider.claims = {"amr": ["pwd", "mfa"]}
    assert is_signed_in(sign_in(hub, "other"))


@slow
def test_a_key_id_may_end_in_the_tokens_algorithm(hub, provider, monkeypatch):
    listed, sign = provider.key_id, provider.sign

    def sign_with_suffix(claims):
        with monkeypatch.context() as patch:
            patch.setattr(provider, "key_id", listed + suffix)
            return sign(claims)

    provider.sign = sign_with_suffix
    for suffix in ("_ES256", "_RS256", "x"):
        assert is_signed_in(sign_in(hub)) == (suffix == "_ES256")


@slow
def test_invalid_tokens_are_refused(hub, provider):
    now = hub.now // SECOND
    wrong = [{name: "x"} for name in ("iss", "aud", "azp", "nonce", "exp", "at_hash")]
    wrong += [{name: None} for name in ("iss", "aud", "sub", "nonce", "exp", "iat")]
    wrong += [{"sub": ""}, {"aud": [CLIENT_ID, "x"]}, {"aud": "x", "azp": CLIENT_ID}]
    wrong += [{"nbf": now + 121}, {"iat": now + 121}, {"exp": now - 121}]
    for claims in wrong:
        provider.claims = claims
        assert text("vi", "sso.unavailable") in sign_in(hub).text(), claims
    assert last_error(hub)["reason"] == "sso.clock"
    provider.claims = {"iat": now + 60, "aud": [CLIENT_ID, "x"], "azp": CLIENT_ID}
    assert is_signed_in(sign_in(hub))

    def signed_as(algorithm, token):
        header = json.dumps({"alg": algorithm, "kid": provider.key_id})
        content = f"{encode(header.encode())}.{token.split('.')[1]}"
        signature = hmac.digest(provider.secret.encode(), content.encode(), "sha256")
        return f"{content}.{'' if algorithm == 'none' else encode(signature)}"

    for alter in (
        lambda token: signed_as("none", token),
        lambda token: signed_as("HS256", token),
        lambda token: f"{token.rpartition('.')[0]}.{encode(b'1' * 64)}",
        lambda token: provider.rotate_key() or token,
        lambda _: "a.b.c",
    ):
        provider.alter_token = alter
        assert_refused(sign_in(hub), "sso.unavailable")
        assert last_error(hub)["reason"] == "sso.bad_token"


@slow
def test_bad_answers_are_recorded_and_block_nobody(hub, provider):
    discovery = f"GET {DISCOVERY}"
    cases = [
        (route, answer, f"connections.{reason}")
        for route in (discovery, "GET /keys", "POST /token")
        for answer, reason in (
            ((200, "<html>Proxy</html>"), "web_page"),
            ((200, ""), "empty"),
            ((502, "<html>Bad gateway</html>"), "web_page"),
            ((200, {}), "unreadable"),
        )
    ]
    echo = {"error": "invalid_client", "error_description": provider.secret}
    cases += [
        (discovery, (200, provider.metadata() | {"issuer": hub.origin}), "sso.other_issuer"),
        (discovery, (200, provider.metadata() | {"jwks_uri": hub.origin}), "sso.plain_endpoint"),
        ("GET /keys", (200, {"keys": []}), "sso.no_keys"),
        ("POST /token", (401, echo), "connections.denied"),
    ]
    for route, answer, reason in cases:
        provider.answers = {route: answer}
        guest = leave(hub.guest()) if route == discovery else sign_in(hub)
        assert_refused(guest, "sso.unavailable")
        assert last_error(hub)["reason"] == reason
    assert last_error(hub)["values"]["answer"] == "invalid_client …"
    provider.answers = {}
    assert is_signed_in(sign_in(hub))


@slow
def test_local_sign_in_needs_neither_provider_nor_office(hub, provider, monkeypatch):
    asked = Event()
    released = Event()

    def hang():
        asked.set()
        released.wait(PATIENCE)
        return 503, ""

    hub.staff(ADMIN)
    provider.answers = {f"GET {DISCOVERY}": hang}
    monkeypatch.setattr(views, "_waiting", BoundedSemaphore(1))
    monkeypatch.setattr("office.council.sso.provider.TIMEOUT", 0.05)
    assert_refused(leave(hub.guest()), "sso.unavailable")
    assert last_error(hub)["reason"] in ("connections.timeout", "connections.unreachable")
    assert asked.wait(PATIENCE)
    asked.clear()
    monkeypatch.setattr("office.council.sso.provider.TIMEOUT", PATIENCE)
    with ThreadPoolExecutor() as pool:
        pool.submit(leave, hub.guest())
        assert asked.wait(PATIENCE)
        guest = leave(hub.guest())
        assert_refused(guest, "doors.busy")
        connections = []
        event.listen(hub.office, "engine_connect", connections.append)
        guest.open("/sign-in/staff")
        guest.send("/sign-in/staff", login=ADMIN, password=PASSWORD, code=hub.code())
        assert guest.cookie("nt-desk")
        assert connections == []
        released.set()


@slow
def test_the_browser_returns_to_its_own_host_until_switched_off(hub, provider):
    first = hub.origin.replace("localhost", "127.0.0.1")
    restart(hub, origins=(first, hub.origin), oidc_issuer=provider.url + DISCOVERY)
    assert is_signed_in(sign_in(hub))
    guest = leave(hub.guest())
    assert quote_plus(hub.origin) in target(guest)
    finish = come_back(guest)
    restart(hub, oidc_issuer="")
    guest.open(finish)
    assert_refused(guest, "sso.off")
    assert START not in guest.page


def sign_out(guest):
    guest.send(re.search(r'action="(/sign-out[^"]*)"', guest.open("/account").text)[1])


def asks_again(guest):
    return {"prompt=login", "max_age=0"} <= set(target(leave(guest)).split("&"))


def test_the_provider_must_ask_again_after_a_sign_out_and_always_at_a_level(hub):
    guest = sign_in(hub)
    sign_out(guest)
    assert (asks_again(guest), asks_again(hub.guest())) == (True, False)
    for settings in ({"idle_minutes": 1}, {"idle_minutes": 0, "security_level": "2"}):
        restart(hub, **settings)
        assert asks_again(hub.guest())


@pytest.mark.parametrize(
    ("age", "error"),
    [(61, "sso.not_asked_again"), (None, "sso.no_auth_time"), (20, None)],
)
def test_at_a_level_only_a_new_authentication_counts(hub, provider, age, error):
    restart(hub, security_level="3")
    guest = leave(hub.guest())
    issued = hub.later(30) // SECOND + 100  # the provider's clock is ahead
    provider.claims = {"iat": issued, "auth_time": age and issued - age}
    guest.open(come_back(guest))
    assert is_signed_in(guest) == (error is None)
    assert error is None or error == last_error(hub)["reason"]


def test_without_a_level_a_provider_may_leave_out_the_time_but_not_give_an_old_one(hub, provider):
    guest = sign_in(hub)
    for auth_time, is_accepted in ((None, True), (hub.now // SECOND - 60, False)):
        sign_out(guest)
        provider.claims = {"auth_time": auth_time}
        guest.open(come_back(leave(guest)))
        assert is_signed_in(guest) == is_accepted
