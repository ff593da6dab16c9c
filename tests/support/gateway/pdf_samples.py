"""Builds sample PDFs with coloured pages."""

from __future__ import annotations

import io

from PIL import Image

ID = "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71"
RED, GREEN, BLUE = (200, 30, 30), (30, 160, 60), (30, 60, 200)


def pdf(*colours: tuple[int, int, int], size: tuple[int, int] = (210, 297)) -> bytes:
    made = io.BytesIO()
    first, *others = (Image.new("RGB", size, colour) for colour in colours)
    first.save(made, "PDF", save_all=True, append_images=others)
    return made.getvalue()
