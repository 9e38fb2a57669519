"""Audio and video across networks that change, lose packets or translate addresses."""
