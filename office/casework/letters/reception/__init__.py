"""The reception of citizens by delegates: the schedule, each day's queue, and the register."""
