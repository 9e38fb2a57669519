"""What `test_images.py` shares with other tests."""

import io

from PIL import ExifTags, Image


def phone_photo(format: str) -> bytes:
    """Return a photo stored on its side, a HEIC in tiles. Upright, its top right is black."""
    picture = Image.new("RGB", (256, 128), "white")
    picture.paste("black", (0, 0, 64, 32))
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = 6
    exif[ExifTags.IFD.GPSInfo] = {ExifTags.GPS.GPSAreaInformation: b"my-home"}
    picture.save(content := io.BytesIO(), format, exif=exif.tobytes(), tile_size=64)
    return content.getvalue()
