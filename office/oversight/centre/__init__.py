"""The command centre: six kinds of work counted by one rule, and the list behind each figure."""
