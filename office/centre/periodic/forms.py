"""The form of the mailing plan: on which days the reports go out, and to whom."""

from __future__ import annotations

import re

from office.kit.forms.fields import EmailField, Invalid, NumberField, normalize_email
from office.kit.forms.form import Form

LATEST_DAY, MOST_ADDRESSES = 28, 20


class DayField(NumberField):
    width = 2

    def parse(self, raw_value: str) -> int:
        if not 1 <= (day := super().parse(raw_value)) <= LATEST_DAY:
            raise Invalid(self, "periodic.day_wrong", most=LATEST_DAY)
        return day


class AddressesField(EmailField):
    control, longest, width = "textarea", 2000, 6

    def parse(self, raw_value: str) -> str:
        each = dict.fromkeys(filter(None, re.split(r"[\s,;<>]+", raw_value.lower())))
        if wrong := next((entry for entry in each if not normalize_email(entry)), ""):
            raise Invalid(self, "periodic.address_wrong", address=wrong)
        if len(each) > MOST_ADDRESSES:
            raise Invalid(self, "periodic.many_addresses", most=MOST_ADDRESSES)
        return "\n".join(each)


class PlanForm(Form):
    month = DayField("periodic.day_month")
    quarter = DayField("periodic.day_quarter")
    year = DayField("periodic.day_year")
    addresses = AddressesField("periodic.addresses")
