"""A simulator of the axis, on which made-up bodies answer.

The axis is the government's service that carries documents between bodies.
"""
