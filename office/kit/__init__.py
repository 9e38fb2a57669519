"""What all slices of the office share."""
