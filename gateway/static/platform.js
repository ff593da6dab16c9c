// Keeps the Platform page current, and says so when it cannot: an old green diagram would be a false all-clear.
"use strict";

(() => {
  const SILENCE_MS = 12000;
  const RETRY_MS = 3000;
  const page = document.getElementById("platform");
  const snapshot = document.getElementById("snapshot");
  let stream = null;
  let watchdog = 0;
  let retry = 0;
  let reason = "";

  // Changes only what differs, so that focus, selected text, open parts and animations last.
  function patch(shown, next) {
    const children = [...next.childNodes];
    children.forEach((child, index) => {
      const old = shown.childNodes[index];
      if (!old) shown.append(child);
      // a button under the pointer or the focus must not become that of another queue
      else if (old.nodeName !== child.nodeName || old.value !== child.value) old.replaceWith(child);
      else if (child.nodeType === Node.ELEMENT_NODE) patchElement(old, child);
      else if (old.nodeValue !== child.nodeValue) old.nodeValue = child.nodeValue;
    });
    while (shown.childNodes.length > children.length) shown.lastChild.remove();
  }

  function patchElement(shown, next) {
    for (const name of shown.getAttributeNames()) {
      if (name !== "open" && !next.hasAttribute(name)) shown.removeAttribute(name);
    }
    for (const { name, value } of next.attributes) {
      if (shown.getAttribute(name) !== value) shown.setAttribute(name, value);
    }
    patch(shown, next);
  }

  function explain(next) {
    reason = next;
    page.classList.toggle("oh-platform--outdated", Boolean(reason));
    for (const notice of page.querySelectorAll("[data-reason]")) notice.hidden = notice.dataset.reason !== reason;
  }

  function disconnect() {
    stream?.close();
    clearTimeout(retry);
  }

  function reconnect() {
    disconnect();
    retry = setTimeout(connect, RETRY_MS);
  }

  function expectEvent() {
    clearTimeout(watchdog);
    watchdog = setTimeout(() => {
      explain(reason === "identity" ? reason : "lost");
      expectEvent();
      reconnect();
    }, SILENCE_MS);
  }

  function connect() {
    stream = new EventSource(page.dataset.news);
    stream.onmessage = (event) => {
      patch(snapshot, new DOMParser().parseFromString(JSON.parse(event.data), "text/html").body);
      explain("");
      expectEvent();
    };
    // the browser itself would not retry after an error status
    stream.onerror = reconnect;
    stream.addEventListener("identity", () => explain("identity"));
    stream.addEventListener("over", () => {
      explain("over");
      clearTimeout(watchdog);
      disconnect();
    });
  }

  // A hidden page needs no polls, and a browser allows only six connections to one host over HTTP/1.1.
  function followVisibility() {
    clearTimeout(watchdog);
    disconnect();
    if (document.hidden) return explain(reason || "hidden");
    expectEvent();
    connect();
  }

  if (!window.EventSource) return;
  document.addEventListener("visibilitychange", followVisibility);
  followVisibility();
})();
