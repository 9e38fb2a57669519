"""Downloads over a network that fails."""

import socket

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from office.kit.jobs import Retry
from office.kit.jobs.kinds import Interrupted
from office.text.ml_models.download import download
from tests.office.text.ml_models.published import WEIGHTS


def fetch(settings, choice, progress=lambda *_: None):
    download(settings, choice, settings.models_dir, progress)
    return {file.name: file.read_bytes() for file in settings.models_dir.iterdir()}


@pytest.mark.parametrize(("ranges", "start"), [(True, 1000), (False, 0)])
def test_a_broken_download_continues(settings, server, ranges, start):
    server.ranges = ranges
    server.once[WEIGHTS] = server.files[WEIGHTS][:1000]
    with pytest.raises(Retry, match="interrupted"):
        fetch(settings, server.choice)
    reports = []
    assert fetch(settings, server.choice, lambda *report: reports.append(report)) == server.files
    assert server.sent[3:] == [(WEIGHTS, start)]
    assert reports[-1] == (sum(map(len, server.files.values())),) * 2


def test_cancelling_stops_it(settings, server):
    def cancel(done, _total):
        if done:
            raise Interrupted

    with pytest.raises(Interrupted):
        fetch(settings, server.choice, cancel)
    assert server.sent == [("config.json", 0)]


def test_a_pinned_checksum_beats_the_servers(settings, server):
    server.files[WEIGHTS] = b"another model"
    with pytest.raises(UserError, match="wrong_checksum"):
        fetch(settings, server.choice)


@pytest.mark.parametrize("name", [WEIGHTS, "config.json"])
def test_without_one_the_servers_checksum_counts(settings, server, name):
    choice = replace(server.choice, files=dict.fromkeys(server.files, ""))
    server.once[name] = server.files[name][::-1]
    with pytest.raises(UserError, match="wrong_checksum"):
        fetch(settings, choice)
    assert fetch(settings, choice) == server.files


@pytest.mark.parametrize(
    ("status", "reason"), [(403, "not_available"), (503, "unavailable"), (200, "web_page")]
)
def test_a_refusal_is_explained(settings, server, status, reason):
    server.status = status
    with pytest.raises(UserError, match=reason) as caught:
        fetch(settings, server.choice)
    assert isinstance(caught.value, Retry) == (status == 503)


def test_no_internet(settings, server):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        with pytest.raises(Retry, match="offline"):
            fetch(replace(settings, models_url=url), server.choice)


def test_a_full_disk_is_noticed_first(settings, server):
    with pytest.raises(UserError, match="no_room"):
        fetch(replace(settings, files_spare_mb=1 << 40), server.choice)
    assert not server.sent
