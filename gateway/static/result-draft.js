// The button that approves may be in view while the draft of the result is not. So a press approves only once each part
// of the draft has been on the screen. Until then it scrolls to the next unseen part, as the button's shortcut does.
"use strict";

(() => {
  const draft = document.getElementById("result-draft");
  const pane = draft.closest(".oh-pane__body");
  const hint = document.getElementById("result-draft-unseen");
  const parts = draft.querySelectorAll(".oh-draft__photo img, .oh-draft__sheet > .oh-draft__rows > *, .oh-draft__validity, .oh-draft__note");
  // a part may be higher than the pane, so its edges count separately
  let unseen = [...parts].flatMap((part) => [{ part, edge: "top" }, { part, edge: "bottom" }]);

  const isInView = ({ part, edge }) => {
    const box = part.getBoundingClientRect();
    if (!box.height) return true;
    if (part.tagName === "IMG" && !part.complete) return false;
    // The pane's edge, the window's edge, a menu or the hint may hide this point.
    const front = document.elementFromPoint(box.left + box.width / 2, edge === "top" ? box.top + 2 : box.bottom - 2);
    return draft.contains(front) && front !== hint;
  };
  const update = () => { unseen = unseen.filter((entry) => !isInView(entry)); };

  const showNext = () => {
    for (const menu of document.querySelectorAll(".oh-desk__menus > details")) menu.open = false;
    const { part, edge } = unseen[0];
    const isTall = part.offsetHeight > Math.min(pane.clientHeight, innerHeight) / 2;
    part.scrollIntoView({ block: isTall && edge === "bottom" ? "end" : "start" });
    // Scrolling past the draft's end would push the draft out of the pane for the sake of its last note.
    const paneBottom = Math.min(pane.getBoundingClientRect().bottom, innerHeight);
    pane.scrollTop -= Math.max(0, paneBottom - draft.getBoundingClientRect().bottom);
    update();
  };

  // these events do not bubble
  for (const type of ["scroll", "load", "error", "toggle"]) document.addEventListener(type, update, { capture: true, passive: true });
  addEventListener("resize", update);
  update();

  for (const button of document.querySelectorAll("button[value=approve], button[value=accept_and_approve]")) {
    button.addEventListener("keyup", (event) => {
      if (event.key.toLowerCase() === button.dataset.key && unseen.length) showNext();
    });
    button.addEventListener("click", (event) => {
      update();
      if (!unseen.length) return;
      event.preventDefault();
      hint.textContent = hint.dataset.text;
      showNext();
    });
  }

  // The applicant's words join what the line has already, which may restrict a licence.
  const useWords = document.getElementById("result-use-words");
  if (useWords) {
    const line = document.getElementById(useWords.dataset.input);
    const words = document.getElementById("result-subject-words").textContent.trim().replace(/\s+/g, " ");
    useWords.hidden = false;
    useWords.querySelector("button").addEventListener("click", () => {
      if (!line.value.includes(words)) line.value = [line.value.trim(), words].filter(Boolean).join(" ");
      document.querySelector("[name='result.no_subject']").checked = false;
      line.dispatchEvent(new Event("input", { bubbles: true }));
      line.focus();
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
