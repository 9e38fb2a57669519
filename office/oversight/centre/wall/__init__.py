"""The command centre's wall: all work at a glance from five metres."""
