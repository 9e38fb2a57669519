"""The refusals that a user is meant to see, from the rules of a sitting and from every page."""

NOT_FOUND = "doors.no_page"  # the reason of `NotFound`


class UserError(Exception):
    """An expected refusal that changes nothing. `reason` is a catalogue key shown to the user."""

    def __init__(self, reason: str, **values: str | int) -> None:
        super().__init__(reason)
        self.reason = reason
        self.values = values


class NotFound(UserError):
    """Something does not exist, or this user may not know that it does. A page answers 404."""

    def __init__(self) -> None:
        super().__init__(NOT_FOUND)
