"""What `test_profile.py` shares with other tests."""

from office.kit.council.profile import MODULES_PAGE, PROFILE_PAGE

NAME = "Hội đồng nhân dân xã Tân Phú"


def save_profile(clerk, name="HĐND xã tân phú", **fields):
    clerk.open(PROFILE_PAGE)
    return clerk.fill_in(PROFILE_PAGE, name=name, **fields)


def switch(clerk, **fields):
    clerk.open(PROFILE_PAGE)
    return clerk.fill_in(MODULES_PAGE, **fields)
