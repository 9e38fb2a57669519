"""A tus client for the tests, which attaches files to the first guest."""

from tests.hub.web.guests import forms_of

NEW, GUEST = "/office/guests/new", "/office/guests/1"
TUS = {"tus-resumable": "1.0.0"}
PDF = b"%PDF-1.7\n" + bytes(range(256))


def add_guest(visitor):
    visitor.open(NEW)
    visitor.fill_in(NEW, name="Lê Văn Ân", body="Sở Y tế")


def post(visitor, path, **fields):
    token = forms_of(visitor.open(NEW).text)[NEW]["token"]
    return visitor.browser.post(path, data={"token": token, **fields})


def announce(visitor, size, name="Giấy mời.pdf"):
    return post(visitor, f"{GUEST}/files", name=name, size=size, modified="1")


def patch(visitor, address, offset, content):
    headers = {"upload-offset": str(offset), "content-type": "application/offset+octet-stream"}
    return visitor.browser.patch(address, content=content, headers=TUS | headers)


def upload(visitor, content=PDF, name="Giấy mời.pdf"):
    address = announce(visitor, len(content), name).headers["location"]
    assert patch(visitor, address, 0, content).status_code == 204
