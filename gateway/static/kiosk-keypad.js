// The keys on the screen of a kiosk. They are large, and the same in every browser. They type into the field that was
// touched last, and continue with the next one when it is full. A scanner or another keyboard can type into the same
// fields.
"use strict";

(() => {
  const pads = [...document.querySelectorAll("[data-keypad]")];
  const fields = [...document.querySelectorAll("[data-keys]")];
  let field;

  const plain = (text) => text.replace(field.dataset.keys === "decimal" ? /[^0-9.]/g : /[^0-9a-z]/gi, "");

  const grouped = (text, { groups, between }) => {
    if (!groups) return text;
    const parts = [];
    let at = 0;
    groups.split(" ").forEach((size) => {
      parts.push(text.slice(at, at + Number(size)));
      at += Number(size);
    });
    return [...parts, text.slice(at)].filter((part) => part)
      .map((part, index) => (index ? (between[index - 1] ?? between) : "") + part).join("");
  };

  const write = (text) => {
    field.value = grouped(text, field.dataset);
    field.dispatchEvent(new Event("input", { bubbles: true }));
  };

  const choose = (chosen) => {
    field = chosen;
    fields.forEach((each) => { each.classList.toggle("oh-typed--now", each === field); });
    pads.forEach((pad) => { pad.hidden = pad.dataset.keypad !== field.dataset.keys; });
  };

  const isFull = (each) => plain(each.value).length >= Number(each.dataset.length);

  const press = (key) => {
    const text = plain(field.value);
    if (key === "clear") write("");
    else if (key === "delete") write(text.slice(0, -1));
    else if (key === ".") write(text.includes(".") ? text : `${text || "0"}.`);
    else if (!isFull(field)) {
      write(text + key);
      const next = fields[fields.indexOf(field) + 1];
      if (next && isFull(field)) choose(next);
    }
  };

  pads.forEach((pad) => {
    pad.addEventListener("click", (event) => {
      const button = event.target.closest("[data-key]");
      if (button) press(button.dataset.key);
    });
  });
  fields.forEach((each) => {
    // otherwise the browser's own keyboard would cover this one
    each.setAttribute("inputmode", "none");
    each.addEventListener("focus", () => choose(each));
  });
  // a scanner or a card reader types without touching a field first
  document.addEventListener("keydown", (event) => {
    if (!/^[0-9a-z]$/i.test(event.key) || event.target.closest("input, textarea, select")) return;
    field.focus();
    field.select();
  });
  choose(fields.find((each) => each.getAttribute("aria-invalid")) || fields.find((each) => !each.value) || fields[0]);
})();
