"""The made-up registers, which the demonstration's resolutions continue."""

from datetime import date

import pytest

from nghitruong.demo.office.incoming import add_demo_arrivals
from nghitruong.demo.office.outgoing import add_demo_papers
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.registers.desk import IN, OUT, clerk_on, read


@on_sqlite
@pytest.mark.parametrize("day", [date(2026, 12, 10), date(2034, 1, 1)])
def test_the_made_up_registers_go_on_from_real_looking_numbers(backoffice, day):
    clerk = clerk_on(backoffice, day)
    add_demo_papers(backoffice.site)
    add_demo_arrivals(backoffice.site)
    assert "Sở Xây dựng từ chối" in read(clerk, OUT)
    numbers = read(clerk, f"{OUT}/numbers")
    assert f"32/{day.year}/NQ-HĐND" in numbers
    assert "119/NQ-HĐND" in numbers
    assert "Số đến tiếp theo: 4216" in read(clerk, IN)
