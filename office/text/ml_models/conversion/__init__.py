"""Converts published models to the format of CTranslate2, without PyTorch."""
