"""What the administrator's pages share. Their templates extend `admin/base.html`."""

from collections.abc import Iterator

from starlette.responses import Response

from hub.addresses import LOOPBACK
from hub.errors import UserError
from hub.meeting.kinds import Stage
from hub.web.requests import MAX_FIELDS, PageRequest
from office.council.accounts.reauthentication import reauthenticated
from office.kit.navigation import has_own_machine
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Area, Entry, Handler, Page

PATH = "/office/admin"
CONNECTIONS_PATH = f"{PATH}/connections"
HEALTH_PATH = f"{PATH}/health"
MODELS_PATH = f"{PATH}/models"
SETTINGS_PATH = f"{PATH}/settings"
SECURITY_PATH = f"{SETTINGS_PATH}/security"
LOG_PATH = "/office/audit"
SERVER_JOBS_PATH = "/office/jobs/server"
# The catalogue keys of what the search box finds and the health page links to, by path.
LABELS = {
    HEALTH_PATH: "admin.tab_health",
    f"{PATH}/backups": "admin.tab_backups",
    f"{PATH}/recovery": "admin.tab_recovery",
    SETTINGS_PATH: "admin.tab_settings",
    CONNECTIONS_PATH: "admin.tab_connections",
    MODELS_PATH: "admin.tab_models",
    f"{PATH}/authorities": "admin.tab_authorities",
    f"{PATH}/certificate": "admin.tab_certificate",
    LOG_PATH: "admin.tab_log",
}
TABS = (HEALTH_PATH, f"{PATH}/backups", SETTINGS_PATH, LOG_PATH)
OWN_PC_PAGES = (MODELS_PATH, f"{PATH}/certificate")  # closed on a province's server
# The page below `PATH` to which an error links.
CURES = {
    "signing.untrusted": "authorities",
    "signing.time_untrusted": "authorities",
    "exchange.not_set_up": "settings/exchange",
    "notices.mail_off": "mail",
}


def menu_entries() -> Iterator[Entry]:
    """Yield the menu entry of each page. Health comes first, and is the others' parent."""
    for path, label in LABELS.items():
        first = path == HEALTH_PATH
        yield Entry(
            Area.SETTINGS,
            "admin.title" if first else label,
            path,
            also=PATH if first else "",
            shown=has_own_machine if path in OWN_PC_PAGES else None,
            order=7,
            keywords=f"{label}_keywords",
            tab=label,
            parent="" if first else HEALTH_PATH,
            action=path not in TABS,
        )


def admin_page(
    path: str,
    get: Handler | None = None,
    post: Handler | None = None,
    *,
    fields: int = MAX_FIELDS,
    file: bool = False,
) -> Page:
    """Return a page for administrators who have recently given their second factor."""
    return Page(
        path,
        ADMINISTRATOR,
        get=reauthenticated(get) if get else None,
        post=reauthenticated(post or first_tab),
        fields=fields,
        file=file,
    )


def first_tab(request: PageRequest) -> Response:
    """Redirect to the first of the administrator's tabs that this site has."""
    return request.redirect(next(path for path in TABS if path in request.site.pages.rules))


def refuse_on_province_server(request: PageRequest, reason: str) -> None:
    """Raise a `UserError` on a province's server, whose machine other councils share."""
    if request.site.auth.settings.on_province_server:
        raise UserError(reason)


def is_sitting(request: PageRequest) -> bool:
    meetings = request.site.sessions.meetings().values()
    stages = {sitting.stage for meeting in meetings for sitting in meeting.sittings.values()}
    return bool(stages & {Stage.OPEN, Stage.SUSPENDED})


def is_open_demonstration(request: PageRequest) -> bool:
    """Return whether this is a demonstration that visitors on other machines can administer."""
    settings = request.site.auth.settings
    is_local = settings.allowed_origins.names <= set(LOOPBACK)
    return request.site.at_hand().demonstration and not is_local
