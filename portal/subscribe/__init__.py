"""Follow a petition, a commune, a delegate or a topic: subscribe, confirm and stop."""
