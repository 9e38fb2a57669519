"""What `test_pages.py` shares with other tests."""

SUBJECT, PATH = "sample:1", "/office/papers/sample/1"
