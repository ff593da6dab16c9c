// Ends a kiosk's session when nobody uses it. The time begins again with each touch, so a page that somebody reads and
// touches does not end, and keeps what was typed. Then the page shows a countdown, and ends if nobody answers. Without
// scripts, the header `Refresh` does the same. While this script runs, that header has no effect
// (`gateway.pages.kiosk.session_timeout`).
"use strict";

(() => {
  const COUNTS = "onehall_kiosk_counts";
  const COUNTS_SECONDS = 30;
  const KEPT_SECONDS = 60;
  const box = document.getElementById("idle");
  const left = document.getElementById("idle-left");
  // people who take photos with their phone need as much time as for a form, on every page that asks for documents
  const after = Math.max(...[...document.querySelectorAll("[data-after]")].map((each) => Number(each.dataset.after)));
  const seconds = Number(box.dataset.seconds);
  let touched = Date.now();
  let kept = touched;
  let ended = false;

  const since = (moment) => (Date.now() - moment) / 1000;

  // the cookie soon expires: if this script stops, the header takes effect again
  const count = (age) => { document.cookie = `${COUNTS}=1; path=/kiosk; max-age=${age}; samesite=lax`; };

  const end = () => {
    ended = true;
    count(0);
    // name this in the URL, since the browser may still send the deleted cookie
    location.replace("/kiosk/timeout?counted=1");
  };

  const show = () => {
    if (box.open) return;
    if (box.showModal) box.showModal();
    else box.setAttribute("open", "");
    document.getElementById("idle-go-on").focus();
  };

  const hide = () => {
    if (box.close) box.close();
    else box.removeAttribute("open");
  };

  // touching the page prolongs the session at the service, even if no other page is opened
  const keep = async () => {
    kept = Date.now();
    try {
      const response = await fetch("/kiosk/here", { headers: { Accept: "application/json" }, signal: AbortSignal.timeout?.(KEPT_SECONDS * 1000) });
      if (response.status === 401) end();
    } catch {
      // the network is briefly down, and the next touch tries again
    }
  };

  const goOn = () => {
    hide();
    touched = Date.now();
    if ("signedIn" in box.dataset && since(kept) > KEPT_SECONDS) void keep();
  };

  const touch = (event) => {
    // only the buttons answer the question, or a photo that arrives from the phone (kiosk-papers.js)
    if (!box.hasAttribute("open") || !event.isTrusted) goOn();
  };

  const look = () => {
    if (ended) return;
    count(COUNTS_SECONDS);
    const over = since(touched) - after;
    if (over < 0) return;
    show();
    left.textContent = String(Math.max(0, Math.ceil(seconds - over)));
    if (over >= seconds) end();
  };

  ["pointerdown", "touchstart", "keydown", "input", "wheel"].forEach((name) => {
    document.addEventListener(name, touch, { capture: true, passive: true });
  });
  document.getElementById("idle-go-on").addEventListener("click", goOn);
  box.addEventListener("cancel", (event) => { event.preventDefault(); goOn(); });
  count(COUNTS_SECONDS);
  setInterval(look, 500);
})();
