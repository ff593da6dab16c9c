// Sends photos of documents from the phone to a kiosk. The part of the URL after the `#` says for which documents.
// It is only sent to our own pages, and never as part of a URL.
"use strict";

(() => {
  const TIMEOUT = 120000;
  // in bytes per millisecond: a slow connection needs more time for a large photo, and must not fail each time
  const SLOWEST = 8;
  const AGAIN = 5000;
  const page = document.getElementById("papers");
  const { failed, over, sending, remarks, takeAgain, keepPhoto } = page.dataset;
  const words = { remarks: JSON.parse(remarks), again: takeAgain, keep: keepPhoto };
  const ticket = () => location.hash.slice(1);

  const showMessage = (text) => {
    const place = page.querySelector("[role=status]");
    if (place) place.textContent = text;
  };

  // returns the new list of documents (`list`), or what to tell people if there is none (`message`)
  const post = async (url, form) => {
    try {
      const signal = AbortSignal.timeout?.(TIMEOUT + (form.get("file")?.size ?? 0) / SLOWEST);
      const response = await fetch(url, { method: "POST", body: form, headers: { Accept: "application/json" }, signal });
      // if a picture is refused, the response shows the reason beside it
      if (response.ok || response.status === 422) return { isTaken: response.ok, list: await response.text() };
      // 404: the application was already sent at the kiosk, which then shows another code
      return { message: [401, 404].includes(response.status) ? over : failed };
    } catch {
      return { message: failed };
    }
  };

  const show = ({ list, message }) => {
    if (list) page.innerHTML = list;
    if (message) showMessage(message);
  };

  const formOf = (...more) => {
    const form = new FormData();
    form.append("ticket", ticket());
    more.forEach(([name, value]) => { form.append(name, value); });
    return form;
  };

  const isGood = async (input, pictures) => {
    const looks = [];
    // one after the other: an old phone closes the page if several large pictures are open at once
    for (const picture of pictures) looks.push(await window.photos.look(picture, "isPortrait" in input.dataset));
    if (looks.every(({ remark }) => !remark)) return true;
    return window.photos.ask(looks, words, input.parentElement).answered;
  };

  page.addEventListener("change", async ({ target }) => {
    const { paper } = target.dataset;
    if (!paper) return;
    const pictures = [...target.files];
    // check the photos first: people notice a blurred one while they still have the document at hand
    if (!(await isGood(target, pictures))) {
      target.value = "";
      target.click();
      return;
    }
    const controls = [...page.querySelectorAll("input")];
    controls.forEach((each) => { each.disabled = true; });
    // The connection of a phone is slow, so send one picture after the other. The kiosk shows each one when it arrives,
    // but this page only says that they are there when all of them are
    let shown = {};
    for (const [at, picture] of pictures.entries()) {
      showMessage(pictures.length > 1 ? `${sending} ${at + 1}/${pictures.length}` : sending);
      const result = await post(`/bring/papers/${paper}`, formOf(["file", picture]));
      shown = { ...shown, ...result };
      if (!result.isTaken) break;
    }
    show(shown);
    controls.forEach((each) => { each.disabled = false; });
  });

  const begin = async () => {
    const result = await post("/bring/papers", formOf());
    show(result);
    // there is nothing on the page yet with which people could try again
    if (result.message === failed) setTimeout(begin, AGAIN);
  };
  // somebody has scanned another code with the same page open
  window.addEventListener("hashchange", begin);
  void begin();
})();
