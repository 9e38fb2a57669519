"""Plays a council's year with random people, and checks what must always hold."""
