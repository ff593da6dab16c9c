"""The entrypoints of attachments. The gateway stores the bytes; all metadata passes through here."""

from __future__ import annotations

from chassis.runtime.timer import timer
from services.cases.core.base import CasesBase, rpc_in_transaction, rpc_of_filer
from services.cases.documents.attachments import (
    begin_upload,
    blank_forms,
    move_file,
    result_file,
    unsent_files,
)
from services.cases.documents.attachments import commands as attachment_commands
from services.cases.documents.attachments import queries as attachment_queries


class AttachmentEntrypoints(CasesBase):
    begin_attachment = rpc_of_filer(begin_upload.begin_attachment)
    get_upload = rpc_of_filer(attachment_queries.get_upload)
    receive_part = rpc_of_filer(attachment_commands.receive_part)
    get_attachment = rpc_of_filer(attachment_queries.get_attachment)
    delete_attachment = rpc_of_filer(attachment_commands.delete_attachment)
    get_attachment_for = rpc_in_transaction(move_file.get_attachment_for)
    move_attachment = rpc_in_transaction(move_file.move_attachment)
    remove_result_file = rpc_in_transaction(result_file.remove_pending)
    save_checked = rpc_in_transaction(attachment_commands.save_checked)
    take_unchecked = rpc_in_transaction(attachment_commands.take_unchecked)
    take_unwanted = rpc_in_transaction(attachment_commands.take_unwanted)
    forget_attachments = rpc_in_transaction(attachment_commands.forget_attachments)
    get_service_forms = rpc_in_transaction(blank_forms.get_service_forms)
    list_blank_forms = rpc_in_transaction(blank_forms.list_blank_forms)
    get_blank_form = rpc_in_transaction(blank_forms.get_blank_form)
    begin_blank_form = rpc_in_transaction(blank_forms.begin_blank_form)
    attach_blank_form = rpc_in_transaction(blank_forms.attach_blank_form)
    remove_blank_form = rpc_in_transaction(blank_forms.remove_blank_form)

    @timer(interval=600, ends_things=True)
    def sweep_unsent_files(self) -> bool:
        with self.transaction() as tx:
            return unsent_files.sweep(tx.session, tx.now)
