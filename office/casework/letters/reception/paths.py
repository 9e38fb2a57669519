"""The addresses of the reception."""

PATH = "/office/reception"
DAYS = f"{PATH}/days"
VISITS = f"{PATH}/visits"
SCHEDULE = f"{PATH}/schedule"
REGISTER = f"{PATH}/register"
OWN = "/my/reception"
