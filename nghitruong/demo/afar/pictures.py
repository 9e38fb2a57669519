"""What the made-up cameras see: a study at home, a commune's room, the hall."""

from typing import NamedTuple

from PIL import Image, ImageDraw

from nghitruong.demo.cast import Scene

WIDTH, HEIGHT = 320, 180  # of the grid that everything is placed on
FINE = 6  # drawn twice as large as it is sent, for smooth edges
SKIN, NECK, HAIR, SHIRT, LIPS = "#c99c76", "#b98b66", "#1d1713", "#e9e4da", "#6e3028"
COATS = ("#2d3442", "#7d3e2d", "#3b5672", "#33544e", "#6c3a5a", "#55493d", "#3d4837")
Box = tuple[float, float, float, float]


class Pose(NamedTuple):
    """How far heads lean and a mouth is open, in few steps: equal poses are drawn once."""

    lean: int = 0
    mouth: int = 0
    blinks: bool = False

    def of_neighbour(self, place: int) -> Pose:
        """Return the pose of somebody who listens beside the speaker."""
        return Pose(self.lean * (-1, 0, 1)[place % 3])


class Pen(NamedTuple):
    """Draws around a point, at a scale."""

    paper: ImageDraw.ImageDraw
    x: float = 0
    y: float = 0
    scale: float = FINE

    def at(self, x: float, y: float, scale: float = 1) -> Pen:
        return Pen(self.paper, self.x + x * self.scale, self.y + y * self.scale, self.scale * scale)

    def box(self, box: Box, colour: str) -> None:
        self.paper.rectangle(self._placed(box), colour)

    def oval(self, box: Box, colour: str) -> None:
        self.paper.ellipse(self._placed(box), colour)

    def dome(self, box: Box, colour: str) -> None:
        self.paper.chord(self._placed(box), 180, 360, colour)

    def shape(self, corners: tuple[float, ...], colour: str) -> None:
        self.paper.polygon(self._placed(corners), colour)

    def _placed(self, values: tuple[float, ...]) -> list[float]:
        return [(self.x, self.y)[at % 2] + value * self.scale for at, value in enumerate(values)]


def draw_picture(scene: Scene, pose: Pose) -> Image.Image:
    """Return one picture of 960 by 540."""
    image = Image.new("RGB", (WIDTH * FINE, HEIGHT * FINE))
    {"home": _draw_home, "room": _draw_room, "hall": _draw_hall}[scene](
        Pen(ImageDraw.Draw(image)), pose
    )
    return image.reduce(2)


def _draw_home(pen: Pen, pose: Pose) -> None:
    pen.box((0, 0, WIDTH, HEIGHT), "#d0c3ad")
    pen.box((236, 0, WIDTH, 118), "#dfe3da")
    for bar in ((276, 0, 280, 118), (236, 56, WIDTH, 60), (18, 16, 88, 108)):
        pen.box(bar, "#b8a78b")
    for shelf, left in ((45, 24), (75, 52)):
        pen.box((18, shelf, 88, shelf + 3), "#9d8a6e")
        for at, high in enumerate((15, 20, 13, 17)):
            pen.box((left + 7 * at, shelf - high, left + 7 * at + 5, shelf), "#805c46")
    _draw_person(pen.at(160, HEIGHT, 1.1), pose, 3)


def _draw_room(pen: Pen, pose: Pose) -> None:
    pen.box((0, 0, WIDTH, HEIGHT), "#aab3b4")
    pen.box((96, 10, 224, 36), "#7d2a23")
    pen.box((112, 21, 208, 25), "#e8cb84")
    for place, look in enumerate((1, 0, 6)):
        seat = pen.at(64 + 96 * place, 152, 0.7)
        _draw_person(seat, pose if place == 1 else pose.of_neighbour(place), look)
        seat.shape((36, 0, 39, 0, 28, -32, 25, -31), HAIR)
        seat.oval((22, -38, 30, -28), HAIR)
    pen.box((0, 151, WIDTH, HEIGHT), "#6d4b37")


def _draw_hall(pen: Pen, pose: Pose) -> None:
    pen.box((0, 0, WIDTH, HEIGHT), "#5b3931")
    pen.box((0, 0, WIDTH, 32), "#6e473b")
    for left in range(16, WIDTH, 32):
        pen.box((left, 0, left + 2, 32), "#825748")
    for seats, desk, scale in ((9, 68, 0.26), (7, 110, 0.35), (5, 166, 0.48)):
        for place in range(seats):
            own = pose if (seats, place) == (5, 2) else pose.of_neighbour(place)
            _draw_person(pen.at(WIDTH * (place + 0.5) / seats, desk, scale), own, place + seats + 1)
        pen.box((0, desk, WIDTH, desk + 14), "#7c4c31")


def _draw_person(pen: Pen, pose: Pose, look: int) -> None:
    """Draw somebody upwards from the edge of their table; odd looks have long hair."""
    head = pen.at(pose.lean * 0.7, -94 + abs(pose.lean) * 0.3)
    if look % 2:
        head.dome((-31, -34, 31, 130), HAIR)
    pen.dome((-62, -58, 62, 58), COATS[look % len(COATS)])
    pen.shape((-15, -57, 15, -57, 0, -22), SHIRT)
    pen.oval((-10, -84, 10, -49), NECK)
    head.oval((-25, -35, 25, 14), HAIR)
    head.oval((-21, -24, 21, 28), SKIN)
    head.dome((-21, -30, 21, 4), HAIR)
    lid = 0.4 if pose.blinks else 2
    for eye in (-8 + pose.lean * 0.4, 8 + pose.lean * 0.4):
        head.oval((eye - 2, -lid, eye + 2, lid), HAIR)
    head.oval((-5.5, 14 - pose.mouth * 0.5, 5.5, 15.5 + pose.mouth * 2), LIPS)
