"""The agenda, its versions and time budget, and what the chair is advised to do next."""
