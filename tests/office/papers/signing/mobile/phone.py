"""The simulated services with faults, and a signer who uses them through the pages."""

from threading import Event

from db.engine import write
from nghitruong.demo import phone_service
from nghitruong.demo.phone_service import PARTNER, PROFILE, SECRET, SIGNED, Key, PhoneService
from office.kit.jobs.tables import jobs
from office.papers.signing.mobile.tables import batches
from tests.office.papers.signing.bureau import SIGN, shown

CITIZEN = "040075001234"
TAX_CODE = "2900123456"
SEND = ("/sign", "/signHash")
POLL = ("/status",)


class FaultyService(PhoneService):
    """`before` answers in the service's place, and `after` once the service has acted."""

    def __init__(self, authority) -> None:
        def key(name):
            return Key(
                (authority.certificate(name), authority.certificate("root")), authority.keys[name]
            )

        keys = {CITIZEN: [key("expired"), key("chair")], TAX_CODE: [key("seal")]}
        super().__init__(lambda user: keys.get(user, []))
        self.before = {}
        self.after = {}
        self.polled = Event()

    def answer(self, path, content, authorization):
        if path.endswith(POLL):
            self.polled.set()
        for ends, reply in self.before.items():
            if path.endswith(ends):
                return reply
        real = super().answer(path, content, authorization)
        return next((fault() for ends, fault in self.after.items() if path.endswith(ends)), real)

    @property
    def last(self):
        return list(self.prompts.values())[-1]

    @property
    def sizes(self) -> list[int]:
        return [len(prompt.signatures) for prompt in self.prompts.values()]


def settings_for(origin: str) -> dict[str, str]:
    return {
        "signing_smartca_url": f"{origin}{phone_service.SMARTCA}/",
        "signing_smartca_id": f" {PARTNER}",
        "signing_smartca_secret": f"{SECRET} ",
        "signing_mysign_url": f"{origin}{phone_service.MYSIGN}/",
        "signing_mysign_id": PARTNER,
        "signing_mysign_secret": f" {SECRET}",
        "signing_mysign_profile": PROFILE,
    }


class Phone:
    def __init__(self, bureau, service: FaultyService, name: str) -> None:
        self.bureau = bureau
        self.service = service
        self.name = name

    def press(self, path=SIGN, visitor=None, **fields):
        self.visitor = visitor or (self.bureau.chair if path == SIGN else self.bureau.clerk)
        self.visitor.open(path)
        form = {"way": "phone", "paper": shown(self.visitor)}
        if 'name="phone_user"' in self.visitor.page:
            form |= {
                "phone_service": self.name,
                "phone_user": CITIZEN if path == SIGN else TAX_CODE,
            }
        return self.visitor.send(path, **form | fields)

    def start(self, path=SIGN, **fields) -> str:
        answer = self.press(path, **fields)
        self.path = self.visitor.follow(answer)
        return self.tick()

    def tick(self, minutes: int = 0) -> str:
        """Let a new worker run the job until it waits, and return the page's text."""
        with write(self.bureau.office) as connection:
            connection.execute(jobs.update().where(jobs.c.due_at > 0).values(due_at=0))
            connection.execute(
                batches.update().values(since=batches.c.since - minutes * 60_000_000)
            )
        self.bureau.house.work()
        self.visitor.open(self.path)
        return self.visitor.text()

    def confirm(self, minutes: int = 0) -> str:
        self.service.last.status = SIGNED
        return self.tick(minutes)
