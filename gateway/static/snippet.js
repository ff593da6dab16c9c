// Lets people copy a snippet with one press. If the browser refuses, the text is selected instead.
if (navigator.clipboard) {
  for (const snippet of document.querySelectorAll(".oh-snippet")) {
    const button = snippet.querySelector("button");
    const code = snippet.querySelector("code");
    const label = button.textContent;
    button.hidden = false;
    button.addEventListener("click", async () => {
      try {
        await navigator.clipboard.writeText(code.textContent);
      } catch {
        getSelection().selectAllChildren(code);
        return;
      }
      button.textContent = button.dataset.copied;
      setTimeout(() => {
        button.textContent = label;
      }, 2000);
    });
  }
}
