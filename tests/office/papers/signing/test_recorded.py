"""Two certificates in one name are told apart, and the clerk says whose each is."""

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts
from office.papers.signing.tables import certificates
from tests.office.papers.signing.authority import Authority
from tests.office.papers.signing.bureau import CHAIR, SECRETARY, SIGN, with_file

PAGE = "/office/signing/certificates"
only_once = pytest.mark.parametrize("office_url", [""])


def recorded(bureau) -> list[tuple[str, bool]]:
    found = select(certificates.c["person", "confirmed"]).order_by(certificates.c.id)
    with bureau.office.connect() as connection:
        return [tuple(row) for row in connection.execute(found)]


def decide(visitor, certificate: int, act: str):
    visitor.open(PAGE)
    return visitor.send(PAGE, certificate=str(certificate), act=act)


@pytest.mark.slow
def test_another_certificate_in_ones_name_signs_once_the_clerk_has_confirmed_it(bureau, authority):
    chair, clerk = bureau.chair, bureau.clerk
    bureau.submit(CHAIR)
    with_file(chair, SIGN, authority.file("chair"))
    paper, other = bureau.submit(CHAIR), authority.file("revoked")  # no server is asked here
    with_file(chair, SIGN, other)
    assert "khác chứng thư số ông/bà vẫn dùng" in chair.refusal()
    assert decide(chair, 2, "confirm").status_code >= 400
    assert recorded(bureau) == [(CHAIR.person, True), (CHAIR.person, False)]
    assert bureau.row(paper).state == "signing"
    bureau.secretary.open(PAGE)
    assert "Chưa ghi chứng thư số nào" in bureau.secretary.text()
    clerk.open("/office")
    assert f'href="{PAGE}"' in clerk.page
    decide(clerk, 2, "confirm")
    decide(clerk, 1, "remove")
    with_file(chair, SIGN, other)
    assert (bureau.row(paper).state, recorded(bureau)) == ("signed", [(CHAIR.person, True)])


@pytest.mark.slow
@only_once
def test_a_namesake_does_not_sign_with_the_other_ones_certificate(bureau, authority):
    bureau.submit(CHAIR)
    with_file(bureau.chair, SIGN, authority.file("chair"))
    bureau.submit(replace(SECRETARY, name=CHAIR.name))
    with_file(bureau.secretary, SIGN, authority.file("chair"))
    assert f"cho người khác (tài khoản {CHAIR.person})" in bureau.secretary.refusal()
    bureau.clerk.open(PAGE)
    assert f"đã được ghi cho tài khoản {CHAIR.person}" in bureau.clerk.text()


@only_once
@pytest.mark.slow
def test_the_first_certificate_of_a_name_that_another_has_waits(bureau, tmp_path_factory):
    name = accounts.find(bureau.house.doors, SECRETARY.person).name
    with Authority(tmp_path_factory.mktemp("namesakes"), chair=name).serving() as issuer:
        bureau.set(signing_roots_at=str(issuer.roots))
        bureau.submit(replace(CHAIR, name=name))
        with_file(bureau.chair, SIGN, issuer.file("chair"))
    assert "Có người khác cũng tên" in bureau.chair.refusal()
    assert recorded(bureau) == [(CHAIR.person, False)]
    for act in ("confirm", "remove"):
        assert decide(bureau.chair, 1, act).status_code >= 400
        assert recorded(bureau) == [(CHAIR.person, False)]
