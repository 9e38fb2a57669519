"""Stores photos without their metadata, and lets the centre cover parts and approve them.

A photo's `covered` is the approved copy, with faces and number plates painted over.
"""
