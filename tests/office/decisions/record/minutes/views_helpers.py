"""What `test_views.py` shares with other tests."""

import io

import docx


def in_word(content, old, new):
    file, saved = docx.Document(io.BytesIO(content)), io.BytesIO()
    for run in (run for paragraph in file.paragraphs for run in paragraph.runs):
        if old in run.text:
            run.text = run.text.replace(old, new)
    file.save(saved)
    return saved.getvalue()
