"""`Slant`: the turned rectangle around a line of text that is not level."""

import math
from dataclasses import dataclass

import cv2
import numpy as np

STEEPEST_UP = 80  # degrees; a steeper line is a column, which is read downwards


@dataclass(frozen=True)
class Slant:
    """A line with its middle at (x, y); all but the angle in pixels.

    degrees  by which it is turned clockwise, -80 to 100
    """

    x: float
    y: float
    length: float
    height: float
    degrees: float

    @classmethod
    def around(cls, points: np.ndarray) -> "Slant":
        """The smallest one around points (n, 1, 2), as x and y."""
        (x, y), (first, second), degrees = cv2.minAreaRect(points)
        degrees += 90 * (first < second)
        return cls(x, y, max(first, second), min(first, second), (degrees + STEEPEST_UP) % 180 - STEEPEST_UP)

    def expanded(self, margin: float) -> "Slant":
        """With so many pixels more on every side."""
        return Slant(self.x, self.y, self.length + 2 * margin, self.height + 2 * margin, self.degrees)

    def scaled(self, factor: float) -> "Slant":
        """The same in a picture that is larger by a factor."""
        return Slant(self.x * factor, self.y * factor, self.length * factor, self.height * factor, self.degrees)

    def corners(self) -> np.ndarray:
        """float32 (4, 2), as x and y."""
        return np.asarray(cv2.boxPoints(((self.x, self.y), (self.length, self.height), self.degrees)))

    def offset(self, other: "Slant") -> tuple[float, float]:
        """Pixels by which the middle of another one is away: along this line, and across it."""
        x, y, angle = other.x - self.x, other.y - self.y, math.radians(self.degrees)
        return abs(x * math.cos(angle) + y * math.sin(angle)), abs(y * math.cos(angle) - x * math.sin(angle))
