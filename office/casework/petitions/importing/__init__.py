"""Takes petitions from the tables that offices keep."""
