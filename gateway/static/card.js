// Reads cards. A card reader types like a keyboard, only faster, so a card can be read wherever the cursor is. This
// script removes the typed number from the field, and begins the next visit. If a form on this page was not sent, the
// server asks first. The script times the keys and ignores which characters they type, so a reader works with any
// keyboard layout, and while somebody types Chinese.
"use strict";

(() => {
  // in milliseconds: between two keys, and from the first key to Enter. Nobody types eighteen digits so fast
  const PAUSE = 300;
  const LONGEST = 1500;
  const CARD = /[1-9]\d{5}(?:18|19|20)\d\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])\d{3}[\dX]/;
  const KEY = /^(?:Digit|Numpad|Key)([\dA-Z])$/;
  let read = "";
  let began = 0;
  // a card may be read right after the page was opened, when its clock is still near 0
  let last = -Infinity;
  let field = null;
  let before = "";
  let isChanged = false;

  const isSent = (control) => control.form && control.form.method === "post" && control.form.id !== "card";

  const hidden = (name, value) => {
    const input = document.createElement("input");
    Object.assign(input, { type: "hidden", name, value });
    return input;
  };

  const begin = (number, isUnsent) => {
    const waiting = document.getElementById("card");
    if (waiting) {
      waiting.elements.namedItem("id_number").value = number;
      waiting.submit();
      return;
    }
    const form = document.createElement("form");
    Object.assign(form, { method: "post", action: "/hall/visits" });
    form.append(hidden("id_number", number));
    if (isUnsent) form.append(hidden("unsent_at", location.pathname));
    document.body.append(form);
    // with an event, so that the page can first save what would be lost
    if (form.requestSubmit) form.requestSubmit();
    else form.submit();
  };

  const start = (event) => {
    const isText = event.target.matches("input:not([type=checkbox]):not([type=radio]), textarea");
    read = "";
    began = event.timeStamp;
    field = isText ? event.target : null;
    before = field ? field.value : "";
  };

  document.addEventListener("keydown", (event) => {
    if (event.timeStamp - last > PAUSE) start(event);
    last = event.timeStamp;
    if (!/Enter$/.test(event.code)) {
      const key = KEY.exec(event.code);
      if (key) read += key[1];
      return;
    }
    const number = event.timeStamp - began < LONGEST && CARD.exec(read);
    last = -Infinity;
    if (!number) return;
    event.preventDefault();
    let isUnsent = isChanged || document.querySelector("[data-unsent]") !== null;
    if (field) {
      isUnsent = isUnsent || (isSent(field) && before !== field.defaultValue);
      field.value = before;
      // let scripts that save while somebody types notice that the number was removed
      field.dispatchEvent(new Event("input", { bubbles: true }));
    }
    begin(number[0], isUnsent);
  }, true);

  document.getElementById("call-next")?.addEventListener("submit", (event) => {
    if (isChanged || document.querySelector("[data-unsent]")) event.target.append(hidden("unsent_at", location.pathname));
  });

  document.addEventListener("change", (event) => { isChanged = isChanged || isSent(event.target); });
})();
