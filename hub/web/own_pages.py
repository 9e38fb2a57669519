"""Finds the page that somebody gets in place of a staff page that their sign-in cannot open."""

from hub.auth import rights
from hub.web.access import STAFF_DOOR
from hub.web.rendering import may_see
from hub.web.users import Site, User


def find_own_page(site: Site, user: User) -> str | None:
    """Return the user's own page about what the requested address shows, if they have one."""
    if user.session is None:
        return None
    is_staff = rights.grants_posts(user.session)
    if is_staff and not user.posts():
        return None
    for find in site.pages.own_pages:
        target = find(site.office, user.session.person, user.path, site.now())
        rule = site.pages.rule_for(target.partition("?")[0]) if target else None
        # The pages for card and PIN must not hide a refusal from a staff sign-in.
        if (
            target
            and rule
            and (rule.doors == STAFF_DOOR) == is_staff
            and may_see(site, user, target)
        ):
            return target
    return None
