"""What `test_golden.py` shares with other tests."""

from tests.hub.golden.journals import FOLDER

JOURNALS = sorted(path for path in FOLDER.glob("*.jsonl") if ".seen" not in path.name)
