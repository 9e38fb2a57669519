"""What `test_views.py` shares with other tests."""

KEY = "k" * 32
AROUND = "lat=16.41&lon=107.3"


def url_of(street, case: int) -> str:
    return f"/feedback/{street.case(case).code}"


def own(public, case: int, key: str = KEY):
    """Open the reporter's page, as the script does."""
    guest, url = public.guest(), url_of(public.street, case)
    guest.open(url)
    guest.send(url, key=key)
    return guest, url


def every_public_byte(public, case: int) -> bytes:
    guest, url = public.guest(), url_of(public.street, case)
    pages = [url, f"{url}/join", f"/feedback/preview/{case}", f"/feedback/look-up?code={url}"]
    pages += [f"/feedback/nearby?{AROUND}", f"/feedback/nearby.json?{AROUND}"]
    pages += [f"{url}/photo/{id}{it}" for id in (1, 2, 3) for it in ("", "/99999999-abc")]
    answers = [guest.open(it) for it in pages]
    answers += [guest.browser.post(url, data={"key": "1x" + "a" * 20, "act": "doubt"})]
    assert all(it.status_code < 500 for it in answers)
    return b"".join(str(it.headers).encode() + it.content for it in answers)


def send_twice(guest, url: str, status: int = 200, files=None, **fields: str) -> None:
    for _ in range(2):
        answer = guest.browser.post(url, data={"key": KEY} | fields, files=files)
        assert answer.status_code == status
    guest.page = answer.text
