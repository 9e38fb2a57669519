"""What `test_repeats.py` shares with other tests."""

from office.decisions.record.drafting.minutes import draft


def texts(account):
    lines = draft(account)
    assert len({line.key for line in lines}) == len(lines)
    return {line.key: line.text for line in lines}
