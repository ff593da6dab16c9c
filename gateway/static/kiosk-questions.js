// Loads the next question into the present page, so that people do not wait for a new page after each answer. Without
// this script, or if something fails, the form is submitted as usual.
"use strict";

(() => {
  const TIMEOUT = 10000;
  let isSending = false;

  const show = (page) => {
    document.title = page.title;
    ["main", "footer"].forEach((part) => {
      document.querySelector(part).replaceWith(page.querySelector(part));
    });
    if (document.querySelector("[data-keys]")) {
      // load the script for each question, since it looks for the fields when it starts
      const keys = document.createElement("script");
      keys.src = "/static/kiosk-keypad.js";
      document.head.append(keys);
    }
    window.scrollTo(0, 0);
    (document.querySelector("[autofocus]") || document.getElementById("content")).focus();
  };

  const send = async (form, pressed) => {
    const typed = new URLSearchParams(new FormData(form));
    if (pressed?.name) typed.append(pressed.name, pressed.value);
    const response = await fetch(form.action, { method: "POST", body: typed, headers: { Accept: "text/html" }, signal: AbortSignal.timeout?.(TIMEOUT) });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (page.getElementById("question")) {
      // the links to other languages must lead to this question, and not to the previous one
      history.replaceState(null, "", response.url);
      show(page);
    } else if (response.redirected) location.assign(response.url);
    else throw new Error("only the browser can show what answers the form itself, such as a refusal");
  };

  document.addEventListener("submit", async (event) => {
    const { target: form, submitter: pressed } = event;
    // buttons for another language do not answer the question
    if (!("inPlace" in form.dataset) || pressed?.hasAttribute("formaction")) return;
    event.preventDefault();
    if (isSending) return;
    isSending = true;
    try {
      await send(form, pressed);
    } catch {
      if (pressed?.name) form.append(Object.assign(document.createElement("input"), { type: "hidden", name: pressed.name, value: pressed.value }));
      form.submit();
    }
    isSending = false;
  });
})();
