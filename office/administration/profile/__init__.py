"""The pages on which a council says who it is and which modules it uses."""
