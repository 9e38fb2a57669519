"""The steps of the first-run guide, which leads an administrator through setting up a council.

No progress is stored for a step: it is done when the data that it asks for exists.
"""

from msgspec import Struct

from hub.auth import accounts, desks, shared_recovery
from hub.record import disks
from hub.web.desks import is_desk
from hub.web.requests import PageRequest
from office.administration.admin.backups.status import BACKUPS_PATH, RECOVERY_PATH
from office.council.roster import queries as roster
from office.council.roster.bodies import DEFAULT_KINDS, proposed_heads
from office.kit.council.profile import PROFILE_PAGE, current_profile
from office.sessions.session.start.rules import has_card_and_pin


class SetupStep(Struct, frozen=True):
    key: str
    done: bool
    path: str  # empty while the step waits for a session
    detail: str = ""  # what was entered


def load_steps(request: PageRequest) -> list[SetupStep]:
    """Return the steps in order. The chair comes last, and may take over this browser."""
    *preparing, chair = _session_steps(request)
    return [*_council_steps(request), *preparing, _backup_step(request), chair]


def next_step(steps: list[SetupStep], skipped: frozenset[str]) -> SetupStep | None:
    return next(
        (step for step in steps if step.path and not step.done and step.key not in skipped), None
    )


def _backup_step(request: PageRequest) -> SetupStep:
    """Return the step for the recovery sheet and then the disk. A province has its own disk."""
    auth = request.site.auth
    is_confirmed = shared_recovery.read_state(auth.settings, auth.engine).is_confirmed
    if auth.settings.on_province_server:
        return SetupStep("recovery", is_confirmed, RECOVERY_PATH)
    disk = disks.chosen_disk(auth.settings)
    is_done = is_confirmed and disk is not None
    return SetupStep("backup", is_done, BACKUPS_PATH, disk.name if disk else "")


def _council_steps(request: PageRequest) -> list[SetupStep]:
    account = accounts.find(request.site.auth, request.session.person)
    profile = current_profile()
    has_delegates = roster.has_delegates(request.db)
    term = roster.nearest_term(request.db, request.today)
    kinds = {"committee", *DEFAULT_KINDS}
    bodies = roster.bodies_on(request.db, request.today, *kinds)
    unconfirmed = proposed_heads(request.db, request.today)
    has_bodies = {body.kind for body in bodies} == kinds and not unconfirmed
    return [
        SetupStep(
            "account", True, f"/office/people/{account.person}", f"{account.name} ({account.login})"
        ),
        SetupStep("council", profile.level is not None, PROFILE_PAGE, profile.name),
        SetupStep(
            "members",
            has_delegates,
            "/office/roster" if has_delegates else "/office/roster/import",
            term.label if term else "",
        ),
        SetupStep("bodies", has_bodies, "/office/units", ", ".join(body.name for body in bodies)),
    ]


def _session_steps(request: PageRequest) -> list[SetupStep]:
    """Return the steps for the first session, its cards, the chair's desk machine and the sitting.

    On a desk machine, until a session has been held, the last step is the chair's sign-in.
    """
    auth = request.site.auth
    schedule = request.site.sessions.schedule()
    desk = SetupStep("desk", bool(desks.list_desks(auth)), "/office/devices")
    if schedule.council is None:
        session = SetupStep("session", False, "/office/next-session")
        return [session, SetupStep("cards", False, ""), desk, SetupStep("sitting", False, "")]
    path = f"/office/sessions/{schedule.council}"
    meeting = request.site.council_session()
    known = {account.person: account for account in accounts.list_accounts(auth)}
    cards = [
        has_card_and_pin(known, person.id) for person in meeting.people.values() if person.mandate
    ]
    held = schedule.last_held() is not None
    if is_desk(request) and not held:
        chair = SetupStep("chair", False, "/sign-in")
    else:
        chair = SetupStep("sitting", held, path)
    return [
        SetupStep("session", True, path, meeting.session.name),
        SetupStep("cards", held or (bool(cards) and all(cards)), f"{path}/people"),
        desk,
        chair,
    ]
