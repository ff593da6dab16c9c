// Checks a booking in when its code is scanned, wherever the focus is. A scanner types the digits and Enter, like a
// fast keyboard.
"use strict";

(() => {
  const PAUSE_MS = 1000;
  const form = document.getElementById("scan");
  let typed = "";
  let typedAt = 0;

  document.addEventListener("keydown", (event) => {
    if (event.timeStamp - typedAt > PAUSE_MS) typed = "";
    typedAt = event.timeStamp;
    if (event.key.length === 1) typed += event.key;
    if (event.key !== "Enter") return;
    if (/^\d{10}$/.test(typed)) {
      // otherwise Enter would press the button that was touched last
      event.preventDefault();
      form.elements.code.value = typed;
      form.submit();
    }
    typed = "";
  });
})();
