"""What `test_editing.py` shares with other tests."""

from tests.office.papers.paperwork.in_word import (
    edited,
)


def finished_in_word(clerk, path, changes):
    return edited(clerk.open(f"{path}/file?as=docx").content, changes)
