"""What `test_views.py` shares with other tests."""

import pytest

on_sqlite = pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
