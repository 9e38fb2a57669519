"""What the office makes public on the portal."""
