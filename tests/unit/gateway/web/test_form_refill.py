"""Fills a form on a new version of its page with what somebody had typed before."""

from __future__ import annotations

from gateway.web.form_refill import fill_in, leftover

PAGE = """<form method="get" action="/cases"><input name="text" value="search"></form>
<form method="post" action="/cases/OH-1/actions"><input type="hidden" name="_version" value="7">
<textarea id="note" name="note" rows="3">old &amp; gone</textarea>
<button name="action" value="accept">Accept</button></form>
<details class="d"><summary>More</summary>
<form method="post" action="/cases/OH-1/actions">
<input type="hidden" name="_version" value="7"><input type="checkbox" name="missing" value="photo" checked>
<input type="checkbox" name="missing" value="proof">
<select name="choice"><option value="">-</option><option value="b">B</option>
<option value="c" selected>C</option></select><input type="date" name="until"><textarea name="note"></textarea>
<button name="action" value="suspend">Suspend</button></form></details>
<form method="post" action="/login"><input name="username" value=""><input type="password" name="password"></form>"""

NASTY = "a \"b\" <script>alert(1)</script> &amp; 'c'\r\n\r\n二十分钟"


def test_the_form_whose_button_was_pressed_is_filled_in_and_opened() -> None:
    typed = [("_version", "5"), ("missing", "proof"), ("choice", "b"), ("until", "2026-12-31"), ("note", NASTY)]
    html, left = fill_in(PAGE, "/cases/OH-1/actions", [*typed, ("action", "suspend")], "<i></i>")
    assert left == []
    first, _, second = html.partition("<details")
    assert "old &amp; gone" in first, "the other form does not change"
    assert '<details class="d" open>' in html
    assert '<form method="post" action="/cases/OH-1/actions"><i></i>' in second
    assert '<input type="checkbox" name="missing" value="photo">' in second
    assert '<input type="checkbox" name="missing" value="proof" checked>' in second
    assert '<option value="b" selected>' in second
    assert '<option value="c">' in second
    assert 'name="until" value="2026-12-31"' in second
    assert "<script>" not in html
    assert "&lt;script&gt;alert(1)&lt;/script&gt; &amp;amp; &#x27;c&#x27;\r\n\r\n二十分钟</textarea>" in second
    assert 'name="_version" value="7"' in second, "the version comes from the new page"


def test_empty_input_overwrites_the_prefilled_value() -> None:
    html, left = fill_in(PAGE, "/cases/OH-1/actions", [("note", ""), ("action", "accept")])
    assert left == []
    assert "old &amp; gone" not in html


def test_input_without_a_matching_field_is_returned_as_leftover() -> None:
    typed = [("text", NASTY), ("action", "claim"), ("_version", "7"), ("acting", "m-1"), ("empty", " ")]
    html, left = fill_in(PAGE, "/cases/OH-1/notes", typed)
    assert (html, left) == (PAGE, [NASTY])


def test_passwords_and_files_are_never_filled_in() -> None:
    html, _ = fill_in(PAGE, "/login", [("username", "anna"), ("password", "secret")])
    assert 'value="anna"' in html
    assert "secret" not in html


QUESTIONS = """<form id="application" method="post" action="/drafts/d-1/questions/2" data-draft="/drafts/d-1">
<input type="hidden" name="base" value="0">
<input name="name" value="Register"><input type="radio" name="ground" value="home">
<input type="radio" name="ground" value="study">
<fieldset data-show-if="{}" hidden disabled>
<input type="hidden" name="_asked" value="school"><input name="school"></fieldset></form>
<input type="checkbox" name="_declare" value="true" form="application">
<button form="application" formaction="/drafts/d-1">Save</button>"""


def test_a_draft_goes_on_from_its_revision_with_the_questions_that_were_answered() -> None:
    typed = [("base", "3"), ("name", "张三"), ("ground", "study"), ("school", "No. 2"), ("_declare", "true")]
    for sent_to in ("/drafts/d-1/questions/2", "/drafts/d-1"):
        html, left = fill_in(QUESTIONS, sent_to, typed)
        assert left == []
        assert 'name="base" value="3"' in html
        assert 'value="张三"' in html
        assert 'value="study" checked' in html
        assert "hidden disabled" not in html
        assert 'name="school" value="No. 2"' in html
        assert 'value="true" form="application" checked' in html


def test_what_the_page_puts_there_itself_is_not_shown_as_typed() -> None:
    fields = '<input type="hidden" name="key" value="new"><textarea name="t"></textarea>'
    _, left = fill_in(f'<form method="post" action="/x">{fields}</form>', "/x", [("key", "old"), ("t", "Words")])
    assert left == []


def test_refilled_form_keeps_its_old_revision_for_optimistic_locking() -> None:
    hidden_fields = '<input type="hidden" name="revision" value="4"><input type="hidden" name="_read" value="t=new">'
    form = f'<form method="post" action="/x">{hidden_fields}<textarea name="t">B</textarea></form>'
    page, _ = fill_in(form, "/x", [("revision", "3"), ("_read", "t=old"), ("t", "A")])
    assert 'name="revision" value="3"' in page
    assert 'name="_read" value="t=old"' in page
    # a post without checksums does not get those of the new text
    page, _ = fill_in(form, "/x", [("revision", "3"), ("t", "A")])
    assert 'name="_read" value=""' in page


def test_a_question_of_an_item_may_have_any_name():
    typed = [("acting", ""), ("base", "3"), ("item", "own"), ("later", "1"), ("request", "A tree"), ("topic", "Parks")]
    assert leftover(typed) == ["A tree", "Parks"]
    _, left = fill_in(QUESTIONS, "/drafts/d-1/questions/2", typed)
    assert left == ["A tree", "Parks"]
