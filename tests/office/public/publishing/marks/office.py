"""Prepares, holds and wraps up a session and a committee's meeting, with the default choices."""

from datetime import date, datetime, time, timedelta
from io import BytesIO
from itertools import count
from pathlib import Path
from time import time_ns

from db.engine import write
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR, SECOND, Command, CommandContext
from hub.meeting.rules.day_count import HALL_ZONE
from hub.meeting.sitting.session import PlanSession
from hub.meeting.state.meeting import Meeting
from hub.record import disks
from office.casework.tasks.tables import reports
from office.decisions.record.account import Account, Part
from office.decisions.record.loader import account_in
from office.decisions.record.resolutions.resolution import find_voted_resolution
from office.decisions.record.resolutions.store import find_resolution, store_text
from office.decisions.record.resolutions.sync import follow
from office.decisions.record.resolutions.text.final_text import Edit
from office.decisions.record.resolutions.text.fragments import Fragment
from office.decisions.record.transcripts.tables import passages, transcripts
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.rights.tables import post, unit
from office.papers.outgoing.operations import issue_scan, number_on_paper
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from office.public.publishing.kinds import kinds
from office.sessions.documents.tables import renditions
from office.sessions.members.addresses import keep_address
from office.text.official.document import Paragraph
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK
from tests.office.decisions.record.archive.issued import DRAFT, submit_and_issue
from tests.office.public.publishing.marked import Scene
from tests.office.public.publishing.marks.files import marked_file
from tests.office.public.publishing.marks.planting import fill_tables, mark, mark_columns
from tests.office.public.publishing.marks.reading import Reader
from tests.office.public.publishing.marks.sittings import (
    AMENDED,
    GUEST,
    SCENES,
    VOTERS,
    Script,
    session_plan,
)
from tests.office.sessions.documents.papers import Papers
from tests.simulation.council import Council
from tests.twins.case import Case

BACKUPS, PUBLISHING = "/office/admin/backups", "/office/publishing"
REAL_FILES = {"mo-nq": ("pdf", "docx", "jpg"), "muc-nq": ("pdf",)}  # by item


class ClockedPapers(Papers):
    """Files documents by the council's clock, so that they fall into a closed sitting."""

    def __init__(self, council: Council) -> None:
        super().__init__(council.server.office, council.server.settings)
        self.clock = council.clock

    def change(self):
        return change(self.office, ActingUser(CLERK, ""), self.clock.now)


class Office(Script):
    def __init__(self, council: Council) -> None:
        self.council, self.server, self.clock = council, council.server, council.clock
        self.forms, self.papers, self.reader = (
            Case(council),
            ClockedPapers(council),
            Reader(council),
        )
        self.number, self.open_versions, self._commands = 0, [], count()
        day = localtime(max(self.clock.now, time_ns() // 1000)).date() + timedelta(days=1)
        self.clock.now = int(datetime.combine(day, time(8), HALL_ZONE).timestamp()) * SECOND

    @property
    def meeting(self) -> Meeting:
        return self.server.meeting(self.number)

    @property
    def path(self) -> str:
        return f"/office/sessions/{self.number}"

    def record(self, who: str, command: Command) -> None:
        self.clock.now += SECOND // 50
        context, id = CommandContext(who, self.clock.now), f"{next(self._commands):032x}"
        self.server.site.sessions.ask(self.number, context, [(id, command)])

    def send(self, page, press: str = "", /, **typed):
        return self.forms.send(CLERK, page, press, **typed)

    def newest(self, table: str) -> int:
        return self.forms.query(f"SELECT max(id) FROM {table}")

    def mark_columns(self) -> None:
        with write(self.server.office) as connection:
            mark_columns(connection)

    def _make_session(self) -> None:
        planned = PlanSession(plan=session_plan(self.clock.today))
        context = CommandContext(HUB_ACTOR, self.clock.now)
        self.number = self.server.site.sessions.make(context, planned)

    def hold_open_session(self) -> None:
        """Hold one without a closed part, of which more may leave. It has no documents."""
        self._make_session()
        self.reader.open_session = self.number
        self.hold_session(all_open=True)

    def plan_session(self) -> None:
        """Convene the session, with papers for the items that will be heard in private."""
        self._make_session()
        self.reader.sessions.append(self.number)
        self.council.people.refresh()
        with self.papers.change() as tx:
            keep_address(tx, GUEST, "khach@example.test", "vi")
        for key in list(SCENES.values())[1:]:
            self._add(key, Scene.AHEAD)
            self._add(f"{key}-nq", Scene.AHEAD)
        self.send(f"{self.path}/convening/details", "/details", number="12/GTT", signer="Lê An")
        self.send(f"{self.path}/convening", "/convening ")

    def hand_out(self, item: str) -> None:
        """Issue an item's real files, or else a page that is quick to make."""
        if item == AMENDED or self.number == self.reader.open_session:
            return
        if suffixes := REAL_FILES.get(item):
            versions = [self._upload(item, suffix) for suffix in suffixes]
        else:
            versions = [self._add(item, self.scene)]
        if self.scene is Scene.OPEN:
            self.open_versions += versions

    def _add(self, item: str, scene: Scene) -> int:
        facts = {
            it: f"Báo cáo {mark(f'document.{it}', scene)}" for it in ("title", "body", "number")
        }
        page = f"Báo cáo {mark('rendition_page.text', scene)}"
        version = self.papers.add([page], session=self.number, item=item, **facts)
        named = renditions.update().values(name=f"{mark('rendition.name', scene)}.pdf")
        with write(self.server.office) as connection:
            connection.execute(named.filter_by(id=self.newest("rendition")))
        self.reader.versions.append(version)
        return version

    def _upload(self, item: str, suffix: str) -> int:
        intake = f"{self.path}/documents/intake"
        self.send(intake, "/uploads", files={"file": marked_file("upload", suffix, self.scene)})
        file, title = (
            self.newest("intake_file"),
            f"Báo cáo {mark(f'upload.{suffix}:title', self.scene)}",
        )
        self.send(f"{intake}?file={file}", f"files/{file}  ", item=item, title=title, kind="report")
        version = self.newest("document_version")
        self.send(f"{self.path}/documents/issue?versions={version}", "/issue")
        self.reader.versions.append(version)
        return version

    def write_down(self, speech: str) -> None:
        facts = {"session": self.number, "speech": speech, "origin": "typed", "revision": 1}
        facts |= {"under": [], "speaker": "", "day": self.clock.today, "hour": "08:00", "clip": ""}
        text = f"Báo cáo {mark('transcript_passage.text', self.scene)}"
        with write(self.server.office) as connection:
            connection.execute(transcripts.insert().values(confirmed_by=CLERK, **facts))
            id = connection.exec_driver_sql("SELECT max(id) FROM transcript").scalar()
            connection.execute(passages.insert().values(transcript=id, text=text, words=[]))

    def look_in(self) -> None:
        self.reader.read_guests_pages()

    def issue_papers(self) -> None:
        """Issue the open minutes, and the resolutions that were adopted in the open."""
        office, settings = self.server.office, self.server.settings
        whole = account_in(settings, office, self.number, Part.WHOLE)
        follow(office, settings, whole, self.clock.now)
        self.forms.settle()
        self.mark_columns()
        drafts = {"mo-nq": Scene.OPEN, AMENDED: Scene.AMENDED}
        for item, scene in drafts.items():
            amended = Paragraph(f"Điều 3. Mức chi {mark('resolution_text.draft', scene)}.")
            self._word(whole, item, [*DRAFT, amended])
        submit_and_issue(self.papers, account_in(settings, office, self.number), list(drafts))
        self.forms.settle()
        self.forms.wait(60)  # a signed resolution is filed once it has its pages

    def _word(self, account: Account, item: str, blocks: list[Paragraph]) -> None:
        """Give a resolution its text, and confirm that this holds the amendments."""
        with self.papers.change() as tx:
            id = find_resolution(tx.connection, self.number, item).id
            store_text(
                tx.connection, id, draft=[Fragment(str(n), it) for n, it in enumerate(blocks)]
            )
            points = find_voted_resolution(tx.connection, account, item, self.clock.today).points
            made = {"reason": "Đã thể hiện", "by": CLERK, "at": tx.now}
            edits = [Edit(number=n, matter=it.matter.id, **made) for n, it in enumerate(points, 1)]
            store_text(tx.connection, id, edits=edits)

    def plan_committee(self) -> None:
        """Invite a guest with an account, and one from outside who gets a link by mail."""
        with self.papers.change() as tx:
            for kind, name in (("department", "Sở Tài chính"), ("committee", "Ban Pháp chế")):
                row = {"kind": kind, "name": name, "first_day": None}
                committee = tx.insert(unit, **row, **derived_values(unit, row))
            for person in VOTERS:
                held = {"rank": "head" if person == CHAIR else "member", "title": ""}
                tx.insert(post, unit=committee, person=person, first_day=date(2020, 1, 1), **held)
        typed = {"body": "Ban Pháp chế", "day": self.clock.today, "hour": "08:30", "online": True}
        typed |= {"name": f"Họp {mark('Session.name')}", "venue": f"Phòng {mark('Session.venue')}"}
        typed["agenda"] = "\n".join(f"Việc thứ {it} {mark('Item.title')}" for it in range(1, 5))
        typed |= {"guests": [GUEST], "outside": "Lê An, Luật sư, an@example.test"}
        page = self.send("/office/meetings/new", "Tạo", **typed)
        if "saved" not in page.path:  # it warns that the council sits on this day
            self.send(page, "Tạo|Vẫn")
        self.number = max(self.server.schedule.outlines)
        self.reader.sessions.append(self.number)

    def issue_committees_papers(self) -> None:
        """Issue the notice of conclusions, which gives tasks, and the minutes."""
        self.mark_columns()
        for name in ("conclusions", "minutes"):
            self.send(f"/office/meetings/{self.number}/papers/{name}", "/submit")
            with self.papers.change() as tx:
                own = outgoing.select().filter_by(id=self.newest("outgoing_paper"))
                row = tx.connection.execute(own).one()
                number_on_paper(
                    tx, row.id, next_number(tx.connection, row.series, self.clock.today)
                )
                issue_scan(tx, row.id, row.pdf)
            self.forms.settle()
        task = f"/office/tasks/{self.newest('task')}/link"
        self.send(task, "", address="so@example.test")

    def add_pictures(self) -> None:
        """Give the portal an emblem, and a promise's report files that are chosen as its proof."""
        self.send("/office/portal-look", files={"file": marked_file("emblem", "jpg")})
        titles, office, now = {}, self.server.office, self.clock.now
        for suffix in ("jpg", "pdf"):
            name, content = marked_file("proof", suffix)
            file = save_file(office, self.server.settings, BytesIO(content), now)
            with self.papers.change() as tx:
                attach(tx, reports.name, self.newest("task_report"), file, name)
            titles[str(self.newest("attachment"))] = f"Ảnh {mark(f'proof.{suffix}:title')}"
        promise = self.forms.query("SELECT key FROM edition WHERE kind = 'promises'")
        typed = {f"title-{id}": title for id, title in titles.items()}
        self.send(f"{PUBLISHING}/editions/promises/{promise}/evidence", file=[*titles], **typed)

    def publish_the_rest(self) -> None:
        """Publish again all that was public, now that its sources have marks."""
        for kind in sorted(kinds().keys() - {"sessions"}):
            page = self.forms.open(CLERK, f"{PUBLISHING}?kind={kind}")
            if page.tree.xpath("//*[@name='chosen']"):
                page = self.send(page, chosen=True)
            if page.tree.xpath("//*[@name='reviewed']"):
                self.send(page, "kind=")

    def publish_meetings(self) -> None:
        """Publish each meeting as proposed, with its minutes and the open documents."""
        self.mark_columns()
        for number in (self.reader.open_session, *self.reader.sessions):
            self.number = number
            page = self.forms.open(CLERK, f"{self.path}/publishing")
            boxes = page.tree.xpath("//input[@name='document']")
            wanted = [it.get("value") for it in boxes if it.checked]
            ticks = {"document": [*wanted, *map(str, self.open_versions)]} if boxes else {}
            ticks |= {} if self.meeting.host else {"minutes": True}
            self.send(page, "/publishing ", **ticks)
            self.send(f"{self.path}/publishing/preview", "/preview")

    def set_up_backups(self, mount: Path) -> None:
        """Take the first-run steps, as an administrator who chooses the disk as soon as she may."""
        mount.mkdir()
        disks.detect_disks = lambda _: [disks.Disk(mount, 2**40, 2**40)]
        if has_disk := self.forms.open(ADMIN, BACKUPS).tree.xpath("//*[@name='disk']"):
            self.forms.send(ADMIN, BACKUPS, "", disk=disks.path_id(mount))
        sheet = self.forms.send(ADMIN, BACKUPS, "/recovery ")
        code = sheet.words("//*[@class='recovery-code']")
        self.forms.send(ADMIN, BACKUPS, "/recovery/sheet", code=code)
        if not has_disk:
            self.forms.send(ADMIN, BACKUPS, "", disk=disks.path_id(mount))

    def fill_tables(self) -> None:
        """Give each table that is still empty a row of the session. No job may work on these."""
        known = {"session": self.reader.sessions[0], "item": "mo-nq", "person": GUEST}
        known |= {"date": self.clock.today, "int": 1, "roster_detail.field": "title"}
        with write(self.server.office) as connection:
            fill_tables(connection, known)
            mark_columns(connection)
