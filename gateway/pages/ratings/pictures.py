"""Pictures in the forms of ratings and messages, and the URL at which people see them."""

from __future__ import annotations

from typing import Any, Final, NamedTuple
from uuid import UUID

from starlette.datastructures import FormData
from starlette.responses import Response

from gateway.files.download import show
from gateway.files.multipart import FileForm
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import rating
from gateway.usecases import feedback_pictures
from gateway.web import form_recovery
from gateway.web.input_limits import MAX_PICTURES
from gateway.web.page import Page, ThisPage
from gateway.web.problems import describe_error
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, TooManyAttempts

router = Router(prefix="/pictures")

ACCEPTED: Final = "image/*"
UPLOADED_FIELD: Final = "picture"
"""The name of the field with the ids of pictures that were already uploaded. If a form is shown again after an error,
the browser does not send the files again, but it sends these ids."""


class FormWithPictures(NamedTuple):
    """A posted form, with the ids of its pictures and an error message about them, which is empty if all were
    accepted."""

    fields: FormData
    pictures: list[str]
    fault: str


async def read_form(page: Page, actor: Actor | None) -> FormWithPictures:
    """Read a form that may contain pictures, and save the pictures. They only belong to a rating or message when that
    is saved.

    `actor` is the person who is signed in, or `None` for forms that need no sign-in.
    """
    if not page.request.headers.get("content-type", "").startswith("multipart/form-data"):
        posted = await page.form()
        return FormWithPictures(posted, _uploaded_ids(posted), "")
    form = FileForm(page.request)
    has_file = await form.next_file()
    page.require_same_opener(form.fields)
    if actor is not None:
        _ = page.signed_in
    found, error = _uploaded_ids(form.fields), ""
    while has_file:
        # a browser sends an empty file if none was chosen. After an error, read the rest: browsers only show the
        # response when they have sent everything
        if form.file_name and not error:
            error = await _save_upload(page, form, actor, found)
        has_file = await form.next_file()
    if page.visitor is not None:
        await form_recovery.discard(page.request, form.fields, page.visitor.actor)
    return FormWithPictures(form.fields, found, error)


async def _save_upload(page: Page, form: FileForm, actor: Actor | None, found: list[str]) -> str:
    """Save the form's current picture, and add its id to `found`. If the picture is refused, return the reason in
    words."""
    if len(found) >= MAX_PICTURES:
        return describe_error(Fault(pointer="/pictures", rule="picture", value="too-many"), page.translate)
    try:
        found.append(await feedback_pictures.save_upload(page.rpc, page.state.files, form, actor))
    except InvalidInput as error:
        return describe_error(error.faults[0], page.translate)
    except TooManyAttempts as error:
        return page.translate("picture.too-often", minutes=-(-int(error.args[0]) // 60))
    return ""


def _uploaded_ids(posted: FormData) -> list[str]:
    return [str(each) for each in posted.getlist(UPLOADED_FIELD)][:MAX_PICTURES]


@router.get("/{matter:code}/{picture:uuid}")
async def show_picture(page: ThisPage, matter: str, picture: UUID) -> Response:
    """Respond with a picture. Whoever may read the rating or message that it belongs to may also see the picture."""
    found: dict[str, Any] = await page.call(rating.get_picture, matter, str(picture))
    return await show(page.state.files.store, found, page.request, {})
