"""Gives an office one of everything that the portal tells of, each with words that stay inside."""

from datetime import timedelta

from hub.auth.keys import load_key
from hub.clock import hall_time
from office.centre.api_keys import keys
from office.feedback import identity, receiving, switches
from office.feedback import records as cases
from office.feedback.demo_pictures import picture
from office.kit.changes import Change
from office.kit.derived_columns import blank, keys_of
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.ledger.following import follow
from office.ledger.tables import promises
from office.letters.codes import code_of
from office.letters.identity import Writer
from office.letters.reception import schedule
from office.letters.records import NewLetter, receive
from office.petitions.meetings import records as meetings
from office.petitions.meetings.rules import Stage
from office.petitions.tables import answers
from office.places.tables import communes
from office.publishing.look.pages import save
from office.publishing.outcomes.tables import proofs, wordings
from office.record.life.tables import entered, links
from office.tasks import reporting
from office.tasks.assigning import Body, NewTask, Origin, give
from office.tasks.doing.evidence import evidence_of
from office.tasks.tables import reports, tasks
from tests.office.documents.papers import Papers
from tests.office.letters.counter import WRITER
from tests.office.petitions.likeness.said import DAY, raised

PLACE = "xã Bến Trang"


def plant(papers: Papers) -> list[str]:
    """Return the codes of a denunciation and of two reports, of which the first is public."""
    load_key(papers.settings.keys_dir)
    follow(papers.office, papers.settings)
    raised(papers.office, "Thiếu nước sạch zzkiennghi")
    sent = raised(papers.office, "Cầu yếu", PLACE, state="sent", body="Sở Y tế")
    writer = Writer(**WRITER | {"name": "Lê zznguoiviet"})
    said = {"kind": "denunciation", "summary": "Báo cáo zztocao", "received": DAY}
    with papers.change() as c:
        letter = receive(c, papers.settings, NewLetter(writer=writer, **said))
        for state, text in (("accepted", "Đã sửa"), ("draft", "Báo cáo zzduthao")):
            c.insert(answers, **blank(answers) | {"petition": sent, "state": state, "text": text})
        _plan_meetings(c)
    return [code_of(papers.settings, letter), *_report(papers)]


def _plan_meetings(c: Change) -> None:
    row = blank(communes) | {"kind": "commune", "first_day": None, "name": "Bến Trang"}
    day = hall_time(c.now).date() + timedelta(days=9)
    same = {"day": day, "hour": "14:00", "round": "zzdot", "place": PLACE, "delegates": "Bà Hà"}
    same["commune"] = c.insert(communes, **row | keys_of(communes, row))
    inside = {"note": "zzghichu", "link": "https://hop.example/zzlink", "online": True}
    meetings.add(c, **same, **inside, venue="Đình làng", state=Stage.CONFIRMED)
    meetings.add(c, **same, venue="Báo cáo zzchuaxacnhan")
    one = {"day": day, "starts": "08:00", "ends": "11:00", "kind": "regular", "place": "Phòng 2"}
    one |= {"points": "", "note": "zztiepdan", "person": "A5", "host": "Bà Hà"}
    schedule.plan(c, one, "once", None)


def _report(papers: Papers) -> list[str]:
    seal, contact = identity.key_of(papers.settings), identity.Contact(email="zzthu@example.org")
    photo = save_file(papers.office, papers.settings, picture("road", mended=False), 0)
    told = {"at": (16.41, 107.3), "commune": 1, "said": "Hố zzloike", "contact": contact}
    with papers.change() as c:
        switches.save(c, switches.Switches(takes_reports=True))
        save(c, name="HĐND tỉnh", emblem=photo)
        made = [receiving.receive(c, seal, receiving.Report(key=it * 32, **told)) for it in "ab"]
        cases.amend(c, made[0]["id"], title="Ổ gà", public=True)
        cases.amend(c, made[1]["id"], title="Ổ gà zzchuaduyet")
        receiving.add_photos(c, made[0]["id"], (photo,), covered=photo)
    return [it["code"] for it in made]


def give_tasks(papers: Papers, title: str) -> None:
    """Give one for the promise, one for the petition and one for the resolution."""
    with papers.change() as c:
        promise = c.connection.execute(promises.select()).one().id
        new = NewTask(title=title, lead=Body("Sở Y tế", None), due=DAY + timedelta(days=9000))
        for subject in (f"promise:{promise}", "petition:2", "resolution:1:nq:2"):
            source = subject.partition(":")[0]
            give(c, Origin(source=source, subject=subject, source_title="zznguon"), new)


def amend_and_prove(papers: Papers) -> None:
    """Enter an amended resolution, and a report of which one file of two is chosen."""
    photos = (picture("water", mended=it) for it in (True, False))
    files = [save_file(papers.office, papers.settings, it, 0) for it in photos]
    with papers.change() as c:
        names = [f"{number}/{DAY.year}/NQ-HĐND" for number in (71, 72)]
        old, new = (f"n{c.insert(entered, title='Mức chi', notation=it, day=DAY)}" for it in names)
        c.insert(links, resolution=new, kind="amends", notation=names[0], year=DAY.year)
        for by, text in (("", "Điều 1. Chi 5 triệu."), (new, "Điều 1. Chi 7 triệu.")):
            c.connection.execute(wordings.insert().values(resolution=old, amending=by, text=text))
        task = c.connection.execute(tasks.select().filter_by(source="promise")).one()
        said = {"claim": "partly_done", "text": "Đã lắp", "notation": "1/BC"}
        report = reporting.draft(c, task.id, Body(task.body, None), on_paper=True, **said)
        for file in files:
            attach(c, reports.name, report, file, "zztentep.jpg")
        reporting.send(c, report)
        reporting.judge(c, report, accepted=True)
        first = evidence_of(c.connection, [report])[0]
        c.connection.execute(
            proofs.insert().values(attachment=first.id, title="Ống", file=first.file)
        )


def data_key(papers: Papers) -> dict[str, str]:
    secret = keys.new_secret()
    with papers.change() as c:
        keys.add(c, secret, "zzkhoa", "data")
    return {"x-api-key": secret}
