"""What `test_word.py` shares with other tests."""

import io


def saved(file):
    file.save(made := io.BytesIO())
    return made.getvalue()
