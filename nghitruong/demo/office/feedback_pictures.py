"""Drawn stand-ins for the photos of the demonstration."""

import io

_FAULTS = {"road": "#3f382f", "water": "#6f98a8", "waste": "#77703c"}


def picture(kind: str, *, mended: bool) -> io.BytesIO:
    """Return a village road with its fault, or with the patch over it."""
    from PIL import Image, ImageDraw

    image, result = Image.new("RGB", (720, 480), "#cfd3cc"), io.BytesIO()
    pen = ImageDraw.Draw(image)
    pen.rectangle((0, 190, 720, 480), "#97a07a")
    pen.rectangle((40, 120, 170, 200), "#b99c84")
    pen.polygon(((25, 122), (105, 75), (185, 122)), "#7d5a48")
    pen.line((600, 205, 600, 100), "#6e6154", 10)
    pen.ellipse((550, 45, 650, 135), "#6c7c55")
    pen.polygon(((0, 480), (300, 190), (420, 190), (720, 480)), "#8d8579")
    if mended:
        pen.polygon(((215, 350), (410, 340), (440, 425), (170, 435)), "#6a655d")
    else:
        pen.ellipse((190, 345, 420, 425), _FAULTS.get(kind, "#55493c"))
    image.save(result, "JPEG", quality=80)
    return result
