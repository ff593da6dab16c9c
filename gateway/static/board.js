// Keeps a hall's board or a ticket's page current, says when it is out of date, and announces new calls.
"use strict";

(() => {
  const GRACE_MS = 8000;
  const live = document.getElementById("live");
  const stale = document.getElementById("stale");
  const sound = document.getElementById("sound");
  const mute = document.getElementById("mute");
  const language = document.documentElement.lang.startsWith("zh") ? "zh-CN" : "en";
  const interval = Number(live.dataset.seconds) * 1000;
  const calls = () => [...live.querySelectorAll("[data-call]")].map((each) => each.dataset);
  const Context = window.AudioContext || window.webkitAudioContext;
  const audio = sound && Context ? new Context() : null;
  let updatedAt = Date.now();
  let hasFailed = false;

  // eSpeak calls Mandarin `cmn`
  const isOurs = (voice) => (language === "en" ? /^en/ : /^(zh|cmn)/).test(voice.lang);
  const findVoices = () => window.speechSynthesis?.getVoices().filter(isOurs) ?? [];

  function chime() {
    [784, 622].forEach((hertz, index) => {
      const tone = audio.createOscillator();
      const volume = audio.createGain();
      const start = audio.currentTime + index * 0.35;
      tone.frequency.value = hertz;
      volume.gain.setValueAtTime(0.4, start);
      volume.gain.exponentialRampToValueAtTime(0.01, start + 0.6);
      tone.connect(volume).connect(audio.destination);
      tone.start(start);
      tone.stop(start + 0.6);
    });
  }

  function announce(fresh) {
    if (!fresh.length || audio?.state !== "running") return;
    chime();
    if (!window.speechSynthesis) return;
    for (const call of fresh.reverse()) {
      const words = new window.SpeechSynthesisUtterance(call.spoken);
      const voices = findVoices();
      words.lang = language;
      if (voices.length && voices.every((voice) => voice.lang.startsWith("cmn"))) words.voice = voices[0];
      words.onerror = () => { hasFailed = true; };
      words.onend = () => { hasFailed = false; };
      setTimeout(() => window.speechSynthesis.speak(words), 900);
    }
  }

  async function poll() {
    try {
      const response = await fetch(location.href, { signal: AbortSignal.timeout(GRACE_MS) });
      const next = new DOMParser().parseFromString(await response.text(), "text/html").getElementById("live");
      if (next) {
        const known = new Set(calls().map((each) => each.call));
        if (next.innerHTML !== live.innerHTML) {
          live.textContent = "";
          live.append(...next.childNodes);
        }
        updatedAt = next.dataset.seconds ? Date.now() : Infinity;
        announce(calls().filter((each) => !known.has(each.call)));
        if (!next.dataset.seconds) return;
      }
    } catch {
      // the next poll retries, and the watchdog below warns
    }
    setTimeout(poll, interval);
  }

  if (!interval) return;
  sound?.addEventListener("click", () => audio.resume().then(chime));
  setTimeout(poll, interval);
  setInterval(() => {
    stale.hidden = Date.now() - updatedAt < interval + GRACE_MS;
    if (mute) mute.hidden = findVoices().length > 0 && !hasFailed;
    // most browsers play nothing before a first press
    if (audio) sound.hidden = audio.state === "running";
  }, 1000);
})();
