"""Gives an office one of everything that the portal tells of, each with words that stay inside."""

from datetime import timedelta

from hub.auth.keys import load_key
from hub.clock import localtime
from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback import identity, intake, switches
from office.casework.feedback import store as cases
from office.casework.letters.codes import code_of
from office.casework.letters.identity import Writer
from office.casework.letters.reception import schedule
from office.casework.letters.store import NewLetter, receive
from office.casework.petitions.meetings import store as meetings
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.tables import answers
from office.casework.tasks import reports as task_reports
from office.casework.tasks.doing.evidence import evidence_of
from office.casework.tasks.operations import NewTask, give
from office.casework.tasks.passages import Origin
from office.casework.tasks.tables import reports, tasks
from office.council.places.tables import communes
from office.decisions.record.life.tables import entered, links
from office.kit.changes import Change
from office.kit.council.store import save
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.rights.bodies import Body
from office.oversight.centre.api_keys import keys
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises
from office.oversight.supervision.rules import Kind
from office.oversight.supervision.store import set_paper
from office.oversight.supervision.tables import supervisions
from office.public.publishing.outcomes.tables import proofs, wordings
from tests.office.casework.letters.counter import WRITER
from tests.office.casework.petitions.likeness.said import DAY, raised
from tests.office.sessions.documents.papers import Papers

PLACE = "xã Bến Trang"


def plant(papers: Papers) -> list[str]:
    """Return the codes of a denunciation and of two reports, of which the first is public."""
    load_key(papers.settings.keys_dir)
    follow(papers.office, papers.settings)
    raised(papers.office, "Thiếu nước sạch zzkiennghi")
    sent = raised(papers.office, "Cầu yếu", PLACE, state="sent", body="Sở Y tế")
    writer = Writer(**WRITER | {"name": "Lê zznguoiviet"})
    said = {"kind": "denunciation", "summary": "Báo cáo zztocao", "received": DAY}
    with papers.change() as tx:
        letter = receive(tx, papers.settings, NewLetter(writer=writer, **said))
        for state, text in (("accepted", "Đã sửa"), ("draft", "Báo cáo zzduthao")):
            tx.insert(
                answers,
                **empty_text_values(answers) | {"petition": sent, "state": state, "text": text},
            )
        _plan_meetings(tx)
        _supervise(tx)
    return [code_of(papers.settings, letter), *_report(papers)]


def _supervise(tx: Change) -> None:
    """Add an issued conclusion and a draft. A supervision's other papers stay inside."""
    row = empty_text_values(supervisions) | {"kind": "council", "scope": "zzphamvi"}
    row |= {"first_day": DAY, "last_day": DAY, "resolution": "n1"}
    for title, day in (("Nước sạch", DAY), ("Báo cáo zzchuaketluan", None)):
        made = tx.insert(supervisions, **row | {"title": title})
        set_paper(tx, made, Kind.REPORT, fixed="Báo cáo zzcuadoan", notation="1/BC", day=DAY)
        set_paper(tx, made, Kind.CONCLUSION, fixed=title, notation=f"{made}/KL", day=day)


def _plan_meetings(tx: Change) -> None:
    row = empty_text_values(communes) | {"kind": "commune", "first_day": None, "name": "Bến Trang"}
    day = localtime(tx.now).date() + timedelta(days=9)
    same = {"day": day, "hour": "14:00", "round": "zzdot", "place": PLACE, "delegates": "Bà Hà"}
    same["commune"] = tx.insert(communes, **row | derived_values(communes, row))
    inside = {"note": "zzghichu", "link": "https://hop.example/zzlink", "online": True}
    meetings.add(tx, **same, **inside, venue="Đình làng", state=Stage.CONFIRMED)
    meetings.add(tx, **same, venue="Báo cáo zzchuaxacnhan")
    one = {"day": day, "starts": "08:00", "ends": "11:00", "kind": "regular", "place": "Phòng 2"}
    one |= {"points": "", "note": "zztiepdan", "person": "A5", "host": "Bà Hà"}
    schedule.plan(tx, schedule.NewDay(**one), "once", None)


def _report(papers: Papers) -> list[str]:
    seal, contact = identity.key_of(papers.settings), identity.Contact(email="zzthu@example.org")
    photo = save_file(papers.office, papers.settings, picture("road", mended=False), 0)
    told = {"at": (16.41, 107.3), "commune": 1, "said": "Hố zzloike", "contact": contact}
    with papers.change() as tx:
        switches.save(tx, switches.Switches(takes_reports=True))
        save(tx, name="HĐND tỉnh", emblem=photo)
        made = [intake.receive(tx, seal, intake.Report(key=it * 32, **told)) for it in "ab"]
        cases.amend(tx, made[0].id, title="Ổ gà", public=True)
        cases.amend(tx, made[1].id, title="Ổ gà zzchuaduyet")
        intake.add_photos(tx, made[0].id, (photo,), covered=photo)
    return [it.code for it in made]


def give_tasks(papers: Papers, title: str) -> None:
    """Give one each for the promise, the petition, the resolution and the conclusion."""
    with papers.change() as tx:
        promise = tx.connection.execute(promises.select()).one().id
        new = NewTask(title=title, lead=Body("Sở Y tế", None), due=DAY + timedelta(days=9000))
        for subject in (f"promise:{promise}", "petition:2", "resolution:1:nq:2", "conclusion:1"):
            source = subject.partition(":")[0]
            give(tx, Origin(source=source, subject=subject, source_title="zznguon"), new)


def amend_and_prove(papers: Papers) -> None:
    """Enter an amended resolution, and a report of which one file of two is chosen."""
    photos = (picture("water", mended=it) for it in (True, False))
    files = [save_file(papers.office, papers.settings, it, 0) for it in photos]
    with papers.change() as tx:
        names = [f"{number}/{DAY.year}/NQ-HĐND" for number in (71, 72)]
        old, new = (f"n{tx.insert(entered, title='Mức chi', notation=it, day=DAY)}" for it in names)
        tx.insert(links, resolution=new, kind="amends", notation=names[0], year=DAY.year)
        for by, text in (("", "Điều 1. Chi 5 triệu."), (new, "Điều 1. Chi 7 triệu.")):
            tx.connection.execute(wordings.insert().values(resolution=old, amending=by, text=text))
        task = tx.connection.execute(tasks.select().filter_by(source="promise")).one()
        said = {"claim": "partly_done", "text": "Đã lắp", "notation": "1/BC"}
        report = task_reports.draft(tx, task.id, Body(task.body, None), on_paper=True, **said)
        for file in files:
            attach(tx, reports.name, report, file, "zztentep.jpg")
        task_reports.send(tx, report)
        task_reports.judge(tx, report, accepted=True)
        first = evidence_of(tx.connection, [report])[0]
        tx.connection.execute(
            proofs.insert().values(attachment=first.id, title="Ống", file=first.file)
        )


def data_key(papers: Papers) -> dict[str, str]:
    secret = keys.new_secret()
    with papers.change() as tx:
        keys.add(tx, secret, "zzkhoa", "data")
    return {"x-api-key": secret}
