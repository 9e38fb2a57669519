"""Screenshots become small files whose letters stay sharp."""

import io
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from PIL import Image

from tests.pictures.shots import LANGUAGES, MANUAL, OVERVIEW

MOST_BYTES = 60_000
WALL_WIDTH, WIDEST = 1280, 1366
PAPER, MARGIN, COLUMN, DESK_WIDTH = "#efe7da", 32, 560, 1000


def develop(taken: Mapping[str, list[bytes]]) -> None:
    """Write the files: the README's from three screens, the others one for each language."""
    with ThreadPoolExecutor() as pool:
        sizes = [
            pool.submit(keep_webp, shot, MANUAL / language / f"{name}.webp")
            for name, shots in taken.items()
            if name != OVERVIEW.stem
            for language, shot in zip(LANGUAGES, shots, strict=True)
        ]
        if OVERVIEW.stem in taken:
            keep_overview(*taken[OVERVIEW.stem], file=OVERVIEW)
    if sizes:
        largest = max(size.result() for size in sizes) // 1000
        print(f"  {len(sizes)} files for the manual, the largest {largest} KB", flush=True)


def opened(screenshot: bytes) -> Image.Image:
    """Return a screenshot as a picture."""
    return Image.open(io.BytesIO(screenshot)).convert("RGB")


def scaled(image: Image.Image, width: int) -> Image.Image:
    """Return a picture at another width."""
    height = round(image.height * width / image.width)
    return image.resize((width, height), Image.Resampling.LANCZOS)


def few_colours(image: Image.Image, colours: int) -> Image.Image:
    """Return a picture with a palette; a small mark keeps its colour beside large flat areas."""
    return image.quantize(colours, Image.Quantize.MAXCOVERAGE, kmeans=1, dither=Image.Dither.NONE)


def keep_webp(screenshot: bytes, file: Path) -> int:
    """Write a picture without loss if it fits, else with as many colours as do; return its size."""
    image = opened(screenshot)
    if image.width > WIDEST:
        image = scaled(image, WALL_WIDTH)
    for colours in (None, 128, 64, 40):
        packed = io.BytesIO()
        chosen = image if colours is None else few_colours(image, colours)
        chosen.save(packed, "WEBP", lossless=True, quality=75, method=4)
        if packed.tell() <= MOST_BYTES:
            break
    file.parent.mkdir(parents=True, exist_ok=True)
    return file.write_bytes(packed.getvalue())


def keep_overview(wall: bytes, desk: bytes, tablet: bytes, file: Path) -> None:
    """Write the README's picture: wall over tablet, the desk beside them."""
    upper, lower = scaled(opened(wall), COLUMN), scaled(opened(tablet), COLUMN)
    beside = scaled(opened(desk), DESK_WIDTH)
    size = (COLUMN + DESK_WIDTH + 3 * MARGIN, upper.height + lower.height + 3 * MARGIN)
    whole = Image.new("RGB", size, PAPER)
    whole.paste(upper, (MARGIN, MARGIN))
    whole.paste(lower, (MARGIN, upper.height + 2 * MARGIN))
    whole.paste(beside, (COLUMN + 2 * MARGIN, (whole.height - beside.height) // 2))
    few_colours(whole, 256).save(file, optimize=True)
