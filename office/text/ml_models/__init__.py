"""The machine-learning models for speech and similar texts: installing, finding and loading."""
