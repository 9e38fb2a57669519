"""`restore` warns of the documents that were exchanged after the backup."""

import json

import pytest

from office.kit.database.engine import open_office
from office.papers.exchange.tables import inbox, outbox
from tests.nghitruong.cli.typed import asked, done

WARNING = "document exchange"


@pytest.fixture
def data(hub):
    hub.prepare()
    hub.engine.dispose()
    return hub.data


def backed_up(data, stick, name="nghitruong-20261208T101500"):
    made = json.loads(done(asked("backup", "--data", data, stick, "--json")))
    return (stick / made["copy"]).rename(stick / name)


@pytest.mark.slow
@pytest.mark.parametrize(
    "package",
    [
        inbox.insert().values(digest="a", arrived_at=1, state="waiting"),
        outbox.insert().values(owner="hoa", queued_at=1),
    ],
    ids=["received", "sent"],
)
def test_it_names_the_hour_if_the_exchange_was_used(data, stick, tmp_path, package):
    office = open_office(data, "")
    with office.begin() as connection:
        connection.execute(package)
    office.dispose()
    said = done(asked("restore", "--data", tmp_path / "new", backed_up(data, stick)))
    assert f"{WARNING} since 10:15 on 08/12/2026" in said
    assert "send again" in said


def test_an_unused_exchange_counts_only_if_it_is_set_up(data, stick, tmp_path):
    copy = backed_up(data, stick, "renamed")
    assert WARNING not in done(asked("restore", "--data", tmp_path / "without", copy))
    (copy / "settings.toml").write_text('exchange_organ_id = "H99.01"\nexchange_folder = "trays"\n')
    said = done(asked("restore", "--data", tmp_path / "with", copy))
    assert f"{WARNING} since this backup was made" in said
