"""Keeps a page that was drawn for one person from being sent as another.

A page knows its owner by a tag. Its forms' tokens start with the tag, its scripts send it in a
header, and its socket has it in the address. `is_owner` judges all three.
"""

from typing import NamedTuple

from hub.auth import accounts, forms
from hub.auth.service import Door
from hub.auth.sessions import Session
from hub.errors import UserError
from hub.web.access import ANYBODY
from hub.web.users import Site, User, device_id

HEADER = "x-page-owner"
PARAMETER = "owner"


class Owner(NamedTuple):
    """What a page's scripts know of the person for whom it was drawn."""

    tag: str = ""
    door: str = ""
    sign_in_path: str = ""


def is_owner(site: Site, person: str, tag: str) -> bool:
    """Return whether a request with this tag may act as the person. Older clients send none."""
    return tag in ("", forms.owner_tag(site.auth.key, person))


def check_owner(site: Site, user: User, tag: str) -> None:
    """Raise UserError, which names who is signed in, if the tag is somebody else's."""
    session = user.session
    if session and not session.is_display and not is_owner(site, session.person, tag):
        raise UserError("doors.other_person", name=accounts.find(site.auth, session.person).name)


def check_form_token(site: Site, user: User, token: str) -> None:
    """Raise UserError unless a form's token is that of this sign-in.

    A page that needs no sign-in also takes the device's token, as it may be older than the sign-in.
    """
    tag, proof = forms.split_token(token)
    check_owner(site, user, tag)
    holders = [user.csrf_subject]
    if _needs_no_sign_in(site, user):
        holders.append(device_id(user.device))
    if not any(forms.verify_token(site.auth.key, holder, proof) for holder in holders):
        raise UserError("doors.form_expired")


def owner_of(site: Site, user: User) -> Owner:
    """Return the owner of the page that is being drawn. A page that anybody may open has none."""
    session = user.session
    if session is None or session.is_display or _needs_no_sign_in(site, user):
        return Owner()
    return Owner(
        forms.owner_tag(site.auth.key, session.person), session.door, sign_in_path(session)
    )


def sign_in_path(session: Session) -> str:
    """Return the page on which this kind of session begins."""
    return "/sign-in/staff" if session.door is Door.DESK and not session.by_pin else "/sign-in"


def _needs_no_sign_in(site: Site, user: User) -> bool:
    rule = site.pages.rule_for(user.path)
    return rule is None or rule.allowed is ANYBODY
