"""Registers the pages of a citizen's report (a case), its look-up and the reports near by."""

from portal.following import action_views, join_views, lookup_views, nearby, views
from portal.kit.page import Page

ROUTES = [
    Page("/feedback/look-up", lookup_views.page, lookup_views.find),
    Page("/feedback/nearby", nearby.page, cache=30),
    Page("/feedback/nearby.json", nearby.to_join, cache=10),
    Page("/feedback/preview/{id}", views.preview),
    Page("/feedback/{code}", views.case, action_views.act, cache=10, photos=True),
    Page("/feedback/{code}/join", join_views.page, join_views.join),
    Page("/feedback/{code}/photo/{id}", views.photo, cache=10),
    Page("/feedback/{code}/photo/{id}/{pass}", views.photo),
]
