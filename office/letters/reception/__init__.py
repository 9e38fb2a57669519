"""The reception of citizens: the schedule, the day with its numbers, and the register."""
