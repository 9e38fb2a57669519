"""Requests to speak, the queue, the floor, its clocks and microphones."""
