"""The yearly programme of supervision, each from its delegation to its closed tasks."""
