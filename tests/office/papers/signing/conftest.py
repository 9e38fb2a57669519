"""One authority for all tests, and a paper that it has seen signed."""

from io import BytesIO

import pytest
from PIL import Image, ImageDraw

from hub.settings import Settings
from office.papers.signing.preview import ink_of
from tests.office.papers.signing.authority import Authority
from tests.office.papers.signing.bureau import Bureau
from tests.office.papers.signing.papers import CHAIR, SECRETARY, by_council, by_person, unsigned


@pytest.fixture(scope="session")
def running_authority(tmp_path_factory, bundled):
    with Authority(tmp_path_factory.mktemp("authority")).serving() as made:
        yield made


@pytest.fixture
def authority(running_authority):
    running_authority.asked.clear()
    running_authority.grants.clear()
    yield running_authority
    running_authority.down, running_authority.pinned = "", False
    running_authority.before = lambda _: None


@pytest.fixture(scope="session")
def trusting(running_authority):
    return Settings(signing_roots_at=str(running_authority.roots))


@pytest.fixture(scope="session")
def drawing():
    """A ring on a transparent ground, as seals come."""
    picture, made = Image.new("RGBA", (400, 400)), BytesIO()
    ImageDraw.Draw(picture).ellipse((20, 20, 380, 380), outline="red", width=14)
    picture.save(made, "PNG")
    return made.getvalue()


@pytest.fixture(scope="session")
def issued(running_authority, drawing):
    """Two persons and the council have signed, with time stamps and the authority's answers."""
    ca, ink = running_authority, ink_of(drawing)
    online = {"signing_time_url": ca.time_url, "signing_long_term": True}
    settings = Settings(signing_roots_at=str(ca.roots), **online)
    pdf = by_person(unsigned(SECRETARY, CHAIR), SECRETARY, ca.key("secretary"), settings, ink)
    pdf = by_person(pdf, CHAIR, ca.key("chair"), settings)
    return by_council(pdf, ca.key("seal"), settings, ink)


@pytest.fixture(scope="session")
def once_signed(running_authority, trusting):
    return by_person(unsigned(CHAIR), CHAIR, running_authority.key("chair"), trusting)


@pytest.fixture
def bureau(backoffice, authority):
    return Bureau(backoffice, authority)
