"""Messages to reporters."""
