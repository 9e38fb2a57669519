"""Registers the pages and the connection for single sign-on."""

from sqlalchemy import Engine

from hub.settings import Settings
from hub.web.access import ACCOUNT_HOLDERS, ANYBODY, OWN_DOOR
from office.council.sso import urls, views
from office.kit.connections import SERVICE_CONNECTIONS, ServiceConnection
from office.kit.slice import Page, Slice


def check_provider(office: Engine, settings: Settings) -> None:
    from office.council.sso.provider import Provider  # slow to import

    Provider(settings, urls.redirect_uri(settings)).check()


SLICE = Slice(
    pages=[
        Page(urls.START, ANYBODY, post=views.start, doors=OWN_DOOR),
        Page(urls.CALLBACK, ANYBODY, get=views.callback, doors=()),
        Page(urls.FINISH, ANYBODY, get=views.finish, doors=OWN_DOOR),
        Page(urls.CODE, ANYBODY, get=views.code_form, post=views.submit_code, doors=()),
        Page("/account/sso/link", ACCOUNT_HOLDERS, post=views.link, doors=OWN_DOOR),
        Page("/account/sso/unlink", ACCOUNT_HOLDERS, post=views.unlink, doors=OWN_DOOR),
    ],
    hooks=[
        SERVICE_CONNECTIONS.implement(
            [
                ServiceConnection(
                    name=views.CONNECTION,
                    title="doors.sso",
                    about="sso.about",
                    is_set_up=lambda settings: settings.has_sso,
                    test=check_provider,
                    template="sso/connection.html",
                    load=lambda _, settings: urls.redirect_uris(settings),
                )
            ]
        )
    ],
    manual="roster",
)
