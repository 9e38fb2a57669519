"""One field reads a time of day in every way that people type it."""

import pytest

from office.kit.forms import Form
from office.kit.forms.hour_field import HourField


class HourForm(Form):
    hour = HourField("office.starts")


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        ("7:30", "07:30"),
        ("7h30", "07:30"),
        ("7G30", "07:30"),
        ("7.30", "07:30"),
        ("7,30", "07:30"),
        ("7 : 30", "07:30"),
        ("7:", "07:00"),
        ("07:30:15", "07:30"),
        ("7 giờ 30 phút", "07:30"),
        ("0", "00:00"),
        ("14", "14:00"),
        ("1 4h", "14:00"),
        ("2 giờ chiều", "14:00"),
        ("14h chiều", "14:00"),
        ("7 giờ rưỡi tối", "19:30"),
        ("2:15 pm", "14:15"),
        ("từ 8h đến 9h", "08:00"),
    ],
)
def test_a_typed_hour_is_stored_in_one_form(typed, stored):
    form = HourForm("vi", {"hour": typed})
    assert form.validate()
    assert form.hour.data == stored


@pytest.mark.parametrize("typed", ["chiều", "24", "25h", "7h60", "730", "-"])
def test_anything_else_is_refused_and_quoted(typed):
    form = HourForm("vi", {"hour": typed})
    assert not form.validate()
    assert f"“{typed}”" in form.hour.errors[0]
