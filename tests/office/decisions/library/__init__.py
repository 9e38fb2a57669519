"""The library of acts."""
