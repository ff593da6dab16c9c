// For the form and the receipt at the counter: puts the cursor into the first question without an answer, adds a
// checkbox that ticks all required documents, and a button that prints.
"use strict";

(() => {
  const form = document.getElementById("application");
  const first = form && form.dataset.first && document.getElementById(form.dataset.first);
  if (first && !location.hash) first.focus();

  const every = document.getElementById("every-paper");
  if (every) {
    const papers = [...form.querySelectorAll("[name=seen]:not([data-optional])")];
    every.addEventListener("change", () => { papers.forEach((paper) => { paper.checked = every.checked; }); });
    papers.forEach((paper) => {
      paper.addEventListener("change", () => { every.checked = papers.every((each) => each.checked); });
    });
  }

  const print = document.querySelector("[data-print]");
  if (print) {
    print.hidden = false;
    print.addEventListener("click", () => {
      window.print();
      document.getElementById("id_number")?.focus();
    });
  }
})();
