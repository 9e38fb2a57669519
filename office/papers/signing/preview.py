"""Finds and draws the part of a paper on which it is signed. The functions run in a child."""

from msgspec import Struct

from office.text.official.document import SEAL_FIELD

ABOVE, BELOW = 170, 70  # points of the page that are shown around the signatures
MARGINS = (62, 24)  # left and right: most of the paper's own are cut off


class Place(Struct, frozen=True):
    """A signature field, in points from the lower left corner of its page."""

    page: int
    left: float
    top: float
    width: float
    height: float
    signed: bool


class Layout(Struct, frozen=True):
    sizes: list[tuple[float, float]]  # of each page
    places: dict[str, Place]
    tested: bool  # a test certificate has signed

    @property
    def page(self) -> int:
        """The page with the signatures; annexes may follow it."""
        seal = self.places.get(SEAL_FIELD)
        return seal.page if seal else len(self.sizes) - 1

    @property
    def window(self) -> tuple[float, float, float, float]:
        """Left, top, width and height of what is shown, from the page's upper left corner."""
        (width, height), seal = self.sizes[self.page], self.places.get(SEAL_FIELD)
        top = max(height - seal.top - ABOVE, 0) if seal else 0
        bottom = min(height - seal.top + seal.height + BELOW, height) if seal else height
        return MARGINS[0], top, width - sum(MARGINS), bottom - top


def layout_of(pdf: bytes) -> Layout:
    from office.papers.signing.pdf import views

    return views.layout_of(pdf)


def signed_page(pdf: bytes) -> bytes:
    from office.papers.signing.pdf import views

    return views.page_of(pdf, views.layout_of(pdf).page)


def any_page(pdf: bytes, number: int) -> bytes:
    """Return a page as a PNG. The first has the number 0."""
    from office.papers.signing.pdf import views

    return views.page_of(pdf, number)


def ink_of(picture: bytes) -> bytes:
    """Return a picture of handwriting or a seal in black and white, without its margins."""
    from office.papers.signing.pdf import views

    return views.ink_of(picture)
