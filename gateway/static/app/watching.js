// Runs on a draft's page, for when the network fails. The page's own script saves the answers, and reports those that
// it could not send. They are kept on this device, so they are not lost with the page.
import { drop, keep, keptOf } from "./device.js";
import { show } from "./fields.js";
import { noteAnswers } from "./lost.js";

// the form's own script runs after this one, and perhaps much later
const formIsReady = new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));

// Puts answers that this device has kept back into the form. The form's script then saves them, as if they were typed.
const putBack = (form, fields) => {
  for (const [name, values] of Object.entries(fields)) {
    show(form, name, values);
    form.querySelector(`[name="${CSS.escape(name)}"]`)?.dispatchEvent(new Event("input", { bubbles: true }));
  }
};

// Returns a function that puts back what was kept: the `sent` draft if the gateway has just got it, and otherwise answers
// that another device has changed, too. Answers in `newer` stay as they are: somebody has changed them after an earlier
// save of this device, whose answer was lost.
export const watch = async (form, account, kept) => {
  // use `namedItem`, since `elements.item` is a method
  const [item, version, base] = ["item", "item_version", "base"].map((name) => form.elements.namedItem(name));
  const id = form.dataset.draft.split("/").pop();
  // the names of the answers that the gateway has not saved yet
  const unsaved = new Set();
  // the names of those that were typed on this page. What this device has kept is older
  const typed = new Set();
  let draft = null;

  const withTyped = (names) => {
    const begun = draft ?? { id, account, item: item.value, version: version.value, base: Number(base.value), fields: {} };
    const filled = new FormData(form);
    for (const name of names) begun.fields[name] = filled.getAll(name);
    return Object.assign(begun, { page: form.dataset.page, saves: Number(form.dataset.saves) });
  };
  const keepTyped = async (names) => {
    // this device may have kept other answers before
    const there = draft ? null : await keptOf(account, id);
    draft = draft ?? there ?? null;
    draft = withTyped(names);
    return keep(draft);
  };

  const sayKept = (event) => {
    event.preventDefault();
    document.getElementById("draft-status").textContent = kept;
  };

  form.addEventListener("draft-unsent", (event) => {
    void keepTyped(event.detail);
    sayKept(event);
  });
  form.addEventListener("draft-saved", async ({ detail }) => {
    for (const name of detail) unsaved.delete(name);
    if (!draft) return;
    for (const name of detail) delete draft.fields[name];
    if (Object.keys(draft.fields).length) return void await keep(draft);
    draft = null;
    await drop(id);
  });
  form.addEventListener("input", ({ target }) => {
    if (!target.name || target.name.startsWith("_")) return;
    unsaved.add(target.name);
    typed.add(target.name);
    if (draft) void keepTyped([target.name]);
  });
  // a phone does not notice at once that its network is gone, and leaves the page all the same
  window.addEventListener("pagehide", () => noteAnswers(unsaved.size ? withTyped(unsaved) : null));
  // without a network, this page stays open (pressing.js)
  form.addEventListener("press-unsent", (event) => {
    if (!unsaved.size && !draft) return;
    void keepTyped([...unsaved]);
    sayKept(event);
  });

  await formIsReady;
  // continue the page where the answers were typed, so that they are never in conflict with its saves
  const before = await keptOf(account, id);
  if (before?.page) Object.assign(form.dataset, { page: before.page, saves: (before.saves ?? 0) + 1 });

  return async (sent, newer = {}) => {
    const asked = sent ? null : await keptOf(account, id);
    if (!sent && !asked?.isAsked) return;
    const { fields } = sent ?? asked;
    const older = Object.fromEntries(Object.entries(fields).filter(([name]) => !typed.has(name) && !(name in newer)));
    if (asked) {
      // with the revision to which the answers belong, the gateway says again what another device has changed, and the
      // form's script asks which answer to keep
      draft = asked;
      base.value = asked.base;
    }
    putBack(form, older);
  };
};
