"""The guest register: who is invited for which day, and their replies."""
