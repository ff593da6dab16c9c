// Saves an answer by itself when it is changed on the last page (drafts.js). The line of the answer then shows what was
// typed, so it needs no button.
(() => {
  const textOf = (control, form) => {
    const chosen = [...form.elements].filter((each) => each.name === control.name && each.checked).map((each) => each.labels[0].textContent.trim());
    if (control.type === "radio" || control.type === "checkbox") return chosen.join(", ");
    if (control.selectedOptions) return control.selectedOptions[0]?.textContent.trim() ?? "";
    if (control.type === "datetime-local") return control.value.replace("T", " ");
    // a typed unit or currency sign replaces that of the field
    const unit = /^[-\d.,]+$/.test(control.value) && document.getElementById(`${control.name}-unit`);
    return unit ? `${control.value} ${unit.textContent}` : control.value;
  };
  for (const answer of document.querySelectorAll("details.oh-answer")) {
    const button = answer.querySelector("button");
    if (button) button.hidden = true;
    answer.addEventListener("input", ({ target }) => {
      answer.querySelector(".oh-answer__text").textContent = textOf(target, target.form);
    });
    answer.addEventListener("answer-shown", ({ target }) => {
      const text = textOf(target, target.form);
      answer.querySelector(".oh-answer__text").textContent = text;
      if (!text) answer.open = true;
    });
  }
})();
