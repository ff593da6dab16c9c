// Lets people turn and enlarge documents beside a case without opening another page, and shows all pages of a PDF.
// Without scripts, a picture opens on a page of its own, and a link leads to the pages.
"use strict";

(() => {
  const tools = document.getElementById("paper-tools").content;
  const STEPS = [1, 1.5, 2, 3];

  const show = (page) => {
    const image = page.querySelector("img");
    const turn = Number(page.dataset.turn || 0);
    const size = STEPS[Number(page.dataset.size || 0)];
    const isLying = turn % 180 !== 0;
    const link = image.parentElement;
    if (!turn && size === 1) {
      for (const each of [image, link]) each.removeAttribute("style");
      return;
    }
    // the frame keeps its width, and a larger picture can be scrolled in it
    const width = page.clientWidth * size;
    const ratio = image.naturalWidth / image.naturalHeight;
    image.style.maxWidth = "none";
    image.style.maxHeight = "none";
    image.style.width = `${isLying ? width * ratio : width}px`;
    link.style.width = `${width}px`;
    link.style.height = `${isLying ? width * ratio : width / ratio}px`;
  };

  const does = {
    turn: (page) => { page.dataset.turn = (Number(page.dataset.turn || 0) + 90) % 360; },
    larger: (page) => { page.dataset.size = Math.min(Number(page.dataset.size || 0) + 1, STEPS.length - 1); },
    smaller: (page) => { page.dataset.size = Math.max(Number(page.dataset.size || 0) - 1, 0); },
  };

  // a long screenshot is as wide as its frame, since nobody could read it if all of it was in sight
  const LONG = 2.5;
  const unfold = (page) => {
    const { naturalWidth, naturalHeight } = page.querySelector("img");
    page.classList.toggle("oh-paper__page--long", naturalHeight > LONG * naturalWidth);
  };

  const equip = (page) => {
    page.querySelector("img").addEventListener("load", () => unfold(page));
    unfold(page);
    page.before(tools.cloneNode(true));
    page.previousElementSibling.addEventListener("click", ({ target }) => {
      const act = does[target.dataset.does];
      if (!act) return;
      act(page);
      show(page);
    });
    page.querySelector("a").addEventListener("click", (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      page.dataset.size = Number(page.dataset.size || 0) ? 0 : 2;
      show(page);
    });
  };

  // load the other pages when somebody has seen the first one
  const bringOthers = async (paper) => {
    const response = await fetch(paper.dataset.pages, { credentials: "same-origin" });
    if (!response.ok) return;
    const listed = new DOMParser().parseFromString(await response.text(), "text/html");
    const others = [...listed.querySelectorAll(".oh-paper__page")].slice(1);
    const caption = paper.querySelector("figcaption");
    for (const page of others) {
      caption.before(document.adoptNode(page));
      equip(page);
    }
    if (others.length) paper.querySelector(".oh-paper__all").hidden = true;
  };

  document.querySelectorAll(".oh-paper__page").forEach(equip);
  for (const paper of document.querySelectorAll("[data-pages]")) {
    const first = paper.querySelector("img");
    const bring = () => bringOthers(paper).catch(() => {}); // the link to all pages stays
    if (first.complete && first.naturalWidth) void bring();
    else first.addEventListener("load", bring, { once: true });
  }
})();
