"""What `test_leaving.py` shares with other tests."""

from datetime import date, timedelta

from hub.auth import accounts
from hub.auth.service import DAY, Door
from office.casework.letters.permissions import has_permit
from office.casework.letters.tables import permits
from office.casework.tasks import operations
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.operations import NewTask
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.rights.tables import post
from office.oversight.centre.api_keys import keys
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import outgoing, signers
from tests.hub.auth.hall import ADMIN, CLERK, THE_HUB
from tests.office.casework.tasks.workshop import SAID, Workshop
from tests.office.forms import filled

LAN, HEAD, MEMBER = "lan", "chanh", "uyvien"
PAGE = f"/office/people/{LAN}"
CLOSE = f"{PAGE}/close"


class Office(Workshop):
    """Lan works in the Office, under a head."""

    def __init__(self, house) -> None:
        super().__init__(house)
        for person in (LAN, HEAD, MEMBER):
            new = accounts.NewAccount(person=person, name=person.title())
            accounts.add(house.doors, new, THE_HUB, house.now)
        self.unit = self.found("Văn phòng", LAN, "office")
        self.post = house.rows(post, "id")[-1][0]
        with self.change() as tx:
            tx.update(post, self.post, title="Chuyên viên")
        self.heads_post = self.appoint(HEAD, self.unit.unit, "head")
        self.admin = house.signed_in(ADMIN, Door.DESK)

    def appoint(self, person: str, unit: int, rank: str = "member", first=date(2020, 1, 1)) -> int:
        with self.change() as tx:
            return tx.insert(post, unit=unit, person=person, rank=rank, title="CV", first_day=first)

    def run_out(self, held: int) -> None:
        """Let a post end by its date, with nobody pressing anything."""
        with self.change() as tx:
            tx.update(post, held, last_day=self.today)
        self.house.now += DAY
        self.today += timedelta(days=1)

    def given_by(self, person: str) -> int:
        with self.change(person) as tx:
            new = NewTask(title="Sửa cầu", lead=self.health, due=self.today + timedelta(days=30))
            return operations.give(tx, SAID, new)

    def hold_everything(self) -> None:
        self.given, self.owed = self.given_by(LAN), self.give(lead=self.unit, person=LAN)
        with self.change(LAN) as tx:
            tx.insert(permits, id=LAN, granted_by=ADMIN, at=tx.now)
            for secret in ("nt_1111", "nt_2222"):
                keys.add(tx, secret, f"Khóa {secret}", "data")
            link = LINKS.grant(tx, self.given, self.health.body, "")
            self.link = f"/task/{LINKS.keys.new(tx.connection, link, tx.now)}"
            row = empty_text_values(incoming) | {"year": 2026, "number": 1, "serial": "1"}
            row |= {"imported": False, "arrived": self.today, "passed_on": self.today}
            row |= {"title": "Công văn", "state": "assigned", "assignee": LAN, "dated": None}
            tx.insert(incoming, **row | derived_values(incoming, row))
            blank = dict.fromkeys(("subject", "place", "link", "head"), "")
            paper = tx.insert(
                outgoing,
                **blank,
                series="letter",
                title="Thư mời",
                recipients=[],
                state="signing",
                owner=CLERK,
                submitted_at=tx.now,
            )
            tx.insert(signers, outgoing=paper, field="a", capacity="", name="Lan", person=LAN)

    def works(self, secret: str) -> bool:
        with self.house.office.connect() as connection:
            return keys.find_valid(connection, secret, keys.Purpose.DATA) is not None

    def is_permitted(self) -> bool:
        with self.house.office.connect() as connection:
            return has_permit(connection, LAN)

    def link_opens(self) -> bool:
        return self.house.guest().open(self.link).status_code == 200

    def today_of(self, person: str) -> str:
        return self.house.signed_in(person, Door.DESK).open("/office").text


def choices(page: str, action: str) -> dict[str, str]:
    fields = filled(page, action)
    return {name.removeprefix("held:"): fields[name] for name in fields if name.startswith("held:")}
