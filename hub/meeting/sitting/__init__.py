"""Session and sittings: who attends and where, closed times, groups, notices and the clock."""
