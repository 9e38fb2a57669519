"""Registers the list of what this phone has sent, and the page on personal data."""

from portal.kit.page import Page
from portal.receipts import answer_views, cookies, privacy_views, sent_views

ROUTES = [
    Page(cookies.PATH, sent_views.page, sent_views.change_list, cookies=cookies.PREFIX),
    Page("/sent/answer", post=answer_views.act),
    Page("/privacy", privacy_views.page, privacy_views.manage_requests, cache=60),
]
