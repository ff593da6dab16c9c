"""Decodes HEIC photos with the system's libheif, through the C functions that every version since 1.15 has.

The file is untrusted, so this runs in a sandboxed subprocess.

The system's library gets security fixes with the system, and `ctypes` needs no compiler. The wheels of `pillow-heif`
and PyAV contain the encoder x265, whose licence (GPL) does not fit ours, and `pi-heif` is discontinued.
"""

from __future__ import annotations

import ctypes
from collections.abc import Iterator
from contextlib import ExitStack
from ctypes import POINTER, byref, c_char_p, c_int, c_size_t, c_void_p
from functools import cache
from typing import Any, Final

from PIL import Image

from chassis.formats.errors import FileRefused, NoHeicDecoder
from chassis.util import libheif

_COLOURSPACE_RGB: Final = 1
_CHROMA_RGB, _CHROMA_RGBA = 10, 11
_CHANNEL_INTERLEAVED: Final = 10

_ALPHA: Final = (b"urn:mpeg:hevc:2015:auxid:1", b"urn:mpeg:mpegB:cicp:systems:auxiliary:alpha")
_HEADER: Final = 8
"""The length of a box's size and type (ISO 14496-12, 4.2)."""
_FULL_HEADER: Final = 12
"""Some boxes also have a version and flags."""


class _Error(ctypes.Structure):
    _fields_ = (("code", c_int), ("subcode", c_int), ("message", c_char_p))


_FUNCTIONS: Final[dict[str, tuple[Any, ...]]] = {
    # the type of the result, then those of the arguments
    "heif_init": (_Error, c_void_p),
    "heif_context_alloc": (c_void_p,),
    "heif_context_free": (None, c_void_p),
    "heif_context_set_max_decoding_threads": (None, c_void_p, c_int),
    "heif_context_read_from_memory_without_copy": (_Error, c_void_p, c_char_p, c_size_t, c_void_p),
    "heif_context_get_primary_image_handle": (_Error, c_void_p, POINTER(c_void_p)),
    "heif_image_handle_release": (None, c_void_p),
    "heif_image_handle_get_width": (c_int, c_void_p),
    "heif_image_handle_get_height": (c_int, c_void_p),
    "heif_image_handle_has_alpha_channel": (c_int, c_void_p),
    "heif_image_handle_is_premultiplied_alpha": (c_int, c_void_p),
    "heif_image_handle_get_raw_color_profile_size": (c_size_t, c_void_p),
    "heif_image_handle_get_raw_color_profile": (_Error, c_void_p, c_void_p),
    "heif_decode_image": (_Error, c_void_p, POINTER(c_void_p), c_int, c_int, c_void_p),
    "heif_image_release": (None, c_void_p),
    "heif_image_get_width": (c_int, c_void_p, c_int),
    "heif_image_get_height": (c_int, c_void_p, c_int),
    "heif_image_get_plane_readonly": (c_void_p, c_void_p, c_int, POINTER(c_int)),
}


def decode(content: bytes, max_pixels: int) -> Image.Image:
    """Return the main picture of a HEIC file with 8 bits for each colour, and with its colour profile.

    The picture is upright: libheif applies the file's rotation and mirroring, which the Exif data only repeats. Raise
    `FileRefused` or `ValueError`.
    """
    heif, content = _library(), _without_extra_references(content)
    with ExitStack() as cleanup:
        context, handle = heif.heif_context_alloc(), c_void_p()
        cleanup.callback(heif.heif_context_free, context)
        # decoding tiles in parallel has had race conditions, and would take several cores from the gateway
        heif.heif_context_set_max_decoding_threads(context, 0)
        heif.heif_context_read_from_memory_without_copy(context, content, len(content), None)
        heif.heif_context_get_primary_image_handle(context, byref(handle))
        cleanup.callback(heif.heif_image_handle_release, handle)
        if heif.heif_image_handle_get_width(handle) * heif.heif_image_handle_get_height(handle) > max_pixels:
            raise FileRefused("image-size")
        picture = _pixels(heif, handle)
        if length := heif.heif_image_handle_get_raw_color_profile_size(handle):
            profile = ctypes.create_string_buffer(length)
            heif.heif_image_handle_get_raw_color_profile(handle, profile)
            picture.info["icc_profile"] = profile.raw
        return picture


def _pixels(heif: ctypes.CDLL, handle: c_void_p) -> Image.Image:
    mode, chroma = ("RGBA", _CHROMA_RGBA) if heif.heif_image_handle_has_alpha_channel(handle) else ("RGB", _CHROMA_RGB)
    layout = "RGBa" if mode == "RGBA" and heif.heif_image_handle_is_premultiplied_alpha(handle) else mode
    image, stride = c_void_p(), c_int()
    heif.heif_decode_image(handle, byref(image), _COLOURSPACE_RGB, chroma, None)
    try:
        width = heif.heif_image_get_width(image, _CHANNEL_INTERLEAVED)
        height = heif.heif_image_get_height(image, _CHANNEL_INTERLEAVED)
        pointer = heif.heif_image_get_plane_readonly(image, _CHANNEL_INTERLEAVED, byref(stride))
        if not pointer:
            raise ValueError("the picture has no pixels")
        plane = (ctypes.c_char * (stride.value * height)).from_address(pointer)
        return Image.frombytes(mode, (width, height), memoryview(plane), "raw", layout, stride.value)
    finally:
        heif.heif_image_release(image)


@cache
def _library() -> ctypes.CDLL:
    heif = libheif.load()
    if heif is None:
        raise NoHeicDecoder
    for name, (result, *arguments) in _FUNCTIONS.items():
        function = getattr(heif, name)
        function.restype, function.argtypes = result, arguments
        if result is _Error:
            function.errcheck = _raise_error
    heif.heif_init(None)
    return heif


def _raise_error(error: _Error, *_: object) -> _Error:
    if error.code:
        raise ValueError(f"libheif error {error.code}.{error.subcode}")
    return error


def _without_extra_references(content: bytes) -> bytes:
    """Return the file without the references that attach metadata, thumbnails and auxiliary pictures to the photo.

    We need none of these. Since iOS 18, an iPhone also attaches them to an HDR version of the photo, and libheif before
    1.18, which Debian 12 has, rejects such a file. A reference is removed by giving it an unknown type, so that no
    offset in the file changes.
    """
    edited = bytearray(content)
    for meta, meta_end in _boxes(content, 0, len(content), b"meta"):
        # an alpha channel is an auxiliary picture, too, and must stay
        has_alpha = any(content.find(urn, meta, meta_end) >= 0 for urn in _ALPHA)
        kinds = (b"cdsc", b"thmb") if has_alpha else (b"cdsc", b"thmb", b"auxl")
        for iref, iref_end in _boxes(content, meta + _FULL_HEADER, meta_end, b"iref"):
            for reference, _ in _boxes(content, iref + _FULL_HEADER, iref_end, *kinds):
                edited[reference + 4 : reference + _HEADER] = b"skip"
    return bytes(edited)


def _boxes(content: bytes, start: int, end: int, *kinds: bytes) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each box of these kinds in a part of the file."""
    while (size := int.from_bytes(content[start : start + 4])) >= _HEADER and start + size <= end:
        if content[start + 4 : start + _HEADER] in kinds:
            yield start, start + size
        start += size
