// Prints as soon as the pictures are loaded. A kiosk's browser is started in a way that prints without asking
// (docs/operate/install/kiosks.md).
"use strict";

window.addEventListener("load", async () => {
  const sheets = [...document.querySelectorAll(".oh-sheet")];
  for (const sheet of sheets) await sheet.decode();
  window.print();
});
