// Reads a QR code of the hall with the camera, and opens its page: a kiosk that waits for a sign-in, or a draft to
// continue here. The picture stays on this device.
const section = document.querySelector("[data-scan]");
const video = section.querySelector("video");
const status = section.querySelector("[role=status]");
const start = section.querySelector("button");
const IN_THE_APP = /^\/(device$|drafts\/|cases\/)/;
const PAUSE = 200;

// some browsers can read QR codes themselves. The others need a library
const makeReader = async () => {
  const formats = await window.BarcodeDetector?.getSupportedFormats().catch(() => []);
  if (formats?.includes("qr_code")) {
    const detector = new window.BarcodeDetector({ formats: ["qr_code"] });
    return async () => (await detector.detect(video))[0]?.rawValue;
  }
  const { decodeQR } = await import("/static/build/qr/decode.js");
  const canvas = document.createElement("canvas");
  return () => {
    canvas.width = video.videoWidth;
    canvas.height = video.videoHeight;
    const drawing = canvas.getContext("2d", { willReadFrequently: true });
    drawing.drawImage(video, 0, 0);
    // most pictures have no code in them, for which the library raises an error
    try { return decodeQR(drawing.getImageData(0, 0, canvas.width, canvas.height)); } catch { return undefined; }
  };
};

const addressIn = (text) => { try { return new URL(text); } catch { return null; } };

const pageOf = (text) => {
  const url = addressIn(text);
  if (url?.origin !== location.origin) return null;
  return (IN_THE_APP.test(url.pathname) ? "/app" : "") + url.pathname + url.search;
};

const look = async (read) => {
  // a single picture that cannot be read does not end the search
  const text = await Promise.resolve().then(read).catch(() => undefined);
  const page = text && pageOf(text);
  if (page) {
    video.srcObject.getTracks().forEach((track) => track.stop());
    location.assign(page);
    return;
  }
  if (text) status.textContent = section.dataset.foreign;
  setTimeout(look, PAUSE, read);
};

start.addEventListener("click", async () => {
  start.disabled = true;
  status.textContent = "";
  try {
    video.srcObject = await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment" } });
    await video.play();
    video.hidden = false;
    start.hidden = true;
    void look(await makeReader());
  } catch {
    status.textContent = section.dataset.denied;
    start.disabled = false;
  }
});

section.hidden = !navigator.mediaDevices;
