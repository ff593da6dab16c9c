// The button that approves is always in view, and the draft of the result is not. So a press approves only once the
// whole draft has been on the screen. Until then it scrolls there, as the button's shortcut does.
"use strict";

(() => {
  const draft = document.getElementById("result-draft");
  const rows = draft.querySelector(".oh-draft__rows");
  const bar = document.querySelector(".oh-decisions");
  const seen = { top: false, bottom: false };

  const look = () => {
    const box = rows.getBoundingClientRect();
    const isBarOver = bar && getComputedStyle(bar).position === "sticky";
    const end = isBarOver ? Math.min(bar.getBoundingClientRect().top, innerHeight) : innerHeight;
    for (const edge of ["top", "bottom"]) seen[edge] = seen[edge] || (box[edge] >= 0 && box[edge] <= end);
  };
  const setSeen = () => Object.assign(seen, { top: true, bottom: true });

  addEventListener("scroll", look, { passive: true });
  draft.addEventListener("focusin", setSeen);
  look();

  for (const button of document.querySelectorAll("#acts button[value=approve], #acts button[value=accept_and_approve]")) {
    button.addEventListener("keyup", (event) => {
      if (event.key.toLowerCase() !== button.dataset.key) return;
      draft.scrollIntoView({ block: "nearest" });
      setSeen();
    });
    button.addEventListener("click", (event) => {
      look();
      if (seen.top && seen.bottom) return;
      event.preventDefault();
      const hint = document.getElementById("result-draft-unseen");
      hint.textContent = hint.dataset.text;
      draft.scrollIntoView();
      setSeen();
    });
  }

  // a last day that is entered takes the place of the line about validity
  const lastDay = document.getElementById("result.valid_until");
  const validity = document.getElementById("result-validity");
  if (lastDay && validity) {
    const update = () => { validity.hidden = lastDay.value !== ""; };
    lastDay.addEventListener("input", update);
    update();
  }
})();
