"""These tests call tesseract without the child process that sets its limits."""

import pytest


@pytest.fixture(autouse=True)
def one_ocr_thread(monkeypatch):
    monkeypatch.setenv("OMP_THREAD_LIMIT", "1")
