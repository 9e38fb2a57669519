"""What the council does about a task that is not done: seven steps, and explanations of delay."""
