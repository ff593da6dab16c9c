// Saves the editor's form as it is typed, and lets entries be dragged. The gateway responds to each post with the whole
// page, which is merged into this one, so that the focus and newer input stay. Posts are sent one after another.
(() => {
  const { saving, offline } = document.currentScript.dataset;
  const [PAUSE, RETRY, TIMEOUT] = [600, 3000, 20000];
  const form = document.getElementById("editor");
  const TYPED = "textarea, input[type=text]";
  // the controls that were changed since the last post began, and those that this post has
  let changed = new Set();
  let sent = new Set();
  let queue = Promise.resolve();
  let timer = null;
  let dragged = null;
  document.documentElement.classList.add("oh-autosaves");

  const report = (text) => {
    const status = document.getElementById("editor-status");
    status.textContent = text;
    status.classList.toggle("oh-editor-notice", text === offline);
  };
  const isTicked = (node) => node.type === "checkbox" || node.type === "radio";
  const keyOf = (node) => `${node.nodeName} ${node.id || ""} ${isTicked(node) ? node.value : ""}`;

  const merge = (old, fresh, pressed) => {
    if (old.nodeType !== Node.ELEMENT_NODE) {
      if (old.nodeValue !== fresh.nodeValue) old.nodeValue = fresh.nodeValue;
      return;
    }
    const isTyping = old === document.activeElement && sent.has(old) && old.matches(TYPED);
    if (changed.has(old) || (old.matches("[data-paste]") && old.name !== pressed)) return;
    const { value, checked } = fresh;
    for (const { name } of [...old.attributes]) if (!fresh.hasAttribute(name) && name !== "open") old.removeAttribute(name);
    for (const each of fresh.attributes) if (old.getAttribute(each.name) !== each.value) old.setAttribute(each.name, each.value);
    if (isTyping) return;
    const left = [...old.childNodes].filter((node) => !node.matches?.("[data-stays]"));
    const pairs = [...fresh.childNodes].map((node) => {
      const index = left.findIndex((each) => keyOf(each) === keyOf(node));
      return [index < 0 ? node : left.splice(index, 1)[0], node];
    });
    for (const node of left) node.remove();
    // moving an element takes the focus from it, so its siblings are arranged around it
    let previous = null;
    for (const [node, source] of pairs) {
      const next = previous ? previous.nextSibling : old.firstChild;
      if (node !== next && !node.contains(document.activeElement)) old.insertBefore(node, next);
      if (node !== source) merge(node, source, pressed);
      previous = node;
    }
    if (isTicked(old)) old.checked = checked;
    else if (old.matches("input, textarea, select") && old.value !== value) old.value = value;
  };

  const showInPreview = (card) => {
    const preview = document.getElementById("preview")?.contentDocument;
    const question = preview?.getElementsByName(card.id.replace("question-", ""))[0];
    // `scrollIntoView` would scroll this page, too
    if (question?.offsetParent) preview.defaultView.scrollBy(0, question.getBoundingClientRect().top - 160);
  };

  const redraw = (page, pressed) => {
    const [revision, url] = [form.elements.revision.value, form.getAttribute("action")];
    for (const each of page.querySelectorAll("[name=_seen_at]")) each.remove();
    // a conflict stays until the page is left, so that its text can be copied
    for (const each of page.querySelectorAll("[data-stays]")) document.getElementById("editor-content").prepend(each);
    const alert = document.getElementById(`conflict-${page.forms.editor.elements.revision.value}`);
    for (const part of document.querySelectorAll("[data-redrawn]")) merge(part, page.getElementById(part.id), pressed);
    if (form.getAttribute("action") !== url) {
      history.replaceState(null, "", form.getAttribute("action"));
      const card = document.getElementById(new URLSearchParams(location.search).get("open")?.split(",")[0]);
      card?.scrollIntoView({ block: card.id === "confirm" ? "start" : "nearest" });
      if (card) showInPreview(card);
      if (pressed?.includes(":")) card?.querySelector("input, select, textarea")?.focus();
    }
    (alert ?? (pressed ? document.getElementById("editor-notice") : null))?.scrollIntoView({ block: "center" });
    if (form.elements.revision.value !== revision) document.dispatchEvent(new Event("item-saved"));
    if (changed.size) report(saving);
    else form.dispatchEvent(new Event("form-saved", { bubbles: true }));
  };

  // lets the browser send the form, so that the gateway can lead to another page, such as the sign-in
  const leave = (button) => {
    changed.clear();
    sent.clear();
    if (button) form.append(Object.assign(document.createElement("input"), { type: "hidden", ...button }));
    form.submit();
  };

  const post = async (button) => {
    if (!button && !changed.size) return;
    for (const each of form.querySelectorAll("[name=_seen_at]")) each.remove();
    const body = new URLSearchParams(new FormData(form));
    if (button) body.set(button.name, button.value);
    [sent, changed] = [changed, new Set()];
    report(saving);
    try {
      const options = { method: "POST", body, redirect: "manual", headers: { "X-Requested-With": "fetch" } };
      const response = await fetch(form.getAttribute("action"), { ...options, signal: AbortSignal.timeout(TIMEOUT) });
      if (response.status >= 500) throw new Error("not saved");
      const page = new DOMParser().parseFromString(await response.text(), "text/html");
      const isConflict = response.status === 409;
      if (isConflict) sent.clear();
      if (!page.forms.editor) leave(button);
      // with new checksums, somebody who types on would overwrite the colleague. Their next post shows the conflict
      else if (!isConflict || !changed.size) redraw(page, button?.value);
    } catch {
      changed = new Set([...changed, ...sent]);
      report(offline);
      saveIn(RETRY);
    }
    sent = new Set();
  };

  const afterSaving = (step) => {
    queue = queue.then(() => post()).then(() => (changed.size ? post() : null)).then(() => (changed.size ? null : step()));
  };
  const saveIn = (delay) => {
    clearTimeout(timer);
    timer = setTimeout(() => { queue = queue.then(() => post()); }, delay);
  };
  const onInput = ({ target, isComposing }) => {
    if (target.matches("[data-paste]")) return;
    changed.add(target);
    report(saving);
    // pinyin is no text yet
    if (isComposing) clearTimeout(timer);
    else saveIn(target.matches(TYPED) ? PAUSE : 0);
  };
  form.addEventListener("input", onInput);
  form.addEventListener("compositionend", onInput);

  document.addEventListener("click", (event) => {
    const target = event.target.closest("button, a[href]");
    if (target?.form === form && target.getAttribute("role") !== "link") {
      event.preventDefault();
      const button = { name: target.name, value: target.value };
      // the second half of a double click would remove or add another entry
      if (event.detail > 1 && !/undo$|:up$|:down$/.test(button.value)) return;
      afterSaving(() => (button.value === "submit" ? leave(button) : button.name && post(button)));
    } else if (target?.href && !target.target && changed.size + sent.size) {
      event.preventDefault();
      afterSaving(() => location.assign(target.href));
    }
  });
  window.addEventListener("beforeunload", (event) => {
    if (changed.size + sent.size) event.returnValue = offline;
  });

  const dropTarget = ({ target }) => dragged && target.closest?.(`[data-group="${CSS.escape(dragged.dataset.group)}"]`);
  const mark = (target) => {
    form.querySelector(".oh-editor-card--target")?.classList.remove("oh-editor-card--target");
    target?.classList.add("oh-editor-card--target");
  };
  form.addEventListener("dragstart", ({ target, dataTransfer }) => {
    dragged = target.matches?.(".oh-editor-card__grip") ? target.closest("[data-group]") : null;
    if (!dragged) return;
    dataTransfer.setData("application/x-entry", dragged.id);
    dataTransfer.setDragImage(target.parentNode, 10, 20);
  });
  form.addEventListener("dragover", (event) => {
    mark(dropTarget(event));
    if (dropTarget(event)) event.preventDefault();
  });
  form.addEventListener("dragend", () => {
    dragged = null;
    mark(null);
  });
  form.addEventListener("drop", (event) => {
    if (!dropTarget(event)) return;
    event.preventDefault();
    const value = `${dragged.id}:${dropTarget(event).id}`;
    afterSaving(() => post({ name: "do", value }));
  });

  // after a reload or a sign-in, the form may have been filled in with what was not saved
  const isRestored = (each) => {
    if (each.options) return !each.selectedOptions[0]?.defaultSelected;
    return isTicked(each) ? each.checked !== each.defaultChecked : each.value !== each.defaultValue;
  };
  for (const target of form.querySelectorAll("input:not([type=hidden]), textarea, select")) {
    if (isRestored(target) || form.elements.namedItem("_unsent")) onInput({ target });
  }
})();
