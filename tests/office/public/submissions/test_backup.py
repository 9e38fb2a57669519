"""A backup holds sealed submissions, and verifies after one was erased."""

import shutil

import pytest

from hub.auth.keys import load_key
from office.casework.feedback.intake import CITIZEN
from office.kit.changes import change
from office.public.submissions import store
from office.public.submissions.files import files_of, read_sealed, save_sealed
from office.public.submissions.retention import erase_content
from tests.nghitruong.cli.conftest import hub
from tests.nghitruong.cli.typed import asked, done
from tests.office.sessions.documents.papers import papers_in
from tests.portal.sending import PDF

__all__ = ["hub"]


@pytest.mark.long
def test_a_restored_submission_opens_with_the_old_keys(hub, tmp_path_factory):
    hub.prepare()
    stick, back = tmp_path_factory.mktemp("stick"), tmp_path_factory.mktemp("back") / "data"
    with papers_in(hub.data) as papers:
        keys, now = papers.settings.keys_dir, hub.clock.now()
        load_key(keys)
        for key in ("kept", "erased"):
            file = save_sealed(papers.office, papers.settings, PDF, now)
            sent = {"content": store.Content(text=key), "language": "vi", "files": [file]}
            new = store.NewSubmission(track="note", key=key, at=now, **sent)
            with change(papers.office, CITIZEN, now) as tx:
                store.add(tx.connection, store.key_of(papers.settings), new)
                erase_content(tx.connection, [2], now)
    done(asked("backup", "--data", hub.data, stick))
    done(asked("restore", "--data", back, stick))
    done(asked("verify", "--data", back))
    with papers_in(back) as papers, papers.office.connect() as connection:
        shutil.copytree(keys, papers.settings.keys_dir, dirs_exist_ok=True)
        seal = store.key_of(papers.settings)
        texts = [store.unseal(seal, store.get(connection, id).content).text for id in (1, 2)]
        assert texts == ["kept", ""]
        assert read_sealed(papers.settings, files_of(connection, 1)[0].file) == PDF
