"""Discussion groups: their rooms, their leaders, and which delegates belong to each."""
