// Tells people who have a case open that it has changed. The server only says that there is something new (server-sent
// events). The page stays as it is, since somebody may be reading it, until they press the link in the message. Without
// scripts, there is a link beside it.
(() => {
  const line = document.getElementById("news");
  if (!line || !window.EventSource) return;
  const [notice, link] = line.children;
  const SHORTEST = 2000;
  const LONGEST = 5 * 60 * 1000;
  const STEADY = 60 * 1000;

  let { seen } = line.dataset;
  let source = null;
  let opened = 0;
  let pause = SHORTEST;
  let timer = 0;
  let isOver = false;

  const close = () => {
    clearTimeout(timer);
    source?.close();
    source = null;
  };

  const show = () => {
    line.classList.add("oh-news");
    notice.textContent = notice.dataset.said;
    link.textContent = link.dataset.said;
  };

  // connect only while the page is visible, since a browser has few connections
  const open = () => {
    if (document.hidden || source || isOver) return;
    source = new EventSource(`${line.dataset.news}?seen=${seen}`);
    source.onopen = () => { opened = Date.now(); };
    source.onmessage = (event) => {
      seen = event.lastEventId;
      show();
    };
    source.addEventListener("over", () => { isOver = true; close(); });
    source.onerror = () => {
      close();
      if (opened && Date.now() - opened > STEADY) pause = SHORTEST;
      opened = 0;
      // wait for a random time, so that not all pages connect again at once
      timer = setTimeout(open, pause * (1 + Math.random()));
      pause = Math.min(pause * 2, LONGEST);
    };
  };

  const look = () => { if (document.hidden) close(); else open(); };
  document.addEventListener("visibilitychange", look);
  addEventListener("pagehide", close);
  addEventListener("pageshow", look);
  look();
})();
