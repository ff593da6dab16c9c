"""`Page`, the request context of every page: the visitor's language and who is signed in, with helpers for RPCs, posted
forms and rendering."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Annotated, Any
from urllib.parse import parse_qsl, urlencode

from fastapi import Depends, HTTPException, Request
from jinja2 import Template
from python_multipart.multipart import parse_options_header
from starlette.datastructures import FormData
from starlette.responses import HTMLResponse, Response

from gateway.auth.channels import APP_CHANNEL, HALL_CHANNEL, KIOSK_CHANNEL, VISIT_CHANNEL, WEB_CHANNEL, channel_for_path
from gateway.auth.sessions import (
    ACTING_COOKIES,
    CHOSEN,
    CHOSEN_SECONDS,
    CHOSEN_TEXT_SIZE,
    FRESH_SECONDS,
    KIOSK_COOKIES,
    LANGUAGE,
    LANGUAGE_SECONDS,
    LAST_SUBMIT,
    NEW_TEXT_SIZE,
    SIGNING_OUT,
    TEXT_SIZE,
    TEXT_SIZE_SECONDS,
    TICKET,
    TICKET_NUMBER,
    WORK_COUNTS,
    ActiveMandate,
    Visitor,
    WebSessions,
)
from gateway.http import user_agent
from gateway.http.user_agent import can_save
from gateway.i18n import CATALOGUES, LANGUAGES, UNTRANSLATED, first_supported, is_language, preferred
from gateway.rpc.calls import Method
from gateway.web import double_submit_guard, form_recovery, form_rewriting, kiosk_idle_timeout, refused_forms
from gateway.web.district import District
from gateway.web.error_summary import with_field_names
from gateway.web.form_recovery import OpenedByAnother, UnsentForm
from gateway.web.lang_attributes import with_lang
from gateway.web.language_preference import save_chosen_language
from gateway.web.layout import unread_badge, work_badges
from gateway.web.layout.bounce_banner import mail_to_check, mark_notice_shown
from gateway.web.layout.navigation import Link, find_queue_hall, guide_at, work_of
from gateway.web.layout.sidebar import Sidebar, sidebar_of
from gateway.web.layout.tour_bar import find_tour_bar
from gateway.web.masking import mask_name
from gateway.web.pending_preferences import pending_of
from gateway.web.phone_upload_tokens import PhoneCode, code_for
from gateway.web.redirects import page_of
from gateway.web.state import get_state
from gateway.web.templates import TEMPLATES, phone_style, style
from gateway.web.text_size import LARGE, USUAL, is_large, requested_size, save_text_size
from gateway.web.text_size import PARAMETER as TEXT_PARAMETER
from onehall.contracts.actors import Actor
from onehall.contracts.authorization import may_file
from onehall.contracts.errors import NotFound, SessionEnded

RECOVERY_PLACEHOLDER = "<!-- unsent -->"
UTF_8 = (b"utf-8", b"utf8")
_MAX_CODE_LENGTH = 100


class MandateChanged(Exception):
    """The visitor no longer acts for the person for whom the page was opened. The argument says why: the mandate is
    `over`, or they now act for somebody else (`changed`)."""


class FormReplaced(Exception):
    """A form has other questions or another offer since its page was opened. The argument is the URL that goes on."""


class SignInNeeded(Exception):
    """The page needs a sign-in. The argument is the URL to which the sign-in leads back."""


class SignOutPending(Exception):
    """The visitor has signed out in the app, and their sessions have yet to be ended."""


def text_in(posted: FormData, name: str) -> str:
    """Return the text in a posted field. Browsers send a line break as CR LF, but count it as one character (HTML,
    maxlength), so it becomes one here."""
    # `get` would raise and catch an error for each missing field, and pages ask for many that were not posted
    if name not in posted:
        return ""
    return str(posted[name]).replace("\r\n", "\n").replace("\x00", "").strip()


class FreshSignInNeeded(SignInNeeded):
    """The page needs a new sign-in, even if the visitor is already signed in. They need all their factors for it. The
    argument is the same as for `SignInNeeded`."""


class Page:
    def __init__(self, request: Request, visitor: Visitor | None, acting: ActiveMandate | None = None) -> None:
        self.request = request
        self.state = get_state(request)
        self.visitor = visitor
        self.channel = channel_for_path(request.url.path)
        self.acting = acting
        self.district = District(request, self.channel, visitor, acting.item if acting else None)
        self.rpc = self.state.rpc
        self.items = self.state.items
        self.cookies = self.state.cookies
        self.translate = CATALOGUES[self._language()]
        UNTRANSLATED.set(set())
        self._seen_cases: dict[str, float] = {}
        self._has_seen_news = False
        self.unread: int | None = None
        """How many entries of the inbox have unread messages, or `None` if this page has not asked for the number
        (`gateway.web.layout.unread_badge`)."""
        self.work_counts: dict[str, int] = {}
        """The counts for the staff's sidebar, if this page has new ones (`gateway.web.layout.work_badges`)."""
        self.unsent: UnsentForm | None = None
        """A form that could not be sent, for example because the session had ended. This page fills it in again."""
        self.is_unseen = False
        """Whether a confirmation is ignored, because nobody can have read its question yet. The page asks again, and
        says why."""
        self.offline_copy: Mapping[str, object] | None = None
        """What the app keeps on the phone of the draft that this page shows (`gateway.pages.filing.offline_copy`)."""
        self.own_url = ""
        """The URL of what the page shows, if the request's URL would show something else. Links to other languages
        lead there."""
        self._is_of_another = False
        self.upload_results: list[dict[str, str]] = []
        """What became of each file that was uploaded with this post: whether it was accepted, or what was wrong
        (`gateway.pages.documents.attachments`)."""

    def use_ui_locales(self, ui_locales: str | None) -> None:
        """Show the page in the first of our languages that an OAuth client asks for. If the visitor has chosen a
        language here, keep that one."""
        language = first_supported(ui_locales or "")
        if language and self._chosen() is None:
            self.translate = CATALOGUES[language]

    @property
    def signed_in(self) -> Visitor:
        """The visitor who is signed in. Raise `SignInNeeded` if nobody is, and `OpenedByAnother` if somebody else had
        opened the page of the posted form."""
        if self.visitor is None:
            raise SignInNeeded(page_of(self.request))
        if self._is_of_another:
            raise OpenedByAnother
        return self.visitor

    @property
    def browser(self) -> str | None:
        """The name of the visitor's browser, such as `Firefox, Windows`, by which they recognise it in lists."""
        return user_agent.name_of(self.request.headers.get("user-agent"))

    def reword(self, collection: str | None) -> None:
        """Use the texts for an enquiry or a report from now on. Macros without the page's context need `t` passed."""
        self.translate = self.translate.reworded(collection)

    def word(self, family: str, value: Any) -> str:
        """Return the word for a code such as a status. The words for staff differ from those for citizens. At the
        counter, clerks see the citizens' words."""
        is_staff = self.channel is WEB_CHANNEL and self.visitor is not None and bool(self.visitor.actor.roles)
        return self.translate.office_word(family, value) if is_staff else self.translate.word(family, value)

    @property
    def path_and_query(self) -> str:
        return self.request.url.path + (f"?{self.request.url.query}" if self.request.url.query else "")

    @property
    def actor(self) -> Actor:
        """Return the person in whose name RPCs about cases are made. This is the visitor, or the person for whom they
        act."""
        return self.acting.actor if self.acting else self.signed_in.actor

    async def call[**P, Result](self, method: Method[P, Result], /, *args: P.args, **kwargs: P.kwargs) -> Result:
        """Call a service in the name of the visitor. While the visitor acts for somebody, calls of `cases` and `rating`
        are made in that person's name."""
        oneself = self.signed_in.actor
        is_for_other = str(method).startswith(("cases.", "rating."))
        return await self.rpc.by(self.actor if is_for_other else oneself).call(method, *args, **kwargs)

    async def call_as_oneself[**P, Result](
        self, method: Method[P, Result], /, *args: P.args, **kwargs: P.kwargs
    ) -> Result:
        return await self.rpc.by(self.signed_in.actor).call(method, *args, **kwargs)

    @property
    def acts_for_person(self) -> bool:
        """Whether the visitor is another person's agent, and so cannot rate or write in their name."""
        return self.acting is not None and not self.acting.actor.is_company

    @property
    def linked_membership(self) -> dict[str, Any] | None:
        """The visitor's membership in the company that the URL names, unless they act for it already. A message's link
        to a list names the company, because the list would otherwise open as the visitor's own."""
        company = self.request.query_params.get("for-company")
        if not company or self.visitor is None or not self.channel.is_own_device or company == self.actor.subject:
            return None
        return next((member for member in self.visitor.memberships if member["company"] == company), None)

    @property
    def linked_mandate(self) -> dict[str, Any] | None:
        """The same for a link in an agent's message, which names the person and the service."""
        person = self.request.query_params.get("for-person")
        if not person or self.visitor is None or not self.channel.is_own_device:
            return None
        item = self.request.query_params.get("for-item", "")
        if person == self.actor.subject and may_file(self.actor, item):
            return None
        return self.visitor.find_mandate(person, item)

    @property
    def holder(self) -> Actor:
        """Whose certificates are shown: the company's while the visitor acts for one, or else their own."""
        oneself = self.signed_in.actor
        return oneself if self.acts_for_person else self.actor

    async def count_unread(self) -> None:
        if self.visitor is not None and self.channel in (WEB_CHANNEL, APP_CHANNEL):
            self.unread = await unread_badge.count(self.cookies, self.request, self.signed_in)

    def note_case_seen(self, number: str, seen_at: float, changed_at: float) -> None:
        """The next count marks the visitor's own messages about the case as read. What an agent or a clerk reads is
        still news to the applicant."""
        if self.channel in (WEB_CHANNEL, APP_CHANNEL):
            self._seen_cases[number] = seen_at
            self._has_seen_news = unread_badge.may_have_news(
                self.cookies, self.request, self.signed_in, number, changed_at
            )

    async def mark_seen_cases_read(self) -> None:
        if self._has_seen_news:
            self.unread = await unread_badge.recount(self.cookies, self.request, self.signed_in, self._seen_cases)

    async def form(self) -> FormData:
        _, options = parse_options_header(self.request.headers.get("content-type"))
        if options.get(b"charset", b"utf-8").lower() not in UTF_8:
            # in another charset, the form could contain invalid text
            raise HTTPException(415)
        posted = await self.request.form(max_files=0, max_fields=form_recovery.MAX_FIELDS)
        self.require_same_opener(posted)
        read = double_submit_guard.without_unseen_confirmation(self.request, self.cookies, posted)
        self.is_unseen = read is not posted
        if self.visitor is not None:
            await form_recovery.discard(self.request, posted, self.visitor.actor)
        return read

    def require_same_opener(self, posted: FormData) -> None:
        """Check that the visitor who sends a form has also opened its page, and for the same person. Otherwise
        something could be filed for the wrong person. Raise `MandateChanged` if the visitor now acts for somebody
        else."""
        self.request.state.posted = posted
        opener = form_recovery.opener_in(self.request, posted)
        if self.visitor is not None and opener is not None:
            self._is_of_another = not self._has_opened(self.visitor.actor, opener)
        if "acting" in posted and posted["acting"] != (self.acting.mandate if self.acting else ""):
            _ = self.signed_in
            raise MandateChanged("changed")
        double_submit_guard.require_seen(self.request, posted)

    def _has_opened(self, actor: Actor, opener: list[str | None]) -> bool:
        # at the counter, the clerk may read the next card on a page of the previous visit
        is_of_own_visit = self.channel is HALL_CHANNEL and opener[1:] == [actor.subject]
        return opener == form_recovery.opener_of(actor) or is_of_own_visit

    def render(
        self,
        template: str,
        status: int = 200,
        headers: dict[str, str] | None = None,
        posted: Mapping[str, str] | Sequence[tuple[str, str]] | None = None,
        **values: Any,
    ) -> Response:
        """Render a page from a template and its `values`.

        `posted` has fields of the request that must not be in a URL, such as a code. The links to other languages post
        them again. Use pairs if a name occurs more than once.
        """
        zone = self.state.zone
        settings = self.state.settings
        to_check = mail_to_check(self.cookies, self.request, self.channel, self.visitor) if status == 200 else None
        idle = 0 if headers and "Refresh" in headers else self._idle_seconds(status)
        large = is_large(self.request, self.channel, self.visitor)
        branding = self.state.branding.get()
        work = self.work_links
        link_start = self._start_link()
        html = self._template(template).render(
            t=self.translate,
            word=self.word,
            moment=partial(self.translate.moment, zone=zone),
            visitor=self.visitor,
            channel_name=self.channel.name,
            phone_code=self._phone_code,
            base=self.channel.base,
            staff_guide=guide_at(self.channel, self.visitor),
            unread=unread_badge.known(self.cookies, self.request, self.visitor, self.unread),
            acting=self.acting,
            called_ticket=self.cookies.read(self.request, TICKET),
            called_number=self.cookies.read(self.request, TICKET_NUMBER),
            acts_for_person=self.acts_for_person,
            sidebar=self._sidebar(work, template),
            workplace=work[0].path if work else "",
            district=self.district,
            acting_item=self.translate.pick(self.acting.item_name) if self.acting else "",
            path=self.request.url.path,
            languages=tuple((tag, name, f"{link_start}lang={tag}") for tag, name in LANGUAGES.items()),
            is_large=large,
            other_size=f"{link_start}{TEXT_PARAMETER}={USUAL if large else LARGE}",
            posted=posted,
            outcome="refused" if status >= 400 else "asked" if self.request.method == "POST" else "done",
            typed_code=self._typed_code if status >= 400 else "",
            recovery_placeholder=RECOVERY_PLACEHOLDER if self.unsent or self.is_unseen else "",
            mail_to_check=to_check,
            branding=branding,
            phone=branding.phone,
            has_app=settings.has_app,
            offline_copy=self.offline_copy,
            phone_hours=branding.phone_hours,
            idle=idle,
            may_have_session=status >= 400 and bool(self.cookies.read(self.request, self.channel.cookie)),
            style=phone_style if self.channel is APP_CHANNEL else style,
            tour=find_tour_bar(self.request),
            **values,
        )
        html = refused_forms.with_entries(html, self.request, status)
        html = form_rewriting.with_lengths(self._with_what_was_typed(html), self.translate)
        html = with_field_names(html, self.translate)
        if not can_save(self.request.headers.get("user-agent")):
            # the browser would ignore a press, and nobody would learn why (`gateway.web.download_fallback`)
            html = html.replace(" download>", ">")
        if self.visitor is not None:
            html = double_submit_guard.with_guard_fields(
                html, double_submit_guard.seen_at(self.request, self.cookies, template, status), self.translate
            )
        named = {"Content-Language": self.translate.language, **self._refresh(idle), **(headers or {})}
        response = HTMLResponse(with_lang(html), status, named)
        self._set_cookies(response)
        if self.visitor and to_check:
            mark_notice_shown(self.cookies, response, self.visitor)
        return response

    @property
    def work_links(self) -> tuple[Link, ...]:
        """The visitor's work pages, or the clerk's during a visit. Citizens have none, and neither have staff who act
        under a mandate."""
        if self.visitor is None or self.acting:
            return ()
        actor = self.visitor.actor
        if self.visitor.clerk:
            roles = self.visitor.clerk.roles
        elif actor.roles and self.channel in (WEB_CHANNEL, HALL_CHANNEL):
            roles = frozenset(actor.roles)
        else:
            return ()
        has_queue = find_queue_hall(actor) is not None
        return work_of(roles, has_hall=self.state.settings.has_hall, has_queue=has_queue)

    def _phone_code(self, target: Mapping[str, str], documents: Sequence[Mapping[str, Any]]) -> PhoneCode | None:
        return code_for(self.request, self.signed_in.secret, target, documents)

    def _sidebar(self, work: tuple[Link, ...], template: str) -> Sidebar | None:
        if self.visitor is None or not work:
            return None
        staff_member = self.visitor.clerk or self.visitor
        cached = work_badges.from_cookie(self.cookies.read(self.request, WORK_COUNTS), staff_member.account)
        return sidebar_of(work, self.work_counts or cached, self.request.url.path, template)

    @property
    def _typed_code(self) -> str:
        """The code in the posted form. If it was refused, the page shows it again, so that people can find their
        mistake."""
        posted: FormData | None = getattr(self.request.state, "posted", None)
        return text_in(posted, "code")[:_MAX_CODE_LENGTH] if posted else ""

    def _set_cookies(self, response: Response) -> None:
        """Save in the browser what the visitor has chosen with this request, and delete what is no longer needed."""
        if is_language(self.request.query_params.get("lang")):
            self.cookies.set(response, LANGUAGE, self.translate.language, LANGUAGE_SECONDS)
            if self.visitor is None:
                self.cookies.set(response, CHOSEN, self.translate.language, CHOSEN_SECONDS)
        unread_badge.remember(
            self.cookies, self.request, response, self.visitor, self.unread, self._seen_cases, self._has_seen_news
        )
        self._remember_work_counts(response)
        self.district.remember(response)
        if self.is_unseen:
            double_submit_guard.remember_ignored(self.request, self.cookies, response, self.request.state.posted)
        if size := requested_size(self.request):
            self.cookies.set(response, TEXT_SIZE, size, TEXT_SIZE_SECONDS)
            self.cookies.set(response, NEW_TEXT_SIZE, size, FRESH_SECONDS)
            if self.visitor is None:
                self.cookies.set(response, CHOSEN_TEXT_SIZE, size, CHOSEN_SECONDS)
        unsaved = pending_of(self.request)
        for name in (LAST_SUBMIT, *((CHOSEN, CHOSEN_TEXT_SIZE) if self.visitor else ())):
            if name in unsaved:
                self.cookies.set(response, name, unsaved[name], CHOSEN_SECONDS)
            elif self.cookies.read(self.request, name):
                self.cookies.delete(response, name)

    def _remember_work_counts(self, response: Response) -> None:
        if self.visitor and self.work_counts:
            counts = work_badges.to_cookie(self.work_counts, self.visitor.account)
            self.cookies.set(response, WORK_COUNTS, counts, work_badges.MAX_AGE_SECONDS)

    def _template(self, name: str) -> Template:
        return TEMPLATES[self.translate.language].get_template(name)

    def _with_what_was_typed(self, html: str) -> str:
        if self.request.method == "GET":
            # a browser may restore the fields only of a page that it got by GET
            html = form_rewriting.with_checksums(html)
        html = form_rewriting.with_languages(html)
        if self.visitor is not None:
            html = form_recovery.with_opener(html, self.request, self.visitor)
        if self.is_unseen:
            return html.replace(
                RECOVERY_PLACEHOLDER,
                self._template("shared/frames/form_recovery.html").render(is_unseen=True, left=(), has_files=False),
                1,
            )
        if self.unsent is None or not (self.unsent.typed or self.unsent.is_unseen):
            return html
        acting = self.acting.mandate if self.acting else ""
        has_files = self.unsent.has_files or form_recovery.names_files(html, self.unsent.typed)
        html, left = form_recovery.filled_again(html, self.unsent, acting)
        is_for_another = self.unsent.acting != acting
        if self.unsent.is_expected and not (left or has_files or is_for_another):
            return html.replace(RECOVERY_PLACEHOLDER, "", 1)
        notice = self._template("shared/frames/form_recovery.html").render(
            left=left, has_files=has_files, is_for_another=is_for_another, is_unseen=self.unsent.is_unseen
        )
        return html.replace(RECOVERY_PLACEHOLDER, notice, 1)

    def _idle_seconds(self, status: int) -> int:
        """Return how many seconds after the last touch this page ends a kiosk's session, since many people leave
        without ending it. Return 0 if the page never does.

        The error page does not know who is signed in, so it ends any session.
        """
        if self.channel is not KIOSK_CHANNEL or (self.visitor is None and status < 400 and self._is_untouched_kiosk):
            return 0
        return kiosk_idle_timeout.seconds_at(self.request.url.path)

    def _refresh(self, idle: int) -> dict[str, str]:
        is_signed_in = self.visitor is not None
        return (
            {"Refresh": kiosk_idle_timeout.refresh_of(page_of(self.request), idle, is_signed_in=is_signed_in)}
            if idle
            else {}
        )

    @property
    def _is_untouched_kiosk(self) -> bool:
        """Return whether this is the kiosk's home page, and the browser has no data of a person, so that the next
        person may find it like this.

        This page never reloads itself. If the network was down at that moment, the browser's own error page would stay
        on the screen.
        """
        is_start = self.path_and_query == KIOSK_CHANNEL.start
        return is_start and not any(self.cookies.read(self.request, name) for name in KIOSK_COOKIES)

    def _language(self) -> str:
        if chosen := self._chosen():
            return chosen
        accept_language = self.request.headers.get("accept-language", "")
        visitor = self.visitor
        if visitor is None or not visitor.locale or not is_language(visitor.locale):
            return preferred(accept_language)
        if visitor.has_chosen_language:
            return visitor.locale
        # A clerk, an import or a default has set this language, so the browser knows better what its user reads.
        return preferred(accept_language, default=visitor.locale)

    def _chosen(self) -> str | None:
        candidates = (self.request.query_params.get("lang"), self.cookies.read(self.request, LANGUAGE))
        return next((tag for tag in candidates if tag and is_language(tag)), None)

    def _start_link(self) -> str:
        """Return a link to this page, to which another language or text size is appended. The response to a post links
        to the page of its form."""
        if self.own_url:
            return f"{self.own_url}?"
        query = [pair for pair in parse_qsl(self.request.url.query) if pair[0] not in ("lang", TEXT_PARAMETER)]
        return f"?{urlencode(query)}&" if query else "?"


async def get_page(request: Request) -> Page:
    page = await _get_page(request)
    if page.visitor and await page.state.tokens.access_changes.catch_up_for(page.visitor.actor, request.method):
        page = await _get_page(request)
    # the error page uses it
    request.state.page = page
    if request.method == "GET":
        if page.linked_membership or page.linked_mandate:
            # the error page offers to switch to the company or person
            raise NotFound("page")
        page.unsent = form_recovery.sent_back(request, page.visitor.actor if page.visitor else None)
        if page.unsent is None and page.visitor is not None and page.channel is not KIOSK_CHANNEL:
            page.unsent = await form_recovery.find(request, page.visitor.actor)
    elif not request.headers.get("content-type", "").startswith("multipart/"):
        # forms with files are read later (`Page.require_same_opener`)
        double_submit_guard.require_seen(request, await request.form(max_files=0, max_fields=form_recovery.MAX_FIELDS))
    return page


async def get_polling_page(request: Request) -> Page:
    """Return the `Page` for a request that a page in the browser makes by itself, for example to poll for updates. It
    does not prolong the session, since nobody has done anything."""
    return await _get_page(request, is_idle=True)


async def _get_page(request: Request, *, is_idle: bool = False) -> Page:
    state, channel = get_state(request), channel_for_path(request.url.path)
    if state.cookies.read(request, SIGNING_OUT):
        raise SignOutPending
    secret = state.cookies.read(request, channel.cookie)
    if not secret:
        return Page(request, None)
    if channel is VISIT_CHANNEL:
        return Page(request, await state.visits.visitor(secret))
    sessions = state.web_sessions.of_open_pages if is_idle else state.web_sessions
    visitor = await sessions.visitor(secret, channel.client)
    if visitor and channel is KIOSK_CHANNEL:
        # other people at the hall can see the screen
        known = tuple(each | {"name": mask_name(each["name"])} for each in visitor.known)
        visitor = replace(visitor, name=mask_name(visitor.name), known=known)
    if visitor and not is_idle:
        await save_chosen_language(request, channel, visitor)
        await save_text_size(request, channel, visitor)
    # the app stores its offline pages on the phone, where a company's data would outlive the membership
    cookie = None if request.url.path.startswith("/app/offline") else ACTING_COOKIES.get(channel.name)
    mandate = state.cookies.read(request, cookie) if cookie else None
    acting = await _acting(request, sessions, visitor, mandate) if visitor and mandate else None
    return Page(request, visitor, acting)


async def _acting(request: Request, sessions: WebSessions, visitor: Visitor, mandate: str) -> ActiveMandate | None:
    """Return for whom the visitor acts, or `None` if they act for themselves. If the mandate has ended, raise
    `MandateChanged`, so that they do not act for themselves by mistake."""
    try:
        acting = await sessions.acting(visitor.secret, mandate)
        if acting.item is not None:
            item = await get_state(request).items.get(acting.item)
            acting = replace(acting, item_name=item["name"])
    except NotFound, SessionEnded:
        raise MandateChanged("over") from None
    return acting


ThisPage = Annotated[Page, Depends(get_page)]
PollingPage = Annotated[Page, Depends(get_polling_page)]
