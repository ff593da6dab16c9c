// Posts the page's form at once: an answer to a client, or the next batches of an action.
// Without scripts, people press the page's button.
document.getElementById("form-post").submit();
