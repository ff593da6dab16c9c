// Sends what a scanner types to the pairing code's field, also after the paper was chosen.
"use strict";

document.addEventListener("keydown", (event) => {
  if (/^\S$/.test(event.key)) document.getElementById("code").focus();
});
