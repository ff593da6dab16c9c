// Shows photos from a phone at the kiosk as soon as they arrive, without losing what was typed or ticked on the page.
"use strict";

(() => {
  const EVERY_SECONDS = 2;
  const TIMEOUT = 20000;
  const ask = (url, accept, more) =>
    fetch(url, { ...more, headers: { Accept: accept }, signal: AbortSignal.timeout?.(TIMEOUT) });
  const papers = () => document.getElementById("documents");
  let mark = papers().dataset.mark;

  const show = async () => {
    const response = await ask(location.href, "text/html");
    if (response.status >= 500) throw new Error("a service is briefly down");
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    const now = page.getElementById("documents");
    if (!now) return;
    // do not replace the QR code, since a phone may just be reading it
    papers().querySelector(".oh-papers__list").replaceWith(now.querySelector(".oh-papers__list"));
    for (const id of ["send", "spared"]) {
      const part = page.getElementById(id);
      if (part) document.getElementById(id)?.replaceWith(part);
    }
    // tell kiosk.js that somebody is there, since people do not touch the screen while they take photos
    papers().dispatchEvent(new Event("input", { bubbles: true }));
  };

  const look = async () => {
    const asked = new URLSearchParams({ ticket: papers().dataset.ticket });
    try {
      const response = await ask("/bring/news", "application/json", { method: "POST", body: asked });
      if (response.status === 401) return;
      const latest = response.ok ? (await response.json()).mark : mark;
      if (latest !== mark) {
        await show();
        mark = latest;
      }
    } catch {
      // the network or a service is briefly down. The next poll shows the photos
    }
    setTimeout(look, EVERY_SECONDS * 1000);
  };

  setTimeout(look, EVERY_SECONDS * 1000);
})();
