"""Register the search page."""

from hub.auth.posts import POST_HOLDERS
from office.kit.roles import OFFICE_AND_DESK
from office.kit.search import views
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[Page("/office/search", OFFICE_AND_DESK | POST_HOLDERS, get=views.search_page)],
)
