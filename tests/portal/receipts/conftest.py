"""The portal with the form of `notes.py`."""

import pytest

from office.public.submissions.tracks import tracks
from tests.portal.receipts.notes import NOTE, SECRET_NOTE, serve_notes


@pytest.fixture
def notes(public, monkeypatch):
    for track in (NOTE, SECRET_NOTE):
        monkeypatch.setitem(tracks(), track.name, track)
    serve_notes(public)
    return public
