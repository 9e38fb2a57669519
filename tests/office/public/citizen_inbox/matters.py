"""Marked matters, the steps that staff take with them, and what must be hidden as a result."""

import random
from dataclasses import dataclass, field

from sqlalchemy import func, select

from office.casework.feedback import dispatch, identity, intake
from office.casework.feedback.tables import cases
from office.casework.letters.tables import letters
from office.casework.petitions.likeness import lineage
from office.casework.petitions.tables import petitions
from office.papers.outgoing.tables import outgoing
from office.public.citizen_inbox.operations import set_switch
from office.public.submissions.tables import submissions
from tests.office.forms import filled
from tests.office.papers.registers import desk
from tests.office.public.delegate_messages.council import Council, submit
from tests.portal.contact.citizen import Citizen
from tests.portal.sending import receipt_code

WAYS_IN = ("message", "report", "petition", "other", "complaint", "question", "report")
COMMON_WORD = "vuviec"
NEUTRAL = f"Một {COMMON_WORD} về thu phí."


@dataclass
class Sender:
    letter: str
    code: str = ""
    key: str = ""  # of a report
    erased: bool = False

    @property
    def name_mark(self) -> str:
        return f"zzten{self.letter}"

    @property
    def text_mark(self) -> str:
        """No masking can know that this word gives the sender away."""
        return f"zzloi{self.letter}"


@dataclass
class Matter:
    place: str
    id: int
    senders: list[Sender] = field(default_factory=list)  # the first is its own, the rest merged
    denounced: bool = False
    paper: int = 0  # of its transfer
    message: int = 0  # that its delegate still has

    @property
    def along(self) -> dict[str, str]:
        """The tick that moves the merged ones too."""
        return {"along": "yes"} if self.senders[1:] else {}

    @property
    def text(self) -> str:
        return f"Có {COMMON_WORD} ở nhà {' '.join(sender.text_mark for sender in self.senders)}."


class Matters:
    def __init__(self, council: Council, chance: random.Random) -> None:
        self.council, self.chance = council, chance
        self.clerk, self.delegate = council.clerk, council.delegate()
        self.hidden: set[str] = set()
        with council.change() as tx:
            set_switch(tx, on=True)
        self.all = [self.send(way, Sender(chr(97 + at))) for at, way in enumerate(WAYS_IN)]

    def last(self, table) -> int:
        with self.council.office.connect() as connection:
            return connection.scalar(select(func.max(table.c.id))) or 0

    def send(self, way: str, sender: Sender) -> Matter:
        council, matter = self.council, Matter(way, 0, [sender])
        contact = {"name": f"Lê {sender.name_mark.title()}", "email": "dan@example.test"}
        if way == "report":
            sender.key = sender.letter * 32
            sent = {"said": matter.text, "contact": identity.Contact(name=contact["name"])}
            report = intake.Report(key=sender.key, kind="road", at=(16.41, 107.3), **sent)
            with council.change() as tx:
                case = intake.receive(tx, identity.key_of(council.settings), report)
            sender.code, matter.id = case.code, case.id
            return matter
        if way == "message":
            sender.code = council.write(matter.text, **contact)
        elif way == "question":
            sender.code = council.ask(matter.text, **contact)
        else:
            more = {"kind": way, "address": "Xã An"} if way == "complaint" else {}
            citizen = Citizen(council.public)
            citizen.guest = council.voter
            citizen.post(way, text=matter.text, **contact, **more)
            sender.code, matter.place = receipt_code(council.voter), "inbox"
        matter.id = self.last(submissions)
        matter.message = matter.id if way == "message" else 0
        return matter

    def steps(self, matter: Matter) -> list:
        alike = [self.merge] if self.others(matter) else []
        erase = [] if all(sender.erased for sender in matter.senders) else [self.erase]
        split = [] if matter.senders[1:] else [self.split]
        transfer = self.annul if matter.paper else self.transfer
        protect = [self.protect] if matter.message and not matter.senders[0].erased else []
        return {
            "message": [self.to_petitions],
            "question": [self.to_inbox],
            "inbox": [self.to_petitions, self.to_reports, self.to_letters],
            "report": [self.to_petitions, self.to_letters, *alike],
            "petition": [self.to_letters, self.to_letters, *split, *alike, *erase, *protect],
            "letter": [transfer, *erase, *([] if matter.denounced else [self.reclassify])],
        }[matter.place]

    def others(self, matter: Matter) -> list[Matter]:
        return [other for other in self.all if other.place == matter.place and other is not matter]

    def to_inbox(self, matter: Matter) -> None:
        self.clerk.open("/office/inbox")
        tokens = filled(self.clerk.page, "/office/inbox/find")
        self.clerk.follow(self.clerk.browser.post(f"/office/inbox/{matter.id}/take", data=tokens))
        matter.place = "inbox"

    def to_reports(self, matter: Matter) -> None:
        submit(self.clerk, f"/office/inbox/{matter.id}?way=report", kind="road", place="Cổng chợ")
        matter.place, matter.id = "report", self.last(cases)

    def to_petitions(self, matter: Matter) -> None:
        visitor, path = {
            "message": (self.delegate, f"/my/messages/{matter.id}/petition"),
            "inbox": (self.clerk, f"/office/inbox/{matter.id}?way=petition"),
            "report": (self.clerk, f"/office/feedback/{matter.id}/petition?skip="),
        }[matter.place]
        submit(visitor, path, text=matter.text, **matter.along)
        matter.place, matter.id = "petition", self.last(petitions)

    def to_letters(self, matter: Matter) -> None:
        path = {
            "inbox": f"/office/inbox/{matter.id}?way=letter",
            "report": f"/office/feedback/{matter.id}/letter?skip=",
            "petition": f"/office/petitions/{matter.id}/letter",
        }[matter.place]
        self.classify(
            matter, path, self.chance.choice(("complaint", "denunciation")), **matter.along
        )
        matter.place, matter.id = "letter", self.last(letters)

    def protect(self, matter: Matter) -> None:
        """A message that was taken up turns out to be a denunciation."""
        message, item = (
            f"/office/delegate-messages/{matter.message}",
            f"/office/inbox/{matter.message}",
        )
        submit(self.clerk, message, f"{message}/protect")
        submit(self.clerk, message, f"{item}/take")
        self.classify(matter, f"{item}?way=letter", "denunciation", summary=NEUTRAL)
        matter.place, matter.id = "letter", self.last(letters)

    def reclassify(self, matter: Matter) -> None:
        self.classify(matter, f"/office/letters/{matter.id}/edit", "mixed")

    def classify(self, matter: Matter, path: str, kind: str, **more: str) -> None:
        submit(self.clerk, path, kind=kind, neutral=NEUTRAL, **more)
        matter.denounced = kind != "complaint"
        for sender in matter.senders if matter.denounced else ():
            self.hidden |= {sender.name_mark, sender.text_mark}

    def merge(self, matter: Matter) -> None:
        into = self.chance.choice(self.others(matter))
        with self.council.change() as tx:
            (dispatch if matter.place == "report" else lineage).merge(tx, matter.id, into.id)
        into.senders += matter.senders
        self.all.remove(matter)

    def split(self, matter: Matter) -> None:
        with self.council.change() as tx:
            matter.id, _ = lineage.split(tx, matter.id, [matter.text, "Đề nghị sửa cầu."])

    def transfer(self, matter: Matter) -> None:
        path = f"/office/letters/{matter.id}/do?act=transfer"
        remark = "" if matter.denounced else matter.text
        submit(self.clerk, path, body="Thanh tra tỉnh", signer="Hồ Viết Lực", text=remark)
        matter.paper = self.last(outgoing)
        self.clerk.follow(desk.do(self.clerk, matter.paper, "number"))

    def annul(self, matter: Matter) -> None:
        sender = matter.senders[0]
        name = "" if sender.erased else f"Lê {sender.name_mark.title()}"
        reason = f"Nhầm cơ quan. {name} {'' if matter.denounced else matter.text}"
        submit(self.clerk, f"/office/outgoing/{matter.paper}/annul", reason=reason)
        matter.paper = 0

    def erase(self, matter: Matter) -> None:
        sender = self.chance.choice([sender for sender in matter.senders if not sender.erased])
        request = self.clerk.follow(desk.fill(self.clerk, "/office/erasure", code=sender.code))
        submit(self.clerk, f"{request}/erase")
        sender.erased = True
        if not matter.paper:  # a transferred letter is a record
            self.hidden.add(sender.name_mark)
