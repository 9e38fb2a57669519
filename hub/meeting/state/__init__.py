"""What a meeting is: its state, piece by piece."""
