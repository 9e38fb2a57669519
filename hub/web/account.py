"""The account page: sign-in sessions, signing out, language and theme."""

from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from hub.auth import accounts, identities, rights, sessions
from hub.auth.service import Door
from hub.catalogue import LANGUAGES
from hub.errors import UserError
from hub.web import users
from hub.web.desks import home_path
from hub.web.page_owner import sign_in_path
from hub.web.requests import PageRequest, get_endpoint, post_endpoint


def account(request: PageRequest) -> Response:
    """Show the user's account and the devices they are signed in on."""
    auth = request.site.auth
    current = request.session
    user_sessions = sessions.of_person(auth, current.person, request.now)
    voting_ids = sessions.latest(auth, {session.id for session in user_sessions}, request.now)
    changed = request.query.get("changed")
    return request.render(
        "account.html",
        account=accounts.find(auth, current.person),
        sessions=user_sessions,
        counting=voting_ids,
        home=home_path(request),
        identity=identities.find(auth, current.person),
        changed=changed if changed in ("password", "phone") else "",
        may_link=rights.grants_posts(current),
    )


def revoke_session(request: PageRequest) -> Response:
    """Revoke one of the user's sessions. Anybody else's is treated as unknown."""
    auth = request.site.auth
    session_id = request.form.get("session", "")
    user_sessions = {
        session.id for session in sessions.of_person(auth, request.session.person, request.now)
    }
    if session_id not in user_sessions:
        raise UserError("doors.session_gone")
    sessions.revoke(auth, session_id, request.acting_user, request.now)
    return request.redirect(f"/account?door={request.session.door}")


def revoke_other_sessions(request: PageRequest) -> Response:
    """Revoke all of the user's sessions except this one."""
    current = request.session
    sessions.revoke_person(
        request.site.auth, current.person, request.acting_user, request.now, keep=current.id
    )
    return request.redirect(f"/account?door={current.door}")


def sign_out(request: PageRequest) -> Response:
    """End the user's sessions in this browser, at the desk's door and at the seat's."""
    auth, current = request.site.auth, request.session
    for session in sessions.of_person(auth, current.person, request.now):
        if session.device == current.device:
            sessions.revoke(auth, session.id, request.acting_user, request.now)
            users.clear_session_cookie(request.site, request.user, session.door)
    return request.redirect(sign_in_path(current))


def signed_in(request: PageRequest) -> Response:
    """Give an open page its owner's current token, or nothing if the owner is signed out.

    The guard has refused already if somebody else is signed in. A PIN does not open a staff page.
    """
    session = request.user.session
    if session is None or (request.query.get("door"), session.door) == (Door.DESK, Door.SEAT):
        return Response(status_code=204)
    return PlainTextResponse(users.csrf_token(request.site, request.user))


def set_preferences(request: PageRequest) -> Response:
    """Store language and theme in cookies and, if signed in, in the account."""
    language = request.form.get("language")
    theme = request.form.get("theme")
    language = language if language in LANGUAGES else None
    theme = theme if theme in users.THEMES else None
    users.set_preference_cookies(request.user, language, theme)
    if request.user.session is not None:
        accounts.save_preferences(request.site.auth, request.user.session.person, language, theme)
    back = request.form.get("back", "")
    return request.redirect(back if back.startswith("/") and not back.startswith("//") else "/")


ROUTES = [
    Route("/account", get_endpoint(account), methods=["GET"]),
    Route("/account/session", post_endpoint(revoke_session), methods=["POST"]),
    Route("/account/others", post_endpoint(revoke_other_sessions), methods=["POST"]),
    Route("/sign-out", post_endpoint(sign_out), methods=["POST"]),
    Route("/signed-in", get_endpoint(signed_in), methods=["GET"]),
    Route("/preferences", post_endpoint(set_preferences), methods=["POST"]),
]
