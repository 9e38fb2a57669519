"""Sources that correct themselves at random, and remember what they say without asking the office.

`facts` is whatever a task must follow. Each of `corrections()` changes the office and the model.
"""

from datetime import date
from itertools import count

from hub.meeting.questioning.promises import RewordPromise, WithdrawPromise
from hub.meeting.sitting.notes import RemoveNote, WriteNote
from hub.meeting.state.host_state import NoteKind
from office.casework.petitions import store as petitions
from office.casework.petitions.likeness import lineage
from office.casework.tasks.giving.tables import instructions
from office.decisions.opinions.decisions.tables import decisions
from office.decisions.record.life.tables import links
from office.decisions.record.resolutions.tables import resolutions
from office.kit.tabular.cells import format_value
from office.papers.incoming import book
from office.papers.outgoing import operations as outgoing
from office.papers.outgoing.recall import recall
from office.papers.outgoing.store import find_paper
from tests.hub.auth.hall import CLERK
from tests.office.casework.tasks.review import sources
from tests.office.casework.tasks.workshop import DAY
from tests.office.oversight.supervision.helpers import CONCLUSION, NOTICE, numbering, send

DEMAND = "Giao Sở Y tế sửa {} trạm trong quý II năm 2098."


class Source:
    subject: str

    def __init__(self, shop, random) -> None:
        self.shop = shop
        self.random = random
        self.numbers = count(20)
        self.facts = {}
        self.exists = True
        self.undoable = []
        self.create()

    def __repr__(self) -> str:
        return self.subject

    @property
    def stands(self) -> bool:
        return self.exists

    @property
    def state(self):
        return dict(self.facts) if self.stands else "ended"

    def agrees_with(self, seen: dict) -> bool:
        """A repeal that was called off needs no decision."""
        return self.state in (seen, {name: seen[name] for name in seen if name != "annuls"})

    def send(self, path: str, **fields) -> None:
        clerk = self.shop.house.clerk
        assert send(clerk, path, **fields).is_redirect, clerk.refusal()

    def change(self, write, *, exists: bool = True, **facts) -> None:
        with self.shop.change() as tx:
            write(tx)
        self.undoable.append((tx.id, self.exists, self.facts))
        self.exists = exists
        self.facts = self.facts | facts

    def undo(self) -> None:
        change, self.exists, self.facts = self.undoable.pop()
        with self.shop.change() as tx:
            tx.undo(change)


class Instruction(Source):
    def create(self):
        values = {"title": "Giao ban", "text": DEMAND.format(19), "day": self.shop.today}
        with self.shop.change() as tx:
            self.subject = f"instruction:{tx.insert(instructions, owner=CLERK, **values)}"

    def corrections(self):
        return [self.correct]

    def correct(self):
        text = DEMAND.format(next(self.numbers))
        self.change(lambda tx: tx.update(instructions, 1, text=text), text=text)


class IncomingPaper(Source):
    def create(self):
        self.subject = sources.incoming_paper(self.shop)

    def corrections(self):
        return [self.correct, self.renumber, self.give_back] if self.exists else []

    def correct(self):
        self._amend(title=DEMAND.format(next(self.numbers)))

    def renumber(self):
        self._amend(serial=str(next(self.numbers)))

    def give_back(self):
        self._amend(state="returned")
        self.exists = False

    def _amend(self, **values):
        self.change(
            lambda tx: book.amend(tx, book.read_paper(tx.connection, 1), **values),
            **values,
        )


class Petition(Source):
    def create(self):
        sources.petition(self.shop)  # the one that it is merged into
        self.subject = sources.petition(self.shop)

    def corrections(self):
        return [self.correct, self.merge, self.split] if self.exists else [self.restore]

    def correct(self):
        text = f"Đề nghị sửa {next(self.numbers)} trạm."
        self.change(lambda tx: petitions.amend(tx, 2, text=text), text=text)

    def merge(self):
        self.change(lambda tx: lineage.merge(tx, 2, 1), exists=False)
        self.reverse = lineage.unmerge

    def split(self):
        self.change(lambda tx: lineage.split(tx, 2, ["Sửa mái.", "Sửa cổng."]), exists=False)
        self.reverse = lineage.rejoin

    def restore(self):
        self.change(lambda tx: self.reverse(tx, 2))
        self.undoable.clear()


class Resolution(Source):
    def create(self):
        self.later = sources.later_resolution(self.shop)
        self.reissue()

    @property
    def stands(self):
        return self.exists and self.shop.today < self.facts.get("annuls", date.max)

    def corrections(self):
        if not self.exists:
            return [self.reissue]
        return [self.annul] if "annuls" in self.facts else [self.annul, self.repeal, self.amend]

    def reissue(self):
        self.facts = {"number": f"{next(self.numbers)}/NQ-HĐND"}
        self.subject = f"{sources.resolution(self.shop, self.facts['number'])}:2"
        self.exists = True

    def annul(self):
        [(paper,)] = self.shop.house.rows(resolutions, "paper")
        self.send(f"/office/outgoing/{paper}/annul", reason="Sai số")
        self.exists = False
        self.undoable.clear()

    def repeal(self):
        day = self.shop.today + self.random.choice((0, 1, 5)) * DAY
        self._relate(self.later, "annuls", day, annuls=day)

    def amend(self):
        by = sources.later_resolution(self.shop, f"{next(self.numbers)}/NQ-HĐND")
        self._relate(by, "amends", None, amended_by=by)

    def _relate(self, by, kind, day, **facts):
        link = {"resolution": by, "kind": kind, "notation": self.facts["number"], "day": day}
        self.change(lambda tx: tx.insert(links, year=2025, **link), **facts)


class Outline(Source):
    """Its notice gives and ends the tasks itself."""

    subject = "outline:1"
    path = NOTICE

    def create(self):
        self.reissue()

    def corrections(self):
        return [self.annul if self.exists else self.reissue]

    def reissue(self):
        self.facts = {"number": f"{next(self.numbers)}/ĐGS"}
        day = format_value(self.shop.today)
        self.send(numbering(NOTICE), notation=self.facts["number"], day=day)
        self.exists = True

    def annul(self):
        self.send(numbering(self.path, "unrecord"))
        self.exists = False


class Conclusion(Outline):
    path = CONCLUSION

    def reissue(self):
        self.facts = {"number": f"{next(self.numbers)}/KL-HĐND"}
        demand = DEMAND.format(self.random.choice((19, 91)))
        self.subject = sources.conclusion(self.shop, self.facts["number"], demand)
        self.exists = True


class MeetingConclusion(Source):
    """A rewritten or removed note counts only once its notice is annulled and issued again."""

    def create(self):
        self.number = sources.meeting(self.shop)
        self.wording = {"text": DEMAND.format(19), "assignee": "Sở Y tế", "due": self._due()}
        for wording in ({"text": "Thống nhất chương trình"}, self.wording):
            self._write(**wording)
        self.subject = f"meeting:{self.number}:{self.note.id}"
        self.paper = None
        self.reissue()

    def corrections(self):
        steps = [self.reissue] * 4 + ([self.annul] * 2 if self.paper else [])
        rewrites = [self.correct, self.redate, self.reassign] * 2 + [self.remove]
        return steps + rewrites if self.note else steps

    def correct(self):
        self._rewrite(text=DEMAND.format(next(self.numbers)))

    def redate(self):
        self._rewrite(due=self._due())

    def reassign(self):
        is_health = self.wording["assignee"] == "Sở Y tế"
        self._rewrite(assignee="Sở Xây dựng" if is_health else "Sở Y tế")

    def remove(self):
        command = RemoveNote(note=self.note.id, version=self.note.version)
        sources.in_meeting(self.shop, self.number, command)
        self.note = None

    def annul(self):
        """The register's page needs a hub that lists the meeting."""
        with self.shop.change() as tx:
            recall(tx, find_paper(tx.connection, self.paper), "Sai nội dung")
        self.paper = None
        self.exists = False

    def reissue(self):
        if self.paper:
            self.annul()
        self.paper = sources.meeting_notice(self.shop, self.number)
        self.facts = self.wording | {"paper": self.paper}
        self.exists = self.note is not None

    def _due(self):
        return str(self.shop.today + next(self.numbers) * DAY)

    def _rewrite(self, **wording):
        self.wording |= wording
        self._write(note=self.note.id, version=self.note.version, **self.wording)

    def _write(self, **fields):
        command = WriteNote(kind=NoteKind.CONCLUSION, item="1", **fields)
        *_, self.note = sources.in_meeting(self.shop, self.number, command)


class Promise(Source):
    def __init__(self, shop, random, id: str, words: str) -> None:
        self.id = id
        self.words = words
        self.subject = f"promise:1:{id}"
        super().__init__(shop, random)

    def create(self):
        due = self.shop.today + self.random.randint(0, 6) * DAY
        self._reword(text=f"{self.words} 19 trạm", body="Sở Y tế", due=due)

    def corrections(self):
        return [self.correct, self.redate, self.reassign] * 2 + [self.annul] if self.exists else []

    def correct(self):
        self._reword(text=f"{self.words} {next(self.numbers)} trạm")

    def redate(self):
        self._reword(due=self.facts["due"] + self.random.choice((-4, -1, 1, 9)) * DAY)

    def reassign(self):
        self._reword(body="Sở Xây dựng" if self.facts["body"] == "Sở Y tế" else "Sở Y tế")

    def annul(self):
        sources.at_the_desk(self.shop, WithdrawPromise(promise=self.id, reason="Nhầm"))
        self.exists = False

    def _reword(self, **facts):
        self.facts = self.facts | facts
        wording = self.facts | {"due": self.facts["due"].isoformat()}
        sources.at_the_desk(self.shop, RewordPromise(promise=self.id, reason="Nhầm", **wording))

    def verdict(self, tasks) -> str:
        """Follow the table in docs/office/follow-up/ledger.md."""
        own = [task for task in tasks if task.source is self and task.status != "withdrawn"]
        statuses = {task.status for task in own}
        due = self.facts["due"]
        if statuses == {"done"}:
            return "kept" if all(task.done_on <= due for task in own) else "kept_late"
        return "not_kept" if "not_implemented" in statuses or self.shop.today > due else "open"


class WrittenResolution(Source):
    def create(self):
        body = {"kind": "standing", "unit": 1, "name": "Thường trực"}
        asked = {"question": "Về trạm y tế", "about": "", "wording": DEMAND.format(19)}
        with self.shop.change() as tx:
            id = tx.insert(decisions, body=body, deadline=tx.now, **asked)
        self.subject = f"written_resolution:{id}"
        self.reissue()

    def corrections(self):
        return [self.annul if self.exists else self.reissue]

    def reissue(self):
        self.facts = {"number": f"{next(self.numbers)}/NQ-TTHĐND"}
        with self.shop.change() as tx:
            self.paper = outgoing.enter(
                tx, {"series": "resolution", "title": "Về trạm y tế"}, CLERK
            )
            outgoing.issue_as_written(tx, self.paper, self.facts["number"], self.shop.today)
            tx.update(outgoing.outgoing, self.paper, subject=self.subject)
        self.exists = True

    def annul(self):
        with self.shop.change() as tx:
            recall(tx, find_paper(tx.connection, self.paper), "Sai số")
        self.exists = False


OTHERS = (Conclusion, Resolution, WrittenResolution, Petition, IncomingPaper, Instruction)
