"""The demonstration's made-up documents."""
