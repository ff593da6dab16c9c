"""Puts an electronic seal on a PDF, with the local certificate authority: a digital signature with a timestamp, and
with all that is needed to check it years later (PAdES, ETSI EN 319 142).

This module is imported at the first seal, because pyHanko takes half a second and 50 MB.
"""

# mypy: disable-error-code="no-untyped-call"

from __future__ import annotations

import io
from functools import cache
from pathlib import Path
from tempfile import NamedTemporaryFile

import typst
from asn1crypto import keys, pem, x509
from asn1crypto.crl import CertificateList
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.content import ImportedPdfPage
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.layout import AxisAlignment, Margins, SimpleBoxLayoutRule
from pyhanko.sign import fields, signers
from pyhanko.sign.signers.pdf_signer import DSSContentSettings, SigDSSPlacementPreference
from pyhanko.sign.timestamps.dummy_client import DummyTimeStamper
from pyhanko.stamp import StaticStampStyle
from pyhanko_certvalidator import ValidationContext
from pyhanko_certvalidator.registry import SimpleCertificateStore

from cli.local.fakes.certificate_authority import CLOCK, REVOKED, ROOT, SEAL
from gateway.printing.fonts import FONTS, wait_for_fonts

_FIELD = "seal"
_PICTURE = Path(__file__).with_name("seal.typ")
_RESERVED_BYTES = 20_000
"""How many bytes a document keeps free for its signature, which needs about half of them. Without this number, pyHanko
signs twice, the first time only to measure."""
_name = generic.pdf_name


def seal(document: bytes, page: int, box: tuple[int, int, int, int], by: str, folder: Path) -> bytes:
    """Return the document with a visible seal on one of its pages, which count from 1. `box` is its position in points,
    from the lower left. `by` is the authority whose seal it is."""
    writer = IncrementalPdfFileWriter(io.BytesIO(document))
    spec = fields.SigFieldSpec(_FIELD, on_page=page - 1, box=box, readable_field_name=by)
    fields.append_signature_field(writer, spec)
    _tag(writer, page - 1, by)
    root, own, clock = (_certificate(folder, name) for name in (ROOT, SEAL, CLOCK))
    revoked = CertificateList.load((folder / REVOKED).read_bytes())
    every = SimpleCertificateStore.from_certs([root])
    how = signers.PdfSignatureMetadata(
        field_name=_FIELD,
        name=by,
        subfilter=fields.SigSeedSubFilter.PADES,
        embed_validation_info=True,
        validation_context=ValidationContext(trust_roots=[root], crls=[revoked], other_certs=[clock]),
        # otherwise something follows the signature, and readers say that it does not cover the whole document
        dss_settings=DSSContentSettings(include_vri=False, placement=SigDSSPlacementPreference.TOGETHER_WITH_SIGNATURE),
    )
    signer = signers.SimpleSigner(own, _key(folder, SEAL), every)
    stamper = _stamper(root.dump(), clock.dump(), _key(folder, CLOCK).dump())
    made = io.BytesIO()
    with NamedTemporaryFile(suffix=".pdf") as picture:
        picture.write(_drawn(by))
        picture.flush()
        style = StaticStampStyle(
            border_width=0,
            background=ImportedPdfPage(picture.name),
            background_layout=SimpleBoxLayoutRule(AxisAlignment.ALIGN_MID, AxisAlignment.ALIGN_MID, Margins()),
        )
        sealer = signers.PdfSigner(how, signer, timestamper=stamper, stamp_style=style)
        sealer.sign_pdf(writer, bytes_reserved=_RESERVED_BYTES, output=made)
    return made.getvalue()


@cache
def _stamper(root: bytes, clock: bytes, key: bytes) -> DummyTimeStamper:
    """Return the source of timestamps with these certificates and this key. It is cached, because a new one first makes
    a timestamp on trial."""
    every = SimpleCertificateStore.from_certs([x509.Certificate.load(root)])
    return DummyTimeStamper(x509.Certificate.load(clock), keys.PrivateKeyInfo.load(key), every)


def _tag(writer: IncrementalPdfFileWriter, page: int, by: str) -> None:
    """Add the seal to the document's structure, so that screen readers find it (ISO 14289-1, 7.18.4)."""
    field = writer.root["/AcroForm"]["/Fields"][-1]
    tree = writer.root["/StructTreeRoot"]
    document = tree["/K"].raw_get(0)
    number = int(tree["/ParentTreeNextKey"])
    reference = {
        _name("/Type"): _name("/OBJR"),
        _name("/Obj"): field,
        _name("/Pg"): writer.find_page_for_modification(page)[0],
    }
    form = generic.DictionaryObject(
        {
            _name("/Type"): _name("/StructElem"),
            _name("/S"): _name("/Form"),
            _name("/P"): document,
            _name("/Alt"): generic.pdf_string(by),
            _name("/K"): generic.DictionaryObject(reference),
        }
    )
    added = writer.add_object(form)
    document.get_object()["/K"].append(added)
    tree["/ParentTree"]["/Nums"] += [generic.NumberObject(number), added]
    tree[_name("/ParentTreeNextKey")] = generic.NumberObject(number + 1)
    field.get_object()[_name("/StructParent")] = generic.NumberObject(number)
    for changed in (document.get_object(), tree, field.get_object()):
        writer.update_container(changed)


def _drawn(by: str) -> bytes:
    """Return the seal's picture as a PDF with one page. It has no structure of its own, because it is part of a
    page."""
    wait_for_fonts()
    fonts = typst.Fonts(include_system_fonts=False, include_embedded_fonts=False, font_paths=[str(FONTS)])
    drawn: bytes = typst.compile(
        str(_PICTURE), format="pdf", font_paths=fonts, sys_inputs={"name": by}, pdf_standards=["a-2b"], pdf_tags=False
    )
    return drawn


def _certificate(folder: Path, name: str) -> x509.Certificate:
    return x509.Certificate.load(pem.unarmor((folder / f"{name}.pem").read_bytes())[2])


def _key(folder: Path, name: str) -> keys.PrivateKeyInfo:
    return keys.PrivateKeyInfo.load((folder / f"{name}.key").read_bytes())
