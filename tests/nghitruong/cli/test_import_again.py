"""In the shell a question ends an import, and a corrected file updates its session."""

import io
import json
import re
from pathlib import Path
from subprocess import CompletedProcess

import pytest

from hub.app.operations import change_session
from hub.batch import EMPTY_CHECKPOINT
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.sitting.session import OpenSitting, PlanSession
from tests.hub.meeting.sentences import CHAIR, plan
from tests.hub.served import Hub
from tests.nghitruong.cli.import_helpers import events
from tests.nghitruong.cli.typed import asked, done, stopped
from tests.office.secretariat import ONE, secretariat
from tests.office.sessions.session.importing.lists import LIST, PROGRAMME, UNSURE
from tests.office.sessions.session.importing.views_helpers import session_file
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until


def imports(data: Path, texts: list[str], *more: str) -> CompletedProcess[str]:
    files = [data / f"tep{at}.csv" for at in range(len(texts))]
    for file, text in zip(files, texts, strict=True):
        file.write_text(text, "utf-8")
    return asked("import", "--data", data, *files, *more)


def test_a_question_ends_it_unless_answered_or_accepted(tmp_path: Path) -> None:
    both = [PROGRAMME, UNSURE]
    said = stopped(imports(tmp_path, both))
    assert all(words in said for words in ("row 6", "(likely)", "Left out", "Vị trí X"))
    assert "fits no question" in stopped(imports(tmp_path, both, "--accept", "--answer", "x=y"))
    assert not (tmp_path / "live.sqlite3").exists()
    other = re.findall(r"--answer (\S+)\]", said)[1]
    assert imports(tmp_path, both, "--answer", other).stdout == "1\n"
    assert "was updated" in imports(tmp_path, both, "--accept").stderr


def test_a_corrected_file_changes_what_changed(tmp_path: Path) -> None:
    imports(tmp_path, [PROGRAMME, LIST])
    again = json.loads(imports(tmp_path, [PROGRAMME, LIST], "--json").stdout)
    assert (again, events(tmp_path)) == ({"session": 1, "items": 3, "outcome": "unchanged"}, 1)
    longer = LIST.replace("2;Lương", "4;Mạc Hữu Duyệt;1979;Đại biểu;\n2;Lương")
    said = imports(tmp_path, [PROGRAMME.replace("9h00", "9h10"), longer]).stderr
    assert all(words in said for words in ("20 → 30", "07:30–09:10", "People added: 1"))
    assert "People changed" not in said
    assert len(done(asked("verify", "--data", tmp_path)).splitlines()) == 1


@pytest.mark.slow
def test_half_a_session_is_a_question(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(LIST.encode())))
    assert imports(tmp_path, [PROGRAMME], "-").stdout == "1\n"
    later = [PROGRAMME.replace("thứ 40", "thứ 41")]
    assert "3 will vote" in stopped(imports(tmp_path, later))
    assert "Stopped" in stopped(imports(tmp_path, later, "--answer", "people=stop"))
    assert imports(tmp_path, later, "--answer", "people=yes").stdout == "2\n"
    assert "--session N" in stopped(imports(tmp_path, [LIST]))
    assert "(3 items) stays" in stopped(imports(tmp_path, [LIST], "--session", "2"))
    assert "nothing has changed" in imports(tmp_path, [LIST], "--session", "2", "--accept").stderr


def test_the_shell_remembers_and_forgets(tmp_path: Path) -> None:
    both = [PROGRAMME, LIST]
    column = re.findall(r"\[(\S+)\] · Vị trí X", imports(tmp_path, both).stderr)[0]
    imports(tmp_path, both, "--answer", f"{column}=seat")
    assert "B09 → B10" in imports(tmp_path, [PROGRAMME, LIST.replace("B09", "B10")]).stderr
    imports(tmp_path, both, "--forget")
    assert f"[{column}]" in imports(tmp_path, both).stderr


def test_a_session_that_has_begun_is_not_doubled_by_accepting(hub: Hub) -> None:
    hub.prepare(None, (CHAIR, OpenSitting(sitting="B1")))
    same = [session_file(session={"name": plan().session.name}).decode()]
    for more in (["--accept"], ["--session", "1"]):
        assert "has begun" in stopped(imports(hub.data, same, *more))
    assert imports(hub.data, same, "--answer", "begun=separate").stdout == "2\n"


def test_what_happened_since_the_look_is_not_overwritten(hub: Hub) -> None:
    hub.prepare()
    with pytest.raises(UserError, match="changed_meanwhile"):
        change_session(
            hub.engine, 1, EMPTY_CHECKPOINT, CommandContext(HUB_ACTOR, 1), PlanSession(plan=plan())
        )


@pytest.mark.slow
@pytest.mark.usefixtures("bundled")
def test_a_running_hub_follows_the_update(tmp_path: Path) -> None:
    with secretariat(tmp_path) as office:
        clerk = office.opens().visitor("C1")
        update = office.hub.data, [PROGRAMME, LIST], "--session", "1"
        assert "The file has 3 delegates" in stopped(imports(*update))
        said = imports(*update, "--answer", "fewer=yes")
        assert said.stdout == "1\n"
        assert "3 delegates vote · Presiding: Tôn Thất Khiêm" in said.stderr
        assert "Vote from now on\n  Tôn Thất Khiêm, " in said.stderr
        assert said.stderr.index("No longer vote") < said.stderr.index("People added")
        wait_until(lambda: "Tôn Thất Khiêm" in clerk.open(f"{ONE}/people").text, PATIENCE)
        assert office.account("DB001").name == "Tôn Thất Khiêm"
