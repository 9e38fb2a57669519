"""What a citizen sees and does after reporting a problem on site."""
