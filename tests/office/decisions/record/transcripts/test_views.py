"""A secretary corrects, confirms, types and finds speeches; a secret takes its words with it."""

import re
from pathlib import Path

import pytest
from msgspec.structs import replace
from sqlalchemy import Engine, select

from db.engine import OFFICE_FILE, write
from hub.clock import localtime
from hub.meeting.base import Role
from nghitruong.demo.office.transcripts import MAKE_UP
from office.decisions.record.drafting.wording import SpeechText
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.erasure import OVERWRITE
from office.decisions.record.transcripts.model import FILES
from office.decisions.record.transcripts.queries import speech_texts
from office.decisions.record.transcripts.rules import spread
from office.decisions.record.transcripts.speeches import Speech
from office.decisions.record.transcripts.tables import Origin
from office.kit.changes import change
from office.kit.jobs import Job, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.jobs.worker import Worker
from office.kit.search.tables import search_terms
from office.sessions.documents.tables import paper_items
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import ADMIN, CHAIR, people, plan
from tests.office.decisions.record.recordings.recorded import held
from tests.office.decisions.record.transcripts.heard import PAGE, cut, said, speeches, work
from tests.office.decisions.record.transcripts.reciting import spoken
from tests.office.secretariat import Secretariat

pytestmark = pytest.mark.timeout(120)
TEXT = [spread(["Hộ", "thuê", "zzyzx."], 0, 2), spread(["Trưởng", "thông", "ký."], 62, 64)]


def written(office: Secretariat) -> tuple[str, str]:
    """Hold a sitting of whose two speeches the machine has written the first."""
    held(office.hub)
    first, second = speeches(office)
    cut(office, first.id, spoken())
    with office.tables() as engine, write(engine) as connection:
        storage.add(connection, first, Origin.MACHINE, TEXT, "1")
    return first.id, second.id


@pytest.mark.slow
def test_a_text_is_found_and_marked_until_it_is_confirmed(office: Secretariat) -> None:
    first, _ = written(office)
    office.hub.start()
    one, chair = office.visitor("C1"), office.visitor(CHAIR)
    page, save = f"{PAGE}/{first}", f"{PAGE}/{first}/save"
    one.open("/office")
    assert "Speeches to confirm: 1" in one.page
    one.open("/office/search?q=truong+thong")
    assert "minute 1:02 · Machine-written, not confirmed" in one.page
    assert f"{page}?at=62" in one.page
    for visitor in (one, chair):
        visitor.open(f"{page}?at=nan")
    assert "Machine-written" in chair.page
    assert "<textarea" not in chair.page
    one.follow(one.fill_in(save, act="confirm", **{"text-1": " ", "text-2": "Trưởng <thôn> ký."}))
    assert said(office) == {first: SpeechText("Trưởng <thôn> ký.", confirmed=True)}
    one.open("/office/search?q=truong+thon")
    assert "minute 1:02 · Confirmed" in one.page
    for visitor, words in ((one, "truong+thong"), (office.visitor(ADMIN), "truong+thon")):
        visitor.open(f"/office/search?q={words}")
        assert page not in visitor.page


@pytest.mark.slow
def test_colleagues_lose_nothing_of_each_other(office: Secretariat) -> None:
    first, _ = written(office)
    office.hub.start()
    one, other, save = office.visitor("C1"), office.visitor("C1"), f"{PAGE}/{first}/save"
    for visitor in (one, other):
        visitor.open(f"{PAGE}/{first}")
    one.follow(one.fill_in(save, **{"text-2": "Trưởng <thôn> ký."}))
    assert '<ins><span data-at="62.67">&lt;thôn&gt;</span></ins>' in one.page
    stale = other.page
    for fields in ({"text-2": "Trưởng xóm ký."}, {"act": "confirm"}, {"act": "again"}):
        other.page = stale
        assert other.fill_in(save, **fields).status_code == 422
        assert fields.get("text-2", "has just changed") in other.page
    for _ in range(2):
        other.page = stale
        other.follow(other.fill_in(save, **{"text-1": "Hộ thuê đất."}))
    assert said(office) == {first: SpeechText("Hộ thuê đất. Trưởng <thôn> ký.", confirmed=False)}


@pytest.mark.slow
def test_without_a_model_speeches_are_typed(office: Secretariat) -> None:
    first, second = written(office)
    office.hub.start()
    clerk, save = office.visitor("C1"), f"{PAGE}/{second}/save"
    clerk.open("/office/sessions/1/recordings")
    assert "No speech model is installed. Ask an administrator" in clerk.page
    assert "/office/admin/models" not in clerk.page
    clerk.open(f"{PAGE}/{second}")
    blank, report = clerk.page, " ".join(["Đường liên xã xuống cấp."] * 1_500)
    for whole, status in ((" \n", 422), (report, 303), (report, 303), ("Lời khác", 422)):
        clerk.page = blank
        assert clerk.fill_in(save, whole=whole).status_code == status
    assert "Lời khác" in clerk.page
    assert said(office)[second] == SpeechText(report, confirmed=True)
    clerk.open(f"{PAGE}/{first}")
    clerk.follow(clerk.fill_in(f"{PAGE}/{first}/save", act="again"))
    assert first not in said(office)


@pytest.mark.slow
def test_a_secret_takes_its_words_with_it(office: Secretariat) -> None:
    _, second = written(office)
    office.hub.start()
    clerk, save = office.visitor("C1"), f"{PAGE}/{second}/save"
    clerk.open(f"{PAGE}/{second}")
    assert is_on_disk(office, b"zzyzx")
    with office.tables() as engine:
        with change(engine, THE_HUB, 1) as tx:
            tx.insert(paper_items, session=1, item="2")
        assert said(office) == {}
        assert clerk.fill_in(save, whole="Bí mật").is_client_error
        assert clerk.open(f"{PAGE}/{second}").is_client_error
        office.hub.kill()
        with write(engine) as connection:  # the hub's worker may have died with the job in hand
            enqueue(connection, OVERWRITE)
        Worker(engine, office.hub.doors.settings, [OVERWRITE]).run_due()
    assert not is_on_disk(office, b"zzyzx")


@pytest.mark.slow
def test_an_administrator_is_led_to_the_models(office: Secretariat) -> None:
    roles = (Role.CLERK, Role.ADMINISTRATOR)
    staff = tuple(replace(one, roles=roles) if one.id == ADMIN else one for one in people())
    administrator = office.opens(plan(people=staff)).visitor(ADMIN)
    administrator.open("/office/sessions/1/recordings")
    assert 'href="/office/admin/models">Open the models page' in administrator.page
    assert "Ask an administrator" not in administrator.page


def is_on_disk(office: Secretariat, word: bytes) -> bool:
    return any(word in one.read_bytes() for one in office.hub.data.glob(f"{OFFICE_FILE}*"))


@pytest.mark.slow
def test_a_broken_model_and_made_up_words_are_called_so(
    office: Secretariat, tmp_path: Path
) -> None:
    held(office.hub)
    first, _ = speeches(office)
    cut(office, first.id, spoken())
    (broken := tmp_path / "broken").mkdir()
    for name in FILES:
        (broken / name).write_text("{}")
    work(office, broken)
    office.hub.environment["NGHITRUONG_SPEECH_MODEL"] = "broken"
    office.hub.start()
    clerk = office.visitor("C1")
    clerk.open(f"{PAGE}/progress")
    assert "The model does not run" in clerk.page
    with office.tables() as engine:
        MAKE_UP.run(_job(office, engine))
    clerk.open(f"{PAGE}/{first.id}")
    assert "Nobody said it" in clerk.page
    assert len(re.findall("data-doubt=", clerk.page)) == 2
    sound = f"{PAGE}/{first.id}/sound"
    assert f'src="{sound}"' in clerk.page
    assert clerk.browser.get(sound, headers={"range": "bytes=0-2"}).content == b"ID3"


def _job(office: Secretariat, engine: Engine) -> Job:
    given = {"office": engine, "settings": office.hub.doors.settings, "args": SessionArgs(1)}
    return Job(id=0, owner=None, done=0, now=0, progress=lambda *_: None, **given)


@pytest.mark.both_databases
def test_a_mark_on_an_item_above_erases_and_bars_a_text(office_db: Engine) -> None:
    alike = {"sitting": "B1", "speaker": "A", "kind": "", "began": localtime(0), "seconds": 1}
    below = Speech(session=1, id="7", item="2a", under=("2", "2a"), **alike)
    beside = Speech(session=1, id="9", item="21", under=("21",), **alike)
    with change(office_db, THE_HUB, 1) as tx:
        for speech in (below, beside):
            storage.add(tx.connection, speech, Origin.MACHINE, TEXT)
        tx.insert(paper_items, session=2, item="21")
        tx.insert(paper_items, session=1, item="2")
        assert storage.add(tx.connection, below, Origin.MACHINE, TEXT) is None
        assert list(speech_texts(tx.connection, 1)) == ["9"]
        assert len(tx.connection.execute(select(search_terms)).all()) == len(TEXT)
