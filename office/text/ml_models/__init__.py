"""The machine-learning models for speech and similar texts: installing, finding and loading.

A *purpose* is what a model is used for: "speech" or "similarity".
"""
