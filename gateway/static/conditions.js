// Shows a question when the answers require it, and removes it from the form when they do not. Without scripts, the
// page is shown again with the missing questions. A question that is always there says which answers make it necessary,
// until it is. Titles follow the answer to "for whom?".
(() => {
  const parts = [...document.querySelectorAll("fieldset[data-show-if]")];
  const notes = [...document.querySelectorAll("[data-needed-if]")];
  const isMet = (condition, form) => {
    const filled = new FormData(form);
    return Object.entries(JSON.parse(condition)).every(([name, values]) =>
      filled.getAll(name).some((value) => values.includes(value)),
    );
  };
  const choice = document.querySelector('input[type="radio"][name="forWhom"]');
  const retitle = () => {
    const chosen = new FormData(choice.form).get(choice.name);
    for (const title of document.querySelectorAll("[data-titles]")) {
      const titles = JSON.parse(title.dataset.titles);
      const text = titles[chosen] ?? titles[""];
      if (title.textContent === text) continue;
      title.textContent = text;
      choice.form.dispatchEvent(new Event("retitled"));
    }
  };
  choice?.form.addEventListener("change", retitle);
  const update = () => {
    for (const note of notes) note.hidden = isMet(note.dataset.neededIf, note.closest("form"));
    // a question may depend on another conditional one, so repeat this until nothing changes
    for (let round = 0; round <= parts.length; round += 1) {
      let changed = false;
      // only pages with comparisons or computed values load numbers.js
      const numbers = window.onehallNumbers;
      numbers?.compute();
      for (const part of parts) {
        const { showIf, showWithin, showAny } = part.dataset;
        if ((showWithin || showAny) && !numbers) continue;
        const asked = showWithin || showAny ? numbers.listUnmet(part).length === 0 : isMet(showIf, part.form);
        changed = changed || part.hidden === asked;
        part.hidden = !asked;
        part.disabled = !asked;
      }
      if (!changed) return;
    }
  };
  new Set([...parts, ...notes].map((part) => part.closest("form"))).forEach((form) => {
    form.addEventListener("input", update);
    form.addEventListener("change", update);
  });
  window.addEventListener("pageshow", update);
  if (parts.length || notes.length) update();
})();
