"""Makes the PDF of a result, a notice or a proof that is to be sealed, and keeps it for further attempts."""

from __future__ import annotations

from chassis.domain.responses.printed_results import SealTask
from gateway import city
from gateway.files.store import FileStore, in_thread
from gateway.i18n import CATALOGUES
from gateway.official_seals import documents
from gateway.printing import notices, printer, templates
from gateway.printing.certificates.download import SEALED_LANGUAGE, render_result
from gateway.printing.proofs.download import render_for_seal
from gateway.rpc.client import Rpc


async def load_or_make(rpc: Rpc, store: FileStore, task: SealTask, base_url: str) -> bytes:
    """Return the document that the service is asked to seal. It is made at the first attempt."""
    stored = await in_thread(store.read, task["id"], documents.UNSEALED_PART)
    if stored is not None:
        return stored
    # the document bears the name and the colour of the platform, and this process does not poll for them
    await city.refresh(rpc)
    if "proof" in task:
        pdf = await render_for_seal(task["proof"], base_url)
    elif "notice" in task:
        data = notices.template_data(task["notice"]["notice"], CATALOGUES[SEALED_LANGUAGE], base_url)
        pdf = await printer.render(data, templates.RESULT)
    else:
        pdf = await render_result(rpc, store, task["printed"], SEALED_LANGUAGE, base_url)
    # without a line break at its end, the signature that follows would break the rules for archives (ISO 19005-2,
    # 6.1.9)
    pdf += b"\n"
    await in_thread(store.write, task["id"], documents.UNSEALED_PART, pdf)
    return pdf
