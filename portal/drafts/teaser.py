"""The drafts that take comments now, for the home page."""

from office.public.consultations.public import open_on
from office.public.consultations.queries import Consultation
from portal.kit.requests import PortalRequest


def teaser(request: PortalRequest) -> list[Consultation]:
    return open_on(request.db, request.today)[:3]
