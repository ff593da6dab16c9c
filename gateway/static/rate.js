// QR codes and links in emails have the code of the case after a #. Browsers never send that part of a URL. This
// script puts the code into the form, removes it from the URL, and opens the form. Nothing is rated until somebody
// presses its button.
(() => {
  const code = decodeURIComponent(window.location.hash.slice(1));
  if (!/^[0-9a-z-]{10,40}$/i.test(code)) return;
  window.history.replaceState(null, "", window.location.pathname + window.location.search);
  const form = document.getElementById("by-code");
  form.elements.code.value = code;
  form.submit();
})();
