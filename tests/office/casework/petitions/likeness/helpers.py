"""What `test_search.py` shares with other tests."""

from office.casework.petitions.likeness.jobs import OPEN_PAIRS, count_new, sweep

BRIDGE = "Cầu treo thôn 5 mục ván, học sinh đi học rất nguy hiểm."


def swept(office):
    sweep(office)
    with office.connect() as connection:
        assert count_new(connection) == 0
        return set(map(tuple, connection.execute(OPEN_PAIRS)))
