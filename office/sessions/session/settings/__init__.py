"""The rules that a body sets once, and the exceptions of one meeting."""
