"""What a citizen sees and does after reporting."""
