// For the form and the receipt at the counter: puts the cursor into the first question without an answer, adds a
// checkbox that ticks all required documents, and moves on to the next person after printing.
"use strict";

(() => {
  const form = document.getElementById("application");
  const first = form && form.dataset.first && document.getElementById(form.dataset.first);
  if (first && !location.hash) first.focus();

  const every = document.getElementById("every-paper");
  if (every) {
    const papers = [...form.querySelectorAll("[name=seen]:not([data-optional])")];
    every.addEventListener("change", () => { papers.forEach((paper) => { paper.checked = every.checked; }); });
    const follow = () => { every.checked = papers.every((each) => each.checked); };
    papers.forEach((paper) => { paper.addEventListener("change", follow); });
    follow();
  }

  document.querySelector("[data-print]")?.addEventListener("click", () => document.getElementById("id_number")?.focus());
})();
