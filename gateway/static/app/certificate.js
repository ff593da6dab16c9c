// On the page of a certificate, its holder can keep it on this device, or remove it again. A kept certificate is
// renewed whenever the page is opened, and deleted when it is no longer valid.
import { certificatesOf, dropCertificate, keepCertificate } from "./device.js";

const card = document.getElementById("shown");
const place = document.querySelector("[data-keeping]");
const wish = place?.querySelector("input");
const account = document.getElementById("device")?.dataset.account;
const { number } = card.dataset;
const TIMEOUT = 20000;

const asText = async (url) => {
  const response = await fetch(url, { signal: AbortSignal.timeout?.(TIMEOUT) });
  if (!response.ok) throw new Error("the photo has not come");
  const picture = await response.blob();
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result);
    reader.onerror = reject;
    reader.readAsDataURL(picture);
  });
};

const keep = async () => {
  const copy = card.cloneNode(true);
  copy.removeAttribute("id");
  // the copy cannot know whether the certificate is still valid when it is shown
  copy.querySelector(".govuk-tag")?.remove();
  copy.querySelector("details")?.removeAttribute("open");
  const photo = copy.querySelector("img");
  if (photo) photo.src = await asText(photo.src);
  const { name, until } = card.dataset;
  // its holder may have removed it while the photo was on its way
  if (wish?.checked === false) return;
  await keepCertificate({ number, account, name, until, page: copy.outerHTML });
};

const offer = (isKept) => {
  wish.checked = isKept;
  wish.addEventListener("change", async () => {
    place.setAttribute("aria-busy", "true");
    const shouldKeep = wish.checked;
    try {
      await (shouldKeep ? keep() : dropCertificate(number));
    } catch {
      wish.checked = !shouldKeep;
    }
    place.removeAttribute("aria-busy");
  });
  place.hidden = false;
};

const begin = async () => {
  const isKept = (await certificatesOf(account)).some((each) => each.number === number);
  // show the checkbox before the photo is fetched, since removing a certificate needs no network
  if (wish && account) offer(isKept);
  if (isKept) await (card.dataset.good ? keep() : dropCertificate(number));
};

begin().catch(() => {});
