"""A token signs through its agent; the test carries the digests as the page does."""

from base64 import b64encode

import pytest

from nghitruong.__main__ import main
from office.papers.signing.verification import check_pdf
from tests.hub.web.guests import forms_of
from tests.office.papers.signing.bureau import CHAIR, ISSUE, SIGN, shown
from tests.office.papers.signing.softhsm import LIBRARY, PIN, plugged_in

DIGEST = b64encode(bytes(32)).decode()


def begin(visitor, path: str, chain: str):
    """Return the hub's first answer, and a function that sends it a signature."""
    visitor.open(path)
    form, post = forms_of(visitor.page)[path], visitor.browser.post
    step = post(path, data=form | {"way": "token", "chain": chain, "paper": shown(visitor)}).json()
    return step, lambda to, signature: post(to, data=form | {"signature": signature}).json()


@pytest.mark.slow
@pytest.mark.parametrize("office_url", [""])
def test_two_papers_are_issued_with_one_pin(bureau, authority, tmp_path):
    waiting, grant = [bureau.submit(), bureau.submit()], ""
    with plugged_in(tmp_path, authority, "seal", bureau.house.origin) as token:
        bureau.set(signing_token_port=token.port)
        step, send = begin(bureau.clerk, ISSUE, token.ask("certificate").json()["chain"])
        policy = bureau.clerk.answer.headers["content-security-policy"]
        assert f"connect-src 'self' http://127.0.0.1:{token.port};" in policy
        token.type(PIN)
        while "digest" in step:
            wish = {"digest": step["digest"], "titles": ["Biên bản"], "count": 6}
            signed = token.ask("sign", **wish, grant=grant).json()
            step, grant = send(step["to"], signed["signature"]), signed["grant"]
        token.type("")
        assert token.ask("sign", **wish, grant=grant).json() == {"reason": "signing.token_declined"}
    assert step == {"done": "/office/signing"}
    assert [bureau.row(one).number for one in waiting] == [1, 2]
    assert check_pdf(bureau.pdf(waiting[1]), bureau.settings).verdict == "valid"


@pytest.mark.slow
@pytest.mark.parametrize("office_url", [""])
def test_agent_and_hub_refuse_what_is_not_right(bureau, authority, tmp_path):
    paper, wish = bureau.submit(CHAIR), {"titles": [], "count": 1}
    with plugged_in(tmp_path, authority, "chair", bureau.house.origin) as token:
        for headers in ({"origin": "https://other.example.test"}, {"host": "other.example.test"}):
            refused = token.ask("certificate", headers)
            assert refused.status_code == 403
            assert "access-control-allow-origin" not in refused.headers
        assert token.ask("sign", digest="", **wish).status_code == 400
        token.type("000000")
        assert token.ask("sign", digest=DIGEST, **wish).json()["reason"].endswith("pin_wrong")
        assert "Không đọc được" in begin(bureau.chair, SIGN, "AAAA")[0]["refused"]
        for right in (False, True):
            step, send = begin(bureau.chair, SIGN, token.ask("certificate").json()["chain"])
            token.type(PIN)
            signed = token.ask("sign", digest=step["digest"] if right else DIGEST, **wish).json()
            assert (
                "không khớp" in send(step["to"], signed["signature"]).get("refused", "")
            ) != right
            assert bureau.row(paper).state == ("signed" if right else "signing")
        assert "refused" in send(step["to"], signed["signature"])


def test_the_command_names_what_is_wrong(capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")
    for hub, library, said in (
        ("hdnd.example.test", LIBRARY, "beginning with https://"),
        ("https://hdnd.example.test:443/", str(tmp_path / "none.so"), "cannot be loaded"),
    ):
        assert main(["token", "--hub", hub, "--library", library, "--port", "0"]) == 2
        assert said in capsys.readouterr().err
