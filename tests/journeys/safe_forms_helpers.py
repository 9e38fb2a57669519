"""What `test_safe_forms.py` shares with other tests."""

from pathlib import Path

PICTURES = Path(__file__).resolve().parents[2] / "artefacts/forms"
PATH = "/office/guests/new"  # the careless page borrows this one's access rule
