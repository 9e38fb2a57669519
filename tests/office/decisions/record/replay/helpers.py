"""What `test_views.py` shares with other tests."""

from tests.office.secretariat import ONE

REPLAY = f"{ONE}/replay"
