"""The drafts that take comments now, for the home page."""

from typing import TYPE_CHECKING

from office.consultations.public import open_on

if TYPE_CHECKING:
    from office.consultations.queries import Consultation
    from portal.kit.requests import PortalRequest


def teaser(request: PortalRequest) -> list[Consultation]:
    with request.office.connect() as connection:
        return open_on(connection, request.today)[:3]
