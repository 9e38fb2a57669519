"""Prepare a council's folder and report on it. This runs in a process of that council's own."""

from contextlib import ExitStack

from sqlalchemy import Engine, select

from db.engine import live_engine
from db.migrate import upgrade
from hub.auth import accounts, first_run, links
from hub.auth.audit import ActingUser, shell_user
from hub.auth.keys import load_key
from hub.auth.service import AuthService
from hub.catalogue import text
from hub.clock import machine_time
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.settings import Settings
from nghitruong.province.records import Prepared, Report
from office.administration.admin.health.tables import health_problem
from office.administration.profile.forms import ProfileForm
from office.administration.profile.operations import save_profile, switch_modules
from office.kit.changes import change
from office.kit.council.store import load_profile
from office.kit.database.engine import open_office
from office.kit.files.quota import used_mb
from office.kit.jobs.wake import next_wake


def prepare_council(settings: Settings, name: str = "", *, link: bool = False) -> Prepared:
    """Create or migrate the databases. A council that has a name or an administrator keeps it."""
    settings.data_dir.mkdir(mode=0o700, parents=True, exist_ok=True)
    with ExitStack() as stack:
        auth, office = open_databases(settings, stack)
        if name and load_profile(office).level is None:
            _save_name(office, settings, name)
        token = None
        if link and not _is_set_up(auth):
            administrator = text(settings.language, "cli.administrator")
            token = links.first_administrator(auth, administrator, machine_time())
        url = f"{settings.public_origins[0]}/set-up/{token}" if token else ""
        profile = load_profile(office)
        return Prepared(_report(auth, office), url, profile.name if profile.level else "")


def reset_link(settings: Settings, login: str) -> str:
    """Return a link that replaces an administrator's password and phone. It is audited."""
    live = live_engine(settings.data_dir)  # not migrated: the council may be on another release
    try:
        auth = AuthService(live, load_key(settings.keys_dir), settings)
        if person := links.administrators(auth).get(login.strip().casefold()):
            issuer = shell_user()  # not the hub, which ends its own set-up links when it starts
            token = links.issue(auth, person, links.Purpose.SET_UP, issuer, machine_time())
            return f"{settings.public_origins[0]}/set-up/{token}"
    finally:
        live.dispose()
    raise UserError("province.no_administrator", login=login)


def report(settings: Settings) -> Report:
    with ExitStack() as stack:
        return _report(*open_databases(settings, stack))


def open_databases(settings: Settings, stack: ExitStack) -> tuple[AuthService, Engine]:
    live = live_engine(settings.data_dir)
    stack.callback(live.dispose)
    upgrade(live)
    office = open_office(settings.data_dir, settings.database_url)
    stack.callback(office.dispose)
    return AuthService(live, load_key(settings.keys_dir), settings), office


def _save_name(office: Engine, settings: Settings, name: str) -> None:
    form = ProfileForm(settings.language, {"name": name})
    if not form.validate():
        raise UserError("province.entry_level", name=name)
    with change(office, ActingUser(HUB_ACTOR, ""), machine_time()) as tx:
        save_profile(tx, form)
        if settings.exchanges:
            switch_modules(tx, on=["exchange"])


def _report(auth: AuthService, office: Engine) -> Report:
    with office.connect() as connection:
        problems = sorted(set(connection.scalars(select(health_problem.c.name))))
    return Report(
        wake_at=next_wake(office, auth.settings, machine_time()),
        used_mb=used_mb(auth.settings),
        set_up=_is_set_up(auth),
        problems=tuple(problems),
    )


def _is_set_up(auth: AuthService) -> bool:
    """Once it has people, the technician's page must offer no way in."""
    people = {account.person for account in accounts.list_accounts(auth)}
    return not first_run.is_new(auth) or bool(people - {links.FIRST_ADMINISTRATOR})
