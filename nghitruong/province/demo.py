"""The councils of the demonstration's province, prepared in this process."""

from contextlib import ExitStack

from msgspec.structs import replace

from hub.auth import accounts, links
from hub.clock import machine_time
from hub.meeting.people import Role
from nghitruong.demo.communes import add_commune_data
from nghitruong.demo.links import OUR_OWN
from nghitruong.demo.office.registers import CLERK
from nghitruong.province.council import Council
from nghitruong.province.council_tasks import open_databases, prepare_council
from nghitruong.province.records import State
from office.kit.council.profile import CouncilLevel

# With whether each shares its totals.
COMMUNES = (
    (CouncilLevel.COMMUNE, "Lộc Khê", True),
    (CouncilLevel.WARD, "Phú Trầm", True),
    (CouncilLevel.COMMUNE, "Vinh Trạch", False),
)


def prepare_commune(council: Council, *, share: bool) -> None:
    settings = council.load_settings()
    prepare_council(settings, council.record.title)
    clerk = accounts.NewAccount(
        person=CLERK.actor,
        name=f"Văn phòng HĐND {council.record.territory}",
        standing=(Role.ADMINISTRATOR, Role.CLERK),
    )
    with ExitStack() as stack:
        auth, office = open_databases(settings, stack)
        accounts.enrol(auth, [clerk], OUR_OWN, machine_time())
        add_commune_data(office, settings, machine_time(), share=share)


def activate(council: Council) -> None:
    """Serve a council that has its data. Its jobs run at once, and send what it has queued."""
    report = prepare_council(council.load_settings(), council.record.title).report
    council.update(state=State.ACTIVE, report=replace(report, wake_at=0))


def clerk_link(council: Council) -> str:
    settings = council.load_settings()
    with ExitStack() as stack:
        auth, _ = open_databases(settings, stack)
        purpose = links.Purpose.DESK
        token = links.issue(auth, CLERK.actor, purpose, OUR_OWN, machine_time(), reusable=True)
    return f"{settings.public_origins[0]}/in/{token}"
