"""Two data folders and their archives, made once; a test that changes one takes a copy."""

from pathlib import Path

import pytest

from tests.nghitruong.cli.typed import asked, done
from tests.office.decisions.record.archive.issued import issue_all, mark_secret
from tests.office.decisions.record.archive.sessions import VI, Held, stored


@pytest.fixture(scope="session")
def plain(tmp_path_factory: pytest.TempPathFactory, bundled: None) -> Path:
    """The archive of an open session whose papers are issued; its data folder lies beside it."""
    data = stored(tmp_path_factory.mktemp("plain") / "data", Held())
    issue_all(data)
    done(asked("archive", "1", "--data", data, "--out", data.parent / "archive", **VI))
    return data.parent / "archive"


@pytest.fixture(scope="session")
def guarded(tmp_path_factory: pytest.TempPathFactory, bundled: None) -> Path:
    """The same of a session with a closed part and a secret item, of which nothing is issued."""
    data = stored(tmp_path_factory.mktemp("guarded") / "data", Held(guarded=True))
    mark_secret(data, "mat")
    done(asked("archive", "1", "--data", data, "--out", data.parent / "archive", **VI))
    return data.parent / "archive"
