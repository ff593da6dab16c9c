// Connects a redrawn blank with the cards beside it, which `item-editor.js` saves and redraws. The blank is one stop of
// the Tab key, and the arrow keys move between its places.
(() => {
  const form = document.getElementById("editor");
  const blank = document.getElementById("blank");
  const questions = document.getElementById("questions");
  const listPlaces = () => [...blank.querySelectorAll("button")];
  let current = blank.querySelector("[aria-current]");
  let shownCard = null;
  let wasPressed = false;

  // `scrollIntoView` would scroll the page, too
  const reveal = (element) => {
    if (!element) return;
    const [own, frame] = [element.getBoundingClientRect(), blank.getBoundingClientRect()];
    const bottom = Math.min(frame.bottom, form.querySelector("[data-place]")?.getBoundingClientRect().top ?? innerHeight);
    if (own.top < frame.top || own.bottom > bottom) blank.scrollTop += own.top - frame.top - (bottom - frame.top) / 3;
  };

  const markPlaces = () => {
    const places = listPlaces();
    const stop = current?.isConnected ? current : places[0];
    for (const place of places) {
      place.tabIndex = place === stop ? 0 : -1;
      place.classList.toggle("oh-place--shown", place.dataset.card === shownCard?.id);
    }
  };

  const showCard = ({ target }) => {
    const card = target.closest("[data-group=question], #signers > div, [data-paragraph] > :first-child");
    if (!card || card === shownCard) return;
    shownCard = card.id ? card : null;
    markPlaces();
    reveal(card.id ? blank.querySelector(".oh-place--shown") : document.getElementById(`paragraph-${card.parentNode.dataset.paragraph}`));
  };
  questions.addEventListener("focusin", showCard);
  questions.addEventListener("mouseover", showCard);

  const findNeighbour = (place, key) => {
    const places = listPlaces();
    const index = places.indexOf(place);
    const { top, bottom } = place.getBoundingClientRect();
    if (key === "ArrowDown") return places.slice(index + 1).find((other) => other.getBoundingClientRect().top >= bottom);
    if (key === "ArrowUp") return places.slice(0, index).reverse().find((other) => other.getBoundingClientRect().bottom <= top);
    return places[index + { ArrowLeft: -1, ArrowRight: 1 }[key]];
  };
  form.addEventListener("keydown", (event) => {
    if (event.key === "Escape" && !event.isComposing) document.getElementById("close-place")?.click();
    const neighbour = event.target.matches(".oh-place") && findNeighbour(event.target, event.key);
    if (!neighbour) return;
    event.preventDefault();
    current = neighbour;
    markPlaces();
    neighbour.focus();
  });
  form.addEventListener("click", ({ target }) => {
    if (target.matches(".oh-place")) current = target;
    wasPressed = target.matches(".oh-place, #close-place");
  });

  form.addEventListener("form-saved", () => {
    markPlaces();
    const panel = form.querySelector("[data-place]");
    if (!wasPressed || (panel && `at-${panel.id}` !== current?.id)) return;
    wasPressed = false;
    reveal(current);
    // in its list, the next arrow key would change what the place prints
    (panel?.querySelector("[value$=add]") ?? panel ?? current)?.focus({ preventScroll: true });
  });
  markPlaces();
  reveal(current);
})();
