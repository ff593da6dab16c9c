// What a page does when files have arrived (uploads.js): it waits for the virus check, and shows the document again. If
// the connection breaks now, it asks again, because the forms of the page wait for this.
(() => {
  // the maximum number of polls, one each second
  const CHECKED_WITHIN = 60;
  const TIMEOUT = 15000;
  const AGAIN = 1000;
  const MAX_FAILURES = 10;

  const element = (name, className, text = "") => {
    const made = document.createElement(name);
    made.className = className;
    made.textContent = text;
    return made;
  };

  const pause = () => new Promise((done) => { setTimeout(done, AGAIN); });

  // returns null if nothing is there, or if the service fails for too long
  const ask = async (url, accept) => {
    for (let failures = 0; failures < MAX_FAILURES;) {
      try {
        const response = await fetch(url, { headers: { Accept: accept }, signal: AbortSignal.timeout?.(TIMEOUT) });
        // read it here, since the connection may also break in the middle of an answer
        const text = await response.text();
        if (response.ok) return text;
        if (response.status < 500) return null;
        failures += 1;
      } catch { /* without a connection, nothing could be sent anyway */ }
      await pause();
    }
    return null;
  };

  const outcome = async (url) => {
    for (let turn = 0; turn < CHECKED_WITHIN; turn += 1) {
      const found = JSON.parse(await ask(url, "application/json"));
      if (found?.status !== "received") return found ?? {};
      await pause();
    }
    return {};
  };

  // update what the page says elsewhere about missing documents
  const refresh = (page) => {
    for (const part of document.querySelectorAll("[data-of-documents]")) {
      const shown = page.getElementById(part.id);
      if (!shown) continue;
      // keep the ticked checkboxes
      for (const box of part.querySelectorAll("input:checked")) {
        const same = page.getElementById(box.id);
        if (same) same.checked = true;
      }
      part.replaceWith(shown);
    }
    if (!page.querySelector("[data-missing]")) document.querySelector("[data-missing]")?.remove();
  };

  // the page cannot be shown again, for instance because the session has ended. Do not load it again, since somebody may
  // be typing on it
  const sayThere = (box) => {
    const { there, look } = document.getElementById("documents").dataset;
    for (const panel of box.querySelectorAll(".oh-upload:not([data-refused])")) {
      const notice = element("p", "govuk-body", `${there ?? ""} `);
      notice.setAttribute("role", "status");
      const link = element("a", "govuk-link", look ?? "");
      link.href = "";
      notice.append(link);
      panel.textContent = "";
      panel.append(notice);
    }
  };

  // how often this page was asked for, and which of the answers it shows outside the boxes of documents
  let asked = 0;
  let newest = 0;

  // Replaces the box of a document by the server's version, so that what was typed elsewhere on the page stays. `equip`
  // is called for the new box. Do not ask for this page's own URL, which may be that of a form with errors.
  const renew = async (box, query, thumbnails, equip) => {
    const turn = (asked += 1);
    const text = await ask(`${document.getElementById("documents").dataset.shownAt}?${query}`, "text/html");
    const page = new DOMParser().parseFromString(text ?? "", "text/html");
    const shown = page.getElementById(box.id);
    const before = document.getElementById(box.id);
    if (!shown) {
      sayThere(before);
      return;
    }
    // keep the reasons for refused files on the page
    const refused = [...before.querySelectorAll("[data-refused]")];
    // this browser already has small pictures of the files that have just arrived
    const pictures = [...shown.querySelectorAll(".oh-files img")].slice(-thumbnails.length || undefined);
    thumbnails.forEach((thumbnail, at) => { if (thumbnail && pictures[at]) pictures[at].src = thumbnail; });
    before.replaceWith(shown);
    // two documents may arrive together, and the older response last. It would say that the other one is missing
    if (turn > newest) {
      newest = turn;
      refresh(page);
    }
    equip(shown);
    shown.setAttribute("tabindex", "-1");
    shown.focus({ preventScroll: true });
    shown.querySelector("form[enctype]")?.after(...refused);
  };

  window.arrivals = { element, outcome, renew };
})();
