"""A chat bot that answers "where is my case?" and "how do I apply?" in the chat of the city's WeChat account.

WeChat posts each message here and shows the answer in the same chat. Whoever sends the progress code of a case gets
what the progress page shows. Nobody has to link an account, and the answer has no personal data. The account's server
configuration names `/callbacks/wechat`, its token, and the key that encrypts the messages. Plain messages are refused:
their signature does not cover them, so whoever saw the URL of one callback could write in any follower's name.
"""

from __future__ import annotations

import hmac
import logging
import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Annotated, Final
from xml.etree import ElementTree

from fastapi import HTTPException, Query, Request
from starlette.responses import PlainTextResponse, Response

from chassis.domain.responses.progress import ProgressView
from chassis.domain.responses.tasks import QUESTION
from chassis.util import clock, request_context
from chassis.util.readable_codes import ALPHABET, LENGTH
from gateway.api.callbacks.sms_callbacks import Receipt, settle
from gateway.api.callbacks.wechat_answers import Answers
from gateway.api.callbacks.wechat_encryption import MessageCipher, UnreadableMessage, sign
from gateway.http.lazy_routes import Router
from gateway.i18n import CATALOGUES, Catalogue
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from gateway.usecases.rating_by_reply import NOT_INVITED, RATED, RATED_BEFORE, Reply, rate
from gateway.web.dates import expected_on
from gateway.web.outcome_words import name_outcome
from gateway.web.state import get_state
from onehall.contracts import typed
from onehall.contracts.errors import NotFound, ServiceError, TooManyAttempts

logger = logging.getLogger(__name__)
router = Router(prefix="/callbacks/wechat", include_in_schema=False)

LANGUAGE: Final = "zh-Hans"
FRESH_SECONDS: Final = 600
LINKING: Final = re.compile(r"\W*(?:(?:我要|我想)\W*)?(?:绑定|綁定|bind)\W*", re.IGNORECASE)
"""The whole message with which people ask to be notified in the chat. 社保卡怎么绑定 is a question about a service."""

MAX_BYTES: Final = 65_536
_OUTCOMES: Final = {
    RATED: "wechat.rated",
    RATED_BEFORE: "wechat.rated-before",
    NOT_INVITED: "wechat.not-invited",
}
"""The keys of our answers in the chat after somebody has sent a digit to rate a case."""
_MAX_TIMESTAMP_DIGITS = 10
"""The maximum number of digits that a Unix time in WeChat's data may have. A longer number is ignored."""

_WITHOUT_DOCTYPE = re.compile(r"\s*(?:<\?xml [^<>]*\?>\s*)?<xml>")
"""Entities could make a text grow without end (XML bomb). They can only be declared before the root element."""
_FORBIDDEN_IN_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]")
"""WeChat passes these characters on as people have pasted them."""

_PART = f"[{ALPHABET}]"
_NUMBER = re.compile(r"(?<!\d)\d{15,18}(?!\d)")
_CODE = re.compile(
    rf"(?<![0-9a-z])(?:{_PART}{{5}}[ \-–—]?{_PART}{{5}}|{_PART}{{4}}(?:[ \-–—]?{_PART}{{4}}){{2}})(?![0-9a-z])",
    re.IGNORECASE,
)
"""Matches a progress code in a message. It has ten characters. A receipt may also show one of twelve, which people send
with the case number."""

QueryText = Annotated[str, Query(max_length=200)]


@dataclass(frozen=True, slots=True)
class _Progress:
    text: str
    is_found: bool = False


@router.get("")
async def confirm_address(
    request: Request,
    signature: QueryText = "",
    timestamp: QueryText = "",
    nonce: QueryText = "",
    echostr: QueryText = "",
) -> Response:
    """Confirm to WeChat that this URL belongs to the official account. WeChat asks this once, when the URL is entered
    in the account's configuration."""
    _require_signed(request, signature, timestamp, nonce)
    return PlainTextResponse(echostr)


@router.post("")
async def answer_message(
    request: Request,
    signature: QueryText = "",
    msg_signature: QueryText = "",
    timestamp: QueryText = "",
    nonce: QueryText = "",
) -> Response:
    """Answer a message that somebody has sent in the chat. If the answer takes longer than five seconds, WeChat sends
    the message again. That does no harm: a case is rated only once."""
    _require_signed(request, signature, timestamp, nonce)
    # in compatibility mode WeChat also sends the plain text, which no signature covers
    ciphertext = _require_ciphertext(_read(await request.body()))
    _require_signed(request, msg_signature, timestamp, nonce, ciphertext)
    settings = get_state(request).settings
    cipher = MessageCipher(settings.wechat_aes_key.get_secret_value(), settings.wechat_app_id)
    message = _decrypt(cipher, ciphertext)
    if message.get("Event") == "TEMPLATESENDJOBFINISH":
        await _settle(request, message)
    if message.get("MsgType") == "event" and message.get("Event") != "subscribe":
        return PlainTextResponse("success")
    # all messages come from WeChat's servers, so the rate limit counts by user and not by IP address
    request_context.client_ip.set(f"wechat {message.get('FromUserName', '')}"[:100])
    answers = Answers(get_state(request), CATALOGUES[LANGUAGE])
    text = (
        _link(request, message) or await _rate(answers, message) or await _answer(answers, message.get("Content", ""))
    )
    reply = cipher.encrypt(_reply(message, text))
    return Response(_wrap_ciphertext(request, reply, nonce), media_type="application/xml")


def _require_ciphertext(message: Mapping[str, str]) -> str:
    if not message.get("Encrypt"):
        logger.warning("WeChat sent a plain message: select the account's safe mode")
        raise HTTPException(403)
    return message["Encrypt"]


def _decrypt(cipher: MessageCipher, ciphertext: str) -> dict[str, str]:
    try:
        return _read(cipher.decrypt(ciphertext))
    except UnreadableMessage as error:
        logger.warning("a message from WeChat cannot be decrypted: %s", error)
        raise HTTPException(400) from None


def _wrap_ciphertext(request: Request, ciphertext: str, nonce: str) -> bytes:
    token = get_state(request).settings.wechat_token.get_secret_value()
    timestamp = str(int(clock.timestamp()))
    signature = sign(token, timestamp, nonce, ciphertext)
    return _write({"Encrypt": ciphertext, "MsgSignature": signature, "TimeStamp": timestamp, "Nonce": nonce})


async def _settle(request: Request, message: Mapping[str, str]) -> None:
    """Report to `notify` whether WeChat has delivered one of its messages. WeChat reports the status `success` or, for
    example, `failed:user block`."""
    status = message.get("Status", "")
    reason = None if status == "success" else re.sub("[^a-z]+", "-", status.lower()).strip("-")[:40] or "unknown"
    receipt: Receipt = {"delivery": None, "reference": message.get("MsgID", "")[:40], "reason": reason}
    token = get_state(request).settings.wechat_token.get_secret_value()
    await settle(get_state(request).rpc, "wechat", token, [receipt])


def _link(request: Request, message: Mapping[str, str]) -> str | None:
    """Return the answer to somebody who wants to be notified in this chat. It contains a link that works for ten
    minutes. Return `None` if the message says something else."""
    if not LINKING.fullmatch(message.get("Content", "")):
        return None
    cipher = get_state(request).ciphers.wechat
    encrypted = cipher.close({"openid": message.get("FromUserName", ""), "until": clock.timestamp() + FRESH_SECONDS})
    return CATALOGUES[LANGUAGE](
        "wechat.link", link=f"{get_state(request).settings.base_url}/account/wechat/{encrypted}"
    )


async def _rate(answers: Answers, message: Mapping[str, str]) -> str | None:
    """Rate the case of the last invitation if the whole message is a digit, and return the answer. Return `None` for
    any other message."""
    at = message.get("CreateTime", "")
    sent_at = (
        datetime.fromtimestamp(int(at), UTC) if at.isdecimal() and len(at) <= _MAX_TIMESTAMP_DIGITS else clock.now()
    )
    reply = Reply("wechat", "wechat", message.get("FromUserName", ""), message.get("Content", ""), sent_at)
    try:
        outcome = await rate(answers.state.rpc, reply)
    except ServiceError:
        return answers.say(answers.translate("wechat.later"))
    return answers.say(answers.translate(_OUTCOMES[outcome])) if outcome else None


def _require_signed(request: Request, signature: str, timestamp: str, nonce: str, ciphertext: str = "") -> None:
    token = get_state(request).settings.wechat_token.get_secret_value()
    if not token:
        raise HTTPException(404)
    signed = sign(token, timestamp, nonce, ciphertext)
    is_fresh = timestamp.isdecimal() and abs(clock.timestamp() - int(timestamp)) < FRESH_SECONDS
    if not hmac.compare_digest(signed.encode(), signature.encode()) or not is_fresh:
        raise HTTPException(403)


def _read(body: bytes) -> dict[str, str]:
    """Return the elements of the XML message that WeChat has posted, cleaned like typed text on the pages."""
    document = body.decode(errors="replace")
    if len(body) > MAX_BYTES or not _WITHOUT_DOCTYPE.match(document):
        raise HTTPException(400)
    # The characters are dropped only after parsing. Otherwise their neighbours could join to `]]>`, end the text, and
    # add elements such as another sender.
    document = _FORBIDDEN_IN_XML.sub("\N{ZERO WIDTH SPACE}", document)
    try:
        root = ElementTree.fromstring(document)  # noqa: S314 checked above
    except ElementTree.ParseError as error:
        raise HTTPException(400) from error
    return {part.tag: typed.text(part.text or "") for part in root}


async def _answer(answers: Answers, text: str) -> str:
    """A new follower, a voice message and a picture have no text, and get the welcome."""
    number = _NUMBER.search(text)
    words = _NUMBER.sub(" ", text)
    codes: list[str] = _CODE.findall(words)
    if not codes:
        return await answers.search(words)
    # words such as "restaurant" and "juzhuzheng" look like codes, and only one code in twenty has no digit
    code = min(codes, key=_may_be_words)
    progress = await _find_progress(answers.state.rpc, answers.translate, number[0] if number else "", code)
    if progress.is_found or number or not _may_be_words(code):
        return answers.say(progress.text)
    return await answers.search(words, if_unsure=progress.text)


def _may_be_words(code: str) -> bool:
    return not any(character.isdigit() for character in code)


async def _find_progress(rpc: Rpc, translate: Catalogue, number: str, code: str) -> _Progress:
    if not number and len(typed.code(code)) == LENGTH:
        return _Progress(translate("progress.number-needed"))
    try:
        case = await rpc.call(cases.get_progress, number, code)
    except NotFound:
        return _Progress(translate("progress.unknown"))
    except TooManyAttempts as error:
        return _Progress(translate("progress.too-many", minutes=-(-int(error.args[0]) // 60)))
    except ServiceError:
        return _Progress(translate("wechat.later"))
    return _Progress(_progress_text(case, translate), is_found=True)


def _progress_text(case: ProgressView, translate: Catalogue) -> str:
    lines = [
        f"{translate.pick(case['item_name'])} {case['number']}",
        (f"{translate.word('status', name_outcome(case))}。{translate('progress.awaited-' + case['awaited'])}"),
    ]
    if any(task["kind"] == QUESTION for task in case["tasks"]):
        lines.append(translate("progress.question-open"))
    if case["answer_by"]:
        lines += [f"- {translate.pick(name)}" for name in case["missing"]]
        lines.append(translate("case.answer-by", day=translate.day(case["answer_by"])))
    elif (expected := expected_on(case["due"])) and case["decision"] is None:
        lines.append(translate("case.due-on", day=translate.day(expected)))
    return "\n".join(lines)


def _reply(message: Mapping[str, str], text: str) -> bytes:
    parts = {
        "ToUserName": message.get("FromUserName", ""),
        "FromUserName": message.get("ToUserName", ""),
        "CreateTime": str(int(clock.timestamp())),
        "MsgType": "text",
        "Content": text,
    }
    return _write(parts)


def _write(parts: Mapping[str, str]) -> bytes:
    """Write texts as CDATA and times as bare numbers, like WeChat's own examples."""
    elements = []
    for name, value in parts.items():
        content = value
        if name not in ("CreateTime", "TimeStamp"):
            content = "<![CDATA[" + value.replace("]]>", "]]]]><![CDATA[>") + "]]>"
        elements.append(f"<{name}>{content}</{name}>")
    return f"<xml>{''.join(elements)}</xml>".encode()
