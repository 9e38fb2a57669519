"""Elections, confidence ratings and their ballot sheets."""
