"""Registers the pages of a case, the look-up and the reports near by."""

from portal.following import acting, joining, looking_up, nearby, pages
from portal.kit.page import Page

ROUTES = [
    Page("/feedback/look-up", looking_up.page, looking_up.find),
    Page("/feedback/nearby", nearby.page, cache=30),
    Page("/feedback/nearby.json", nearby.to_join, cache=10),
    Page("/feedback/preview/{id}", pages.preview),
    Page("/feedback/{code}", pages.case, acting.act, cache=10, photos=True),
    Page("/feedback/{code}/join", joining.page, joining.join),
    Page("/feedback/{code}/photo/{id}", pages.photo, cache=10),
    Page("/feedback/{code}/photo/{id}/{pass}", pages.photo),
]
