// Saves answers to the draft a moment after each change. It sends only the changed fields, and the revision that this
// page knows. If another device has changed a field, the page shows the new answer, or asks if it was changed here as
// well. Each save has an id, so it replaces what this page has saved before, even if that answer was lost. Changes during
// a save, or after a failed one, are sent with the next save, which starts by itself. If somebody leaves the page by a
// link or another button, their answers are saved first. Without scripts, the page's buttons save.
(() => {
  const form = document.querySelector("form[data-draft]");
  if (!form) return;
  const status = document.getElementById("draft-status");
  const conflicts = document.getElementById("draft-conflicts");
  const base = form.elements.namedItem("base");
  const changed = new Set();
  // the id of this page, and the number of its last save. The app continues with those of a page whose answers it has kept
  form.dataset.page = [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  form.dataset.saves = 0;
  const HIDDEN = new Set(["_opener", "acting", "item", "item_version", "base"]);
  // on the first page, the draft is only created when somebody types
  let first = form.elements.namedItem("begun_offline");
  const PAUSE = 1200;
  const AGAIN = 10000;
  const TIMEOUT = 30000;
  // the maximum number of bytes that a browser sends for a page that is being closed
  const MAX_KEEPALIVE_BYTES = 60000;
  // the longest time, in milliseconds, for which saving delays leaving the page
  const LONGEST_HOLD = 3000;
  let timer = 0;
  let saving = null;
  let isLeaving = false;
  let isHeld = false;
  let isReleased = false;
  let isSignedOut = false;
  let isWarned = false;

  const controls = (name) => [...form.elements].filter((control) => control.name === name);

  const show = (name, value) => {
    const values = Array.isArray(value) ? value : [value];
    for (const control of controls(name)) {
      if (control.type === "radio" || control.type === "checkbox") control.checked = values.includes(control.value);
      else control.value = value;
    }
    document.getElementById(`${name}-source`)?.toggleAttribute("hidden", value === "");
    controls(name)[0]?.dispatchEvent(new Event("answer-shown", { bubbles: true }));
    // other questions may depend on it
    form.dispatchEvent(new Event("change"));
  };

  const nextSave = () => {
    form.dataset.saves = Number(form.dataset.saves) + 1;
    return `${form.dataset.page}.${form.dataset.saves}`;
  };

  const button = (text, act) => {
    const made = document.createElement("button");
    made.type = "button";
    made.className = "govuk-button govuk-button--secondary";
    made.textContent = text;
    made.addEventListener("click", act);
    return made;
  };

  const ask = (conflict) => {
    const box = document.createElement("div");
    box.className = "oh-card oh-card--large";
    const message = document.createElement("p");
    message.className = "govuk-body";
    message.textContent = conflict.said;
    const buttons = document.createElement("div");
    buttons.className = "oh-buttons";
    buttons.append(
      button(form.dataset.take, () => { show(conflict.field, conflict.value); box.remove(); }),
      button(form.dataset.keep, () => { changed.add(conflict.field); box.remove(); plan(); }),
    );
    box.append(message, buttons);
    conflicts.append(box);
  };

  const showStatus = ({ said: message, page }) => {
    status.textContent = message;
    if (!page) return;
    const link = document.createElement("a");
    link.className = "govuk-link";
    link.href = page.address;
    link.textContent = page.name;
    status.append(" ", link);
  };

  // submit the form itself: after the sign-in, it is filled in again
  const askToSignIn = () => {
    const signIn = button(form.dataset.signIn, () => { form.requestSubmit(document.querySelector("[data-save]")); });
    status.append(" ", signIn);
    return signIn;
  };

  // if it is too early to apply, say so beside the date that was just typed
  const showHindrances = ({ hindrances, hindered_by: field }) => {
    const box = document.getElementById("hindrances");
    if (!box) return;
    box.innerHTML = hindrances;
    controls(field)[0].closest(".govuk-form-group").after(box);
  };

  // The draft now exists and has a URL of its own. Use it for this page, so that people find their answers after
  // reloading it, coming back to it, or changing the language.
  const settle = () => {
    const before = location.pathname;
    const { shownAt } = form.dataset;
    history.replaceState(null, "", shownAt);
    form.setAttribute("action", shownAt);
    for (const button of document.querySelectorAll('button[role="link"][form]')) {
      button.setAttribute("formaction", button.getAttribute("formaction").replace(before, shownAt));
      button.value = shownAt;
    }
    first.remove();
    first = null;
  };

  const save = () => {
    if (!saving && !isLeaving && changed.size > 0) saving = send().finally(() => { saving = null; });
    return saving;
  };

  // The app keeps on the device what could not be sent, and says so (app/watching.js). Returns whether it does.
  const notifyApp = (event, detail) => !form.dispatchEvent(new CustomEvent(event, { detail, cancelable: true }));

  const send = async () => {
    const sent = [...changed];
    changed.clear();
    const filled = new FormData(form);
    const body = new URLSearchParams();
    for (const name of HIDDEN) body.append(name, filled.get(name) ?? "");
    body.append("_save", nextSave());
    if (first) body.append(first.name, first.value);
    // the situation that was chosen on the service's page begins the draft
    for (const [name, value] of filled) if (first && name.startsWith("_if.")) body.append(name, value);
    for (const name of sent) {
      body.append("changed", name);
      for (const value of filled.getAll(name)) body.append(name, value);
    }
    try {
      const response = await fetch(form.dataset.draft, {
        method: "POST",
        body,
        headers: { Accept: "application/json" },
        signal: AbortSignal.timeout?.(TIMEOUT),
        keepalive: (isHeld || document.visibilityState === "hidden") && String(body).length < MAX_KEEPALIVE_BYTES,
      });
      if (!response.ok) throw Object.assign(new Error(), { status: response.status, payload: await response.json().catch(() => null) });
      const saved = await response.json();
      isSignedOut = false;
      isWarned = false;
      base.value = saved.revision;
      if (first) settle();
      status.textContent = saved.said;
      if (saved.hindered_by) showHindrances(saved);
      if (saved.copy) notifyApp("draft-copied", saved.copy);
      notifyApp("draft-saved", sent.filter((name) => !changed.has(name)));
      for (const [name, value] of Object.entries(saved.changed)) if (!changed.has(name)) show(name, value);
      saved.conflicts.forEach(ask);
      if (changed.size > 0) plan();
    } catch (error) {
      // keep the changes for the next try; the button still works. Do not repeat a refused save, since it would be
      // refused again: show the reason
      for (const name of sent) changed.add(name);
      const isRefused = error.status < 500;
      const isKept = !isRefused && notifyApp("draft-unsent", sent);
      // if there was an answer, the network is there, and the app's advice does not help
      if (!isKept || error.status) showStatus(error.payload?.said ? error.payload : { said: (isRefused && error.payload?.detail) || form.dataset.failed });
      isSignedOut = error.status === 401 && Boolean(form.requestSubmit);
      if (isSignedOut) askToSignIn();
      if (!isRefused) plan(AGAIN);
    }
  };

  const plan = (pause = PAUSE) => {
    clearTimeout(timer);
    timer = setTimeout(save, pause);
  };

  // wait for the present save, and then save what was typed since it began
  const saveAll = async () => {
    await saving;
    await save();
  };

  const hold = async (event, goOn) => {
    if (isLeaving || isReleased || event.defaultPrevented || (!saving && changed.size === 0)) return;
    event.preventDefault();
    if (isHeld) return;
    isHeld = true;
    const asked = conflicts.childElementCount;
    await Promise.race([saveAll(), new Promise((done) => { setTimeout(done, LONGEST_HOLD); })]);
    isHeld = false;
    // the form itself was submitted in the meantime
    if (isLeaving) return;
    if (isSignedOut && !isWarned) {
      isWarned = true;
      status.querySelector("button").focus();
      return;
    }
    if (conflicts.childElementCount > asked) {
      // the typed answer is only saved after a choice. People who leave anyway are not stopped again
      conflicts.lastElementChild.querySelector("button").focus();
      return;
    }
    isReleased = true;
    try { goOn(); } finally { isReleased = false; }
  };

  const leavesPage = (link, event) => {
    const isElsewhere = link.target === "_blank" || event.ctrlKey || event.metaKey || event.shiftKey || link.hasAttribute("download");
    return !isElsewhere && link.href.split("#")[0] !== location.href.split("#")[0];
  };

  document.addEventListener("click", (event) => {
    const link = event.target.closest("a[href]");
    if (link && leavesPage(link, event)) void hold(event, () => { location.assign(link.href); });
    // save first, since the page is shown again in another language
    const language = event.target.closest('button[role="link"][form]');
    if (language) void hold(event, () => { language.click(); });
  });
  document.addEventListener("submit", (event) => {
    // do not delay a sign-out or the end of a visit, nor a form that this browser could not submit again
    if (event.target !== form && event.target.closest("main") && event.target.requestSubmit && event.submitter !== undefined) void hold(event, () => { event.target.requestSubmit(event.submitter); });
  });

  form.addEventListener("input", (event) => {
    const name = event.target.name;
    if (!name || name.startsWith("_") || HIDDEN.has(name)) return;
    changed.add(name);
    plan();
  });
  // the form is about somebody else now, and the response empties or restores the applicant's facts
  form.addEventListener("retitled", () => { plan(0); });
  form.addEventListener("submit", () => {
    isLeaving = true;
    clearTimeout(timer);
    // name this save only if an earlier one may still be under way, or its answer was lost
    const named = form.elements.namedItem("_save") ?? form.appendChild(document.createElement("input"));
    Object.assign(named, { type: "hidden", name: "_save", value: saving || changed.size > 0 ? nextSave() : "" });
  });
  // the app has found no network, and this page stays open (app/pressing.js)
  form.addEventListener("press-unsent", () => {
    isLeaving = false;
    if (changed.size > 0) plan(AGAIN);
  });
  document.addEventListener("visibilitychange", () => { if (document.visibilityState === "hidden") void save(); });
  window.addEventListener("online", save);
  window.addEventListener("pageshow", () => { isLeaving = false; });
})();
