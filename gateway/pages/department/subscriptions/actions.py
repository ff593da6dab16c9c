"""What officers do on the page of a subscription. Every form posts to the page's own URL, so a sign-in or another
language leads back to it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.clients import ClientWithSecret
from gateway.api.authentication import WebhookEndpoints
from gateway.http.lazy_routes import Router
from gateway.http.webhook_url_check import WebhookUrlChecker
from gateway.pages.account.security import Owner
from gateway.pages.department.subscriptions import snippets
from gateway.pages.department.subscriptions.details import Refusal, render_refusal, render_webhook_secret
from gateway.pages.department.subscriptions.fields import HOME, describe_refusal, read_day_start, subscription_url
from gateway.rpc.methods import cases, identity
from gateway.web.confirm_page import Confirmation, fields_of, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.secret_forms import read_form_key, render_already_shown
from onehall.contracts import errors
from onehall.contracts.dead_letters import DROP, RETRY
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput, NotFound

router = Router(prefix="/department/subscriptions")

_REFUSALS: Final = (
    errors.DeadLettersInHand,
    errors.ReplayTooSoon,
    errors.ReplayUnderWay,
    errors.SubscriptionEnded,
    errors.TooManyWaiting,
    errors.WebhookJustResumed,
    errors.WebhookTestUnderWay,
)
_FIELD_OF_ACTION: Final = {"replay": "since", "url": "url", "add-client": "client_name"}


@dataclass(frozen=True, slots=True)
class Press:
    """A posted form of a subscription's page."""

    page: Page
    name: str
    posted: FormData
    endpoints: WebhookUrlChecker

    @property
    def supervisor(self) -> Owner:
        return Owner(self.page, subscription_url(self.name))

    def text(self, field: str) -> str:
        return text_in(self.posted, field)

    def number(self, field: str) -> int:
        text = self.text(field)
        if not (text.isascii() and text.isdigit() and len(text) < 19):
            raise NotFound(field, "")
        return int(text)

    def go_back(self, done: str) -> Response:
        return RedirectResponse(f"{subscription_url(self.name)}?done={done}", 303)

    def confirm(self, title: str, consequence: str, button: str, instead: tuple[str, str] | None = None) -> Response:
        here = subscription_url(self.name)
        keep = self.page.translate("sure.go-back")
        fields = [pair for pair in fields_of(self.posted) if not instead or pair[0] != instead[0]]
        question = Confirmation(title, [consequence], button, keep, here, here, fields, self.name, instead=instead)
        return render_confirmation(self.page, question)


@router.post("/{name:code}")
async def act_on_subscription(page: ThisPage, endpoints: WebhookEndpoints, name: str) -> Response:
    press = Press(page, name, await page.form(), endpoints)
    action = press.text("action")
    try:
        return await _ACTIONS.get(action, _refuse_unknown)(press)
    except IdempotencyKeyReused:
        return render_already_shown(page, subscription_url(name))
    except InvalidInput as invalid:
        field = _FIELD_OF_ACTION.get(action, "")
        refusal = Refusal(describe_refusal(page, invalid), field, press.text(field))
    except _REFUSALS as refused:
        refusal = Refusal(describe_refusal(page, refused))
    return await render_refusal(page, name, refusal)


async def _refuse_unknown(_press: Press) -> Response:
    raise NotFound("action", "")


async def _send_test(press: Press) -> Response:
    await press.page.call(cases.send_test, press.name)
    return press.go_back("test")


async def _pause(press: Press) -> Response:
    await press.page.call(cases.pause_webhook, press.name)
    return press.go_back("")


async def _resume(press: Press) -> Response:
    with suppress(errors.WebhookJustResumed):  # the button was pressed twice: the page shows the state
        await press.page.call(cases.resume_webhook, press.name)
    return press.go_back("resume")


async def _resend_delivery(press: Press) -> Response:
    if press.text("failed"):
        # after a second press the event may have arrived, and a replay would have its effect again
        with suppress(errors.DeliveryNotFailed):
            await press.page.call(cases.retry_delivery, press.name, press.number("failed"))
    else:
        await press.page.call(cases.resend_delivery, press.name, press.number("delivery"))
    return press.go_back("resend")


async def _retry_failed(press: Press) -> Response:
    await press.page.call(cases.retry_failed_deliveries, press.name)
    return press.go_back("retry-failed")


async def _resend_event(press: Press) -> Response:
    await press.page.call(cases.resend_event, press.name, press.number("event"))
    return press.go_back("resend")


async def _replay(press: Press) -> Response:
    start = read_day_start(press.page, press.text("since"), "/from")
    await press.page.call(cases.replay_subscription, press.name, start, None)
    return press.go_back("replay")


async def _change_url(press: Press) -> Response:
    # first, so that only who may change the webhook can start a DNS lookup
    await press.page.call(cases.get_webhook, press.name)
    await press.endpoints.require_allowed_for(press.page.actor, press.text("url"))
    await press.page.call(cases.change_subscription, press.name, {"url": press.text("url")})
    return press.go_back("url")


async def _rotate_secret(press: Press) -> Response:
    translate = press.page.translate
    webhook = await press.page.call(cases.get_webhook, press.name)
    previous_until = webhook["former_secret_until"] or ""
    if previous_until not in ("", press.text("shown")):
        # a reload would rotate again, and end the secret that the receiver still uses
        return press.go_back("rotated")
    if not is_confirmed(press.posted):
        ends = translate("webhook.rotate-ends-previous") if previous_until else translate("webhook.rotate-ends")
        return press.confirm(translate("webhook.rotate-title"), ends, translate("webhook.rotate"))
    rotated = await press.page.call(cases.rotate_secret, press.name)
    return render_webhook_secret(press.page, press.name, webhook["url"], rotated["secret"], rotated["former_until"])


async def _redrive(press: Press) -> Response:
    await press.page.call(cases.settle_dead_letters, press.name, RETRY, None)
    return press.go_back("redrive")


async def _drop(press: Press) -> Response:
    translate = press.page.translate
    if not is_confirmed(press.posted):
        title, ends = translate("subscription.drop-title"), translate("subscription.drop-ends")
        return press.confirm(title, ends, translate("subscription.drop"))
    await press.page.call(cases.settle_dead_letters, press.name, DROP, None)
    return press.go_back("drop")


async def _delete(press: Press) -> Response:
    translate = press.page.translate
    if not is_confirmed(press.posted):
        await press.page.call(cases.get_subscription, press.name)
        title, ends = translate("subscription.delete-title"), translate("subscription.delete-ends")
        return press.confirm(title, ends, translate("subscription.delete"))
    await press.page.call(cases.end_subscription, press.name)
    return RedirectResponse(f"{HOME}?deleted=1", 303)


async def _add_client(press: Press) -> Response:
    queue = await _require_queue(press)
    form_key = await read_form_key(press.page)
    added = await press.supervisor.call(identity.add_event_client, press.text("client_name"), form_key=form_key)
    return _show_client(press, queue, added)


async def _rotate_client(press: Press) -> Response:
    translate = press.page.translate
    queue = await _require_queue(press)
    overlaps = bool(press.text("which"))
    if not overlaps and not is_confirmed(press.posted):
        return press.confirm(
            translate("event-client.rotate-title", client=press.text("id")),
            translate("event-client.rotate-ends"),
            translate("event-client.replace"),
            instead=("which", translate("webhook.rotate")),
        )
    rotated = await press.supervisor.call(
        identity.rotate_event_client_secret, press.text("id"), not overlaps, form_key=await read_form_key(press.page)
    )
    return _show_client(press, queue, rotated)


async def _disable_client(press: Press) -> Response:
    translate = press.page.translate
    if not is_confirmed(press.posted):
        title = translate("event-client.disable-title", client=press.text("id"))
        return press.confirm(title, translate("event-client.disable-ends"), translate("event-client.disable"))
    await press.supervisor.call(identity.disable_event_client, press.text("id"))
    return press.go_back("disable-client")


async def _require_queue(press: Press) -> str:
    queue: str | None = (await press.page.call(cases.get_subscription, press.name))["queue"]
    if queue is None:
        raise NotFound("queue", press.name)
    return queue


def _show_client(press: Press, queue: str, created: ClientWithSecret) -> Response:
    client = created["client"]
    settings = press.page.state.settings
    return press.page.render(
        "department/subscription_secret.html",
        name=press.name,
        url=None,
        client=client,
        secret=created["secret"],
        previous_until=client["previous_secret_ends_at"],
        snippet=snippets.write_reader(settings, queue, client["id"], created["secret"] or ""),
        broker_url=snippets.find_broker_url(settings),
    )


_ACTIONS: Final[dict[str, Callable[[Press], Awaitable[Response]]]] = {
    "test": _send_test,
    "pause": _pause,
    "resume": _resume,
    "resend-delivery": _resend_delivery,
    "retry-failed": _retry_failed,
    "resend-event": _resend_event,
    "replay": _replay,
    "url": _change_url,
    "rotate": _rotate_secret,
    "redrive": _redrive,
    "drop": _drop,
    "delete": _delete,
    "add-client": _add_client,
    "rotate-client": _rotate_client,
    "disable-client": _disable_client,
}
