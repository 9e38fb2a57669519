"""What `test_sign_in.py` shares with other tests."""

import re
from html import unescape

import pytest

from hub.auth import identities
from hub.auth.identities import Identity
from hub.auth.service import SECOND, Door
from hub.catalogue import text
from nghitruong.demo.sso import CLIENT_ID, SimulatedProvider
from office.council.sso.urls import START
from tests.hub.auth.hall import CLERK, SON, THE_HUB
from tests.hub.web.guests import where
from tests.office.council.sso.hubs import connect

LINK = "/account/sso/link"


class FaultyProvider(SimulatedProvider):
    def __init__(self, hub):
        super().__init__((hub.origin,))
        self.hub = hub
        self.claims = {}
        self.answers = {}
        self.alter_token = str

    def answer(self, route, fields, authorization):
        answer = self.answers.get(route) or super().answer(route, fields, authorization)
        return answer() if callable(answer) else answer

    def sign(self, claims):
        now = self.hub.now // SECOND
        claims |= {"auth_time": now, "iat": now, "exp": now + 300} | self.claims
        given = {name: value for name, value in claims.items() if value is not None}
        return self.alter_token(super().sign(given))


@pytest.fixture
def provider(backoffice):
    server = FaultyProvider(backoffice)
    with server.running(0.01):
        yield server


@pytest.fixture
def hub(backoffice, provider):
    """The clerk is linked, and needs no code."""
    backoffice.set(totp_required=False)
    connect(backoffice, f"{provider.url}/", f" {CLIENT_ID}", f"{provider.secret} ")
    link(backoffice, provider, CLERK, "clerk")
    return backoffice


def link(hub, provider, person, subject="other"):
    identities.link(hub.doors, person, Identity(provider.url, subject), THE_HUB, hub.now)


def target(guest):
    return unescape(re.search(r'content="0; url=([^"]+)', guest.page)[1])


def leave(guest):
    guest.open("/sign-in/staff")
    guest.send(START)
    return guest


def come_back(guest, user="clerk"):
    """Choose a user at the provider, and return the address that finishes the attempt."""
    guest.follow(guest.open(f"{target(guest)}&user={user}"))
    return target(guest)


def sign_in(hub, user="clerk"):
    guest = leave(hub.guest())
    guest.open(come_back(guest, user))
    return guest


def is_signed_in(guest):
    return guest.open("/account").status_code == 200


def assert_refused(guest, reason):
    assert text("vi", reason) in guest.text()
    assert not guest.cookie("nt-desk")


def test_link_sign_in_with_the_code_and_unlink(hub):
    hub.staff(SON)
    owner = hub.signed_in(SON, Door.DESK)
    hub.later(16 * 60)
    owner.open("/account")
    owner.send(LINK)
    owner.send(LINK, answer=hub.code())
    assert "prompt=login" in target(owner)
    owner.follow(owner.open(come_back(owner, "other")))
    assert "other@mo-phong.example" in owner.page

    guest = sign_in(hub, "other")
    form = guest.follow(guest.answer)
    guest.send(form, code=hub.code())  # used above
    assert_refused(guest, "doors.code_refused")
    hub.later(30)
    assert where(guest.send(form, code=hub.code())) == "/tablet"
    assert is_signed_in(guest)
    assert guest.open(form).status_code == 400

    owner.send("/account/sso/unlink")
    assert not is_signed_in(guest)
    assert is_signed_in(owner)
    assert_refused(sign_in(hub, "other"), "doors.sso_unknown")
