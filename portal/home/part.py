"""The first page."""

from portal.kit.page import Page
from portal.kit.rendering import show

ROUTES = [Page("/", lambda visit: show(visit, "home/page.html"), cache=2)]
