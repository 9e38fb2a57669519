"""Printed sheets for when the screens fail, and the entry of counts made on paper."""
