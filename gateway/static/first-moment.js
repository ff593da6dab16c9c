// Ignores a press within the first moment of a page to which another press has led, such as the second half of a double
// click. The gateway knows when it has made the page, but only the browser knows since when the page is visible.
(() => {
  const { said: message, moment } = document.currentScript.dataset;
  // this script only knows the forms of this page. The gateway checks those that another script adds
  const fields = [...document.getElementsByName("_seen_at")];
  let timer = null;
  let notice = null;

  const wait = () => {
    clearTimeout(timer);
    timer = setTimeout(() => { for (const field of fields.splice(0)) field.remove(); }, moment);
  };

  const showNotice = () => {
    notice = document.createElement("p");
    notice.className = "oh-unseen";
    notice.setAttribute("role", "alert");
    notice.textContent = message;
    document.body.append(notice);
  };

  window.addEventListener("click", () => { notice?.remove(); }, true);
  // on the window, so that no other script handles this press before
  window.addEventListener("submit", (event) => {
    // a button for another language does nothing else
    if (event.submitter?.getAttribute("role") === "link" || !fields.some((field) => field.form === event.target)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    showNotice();
    // whoever presses again and again has not looked yet
    wait();
  }, true);

  wait();
})();
