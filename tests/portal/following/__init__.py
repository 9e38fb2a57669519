"""What a citizen sees afterwards."""
