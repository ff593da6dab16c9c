// Runs on the gateway's page about an outage, and offers the certificates that are saved on this device.
import { certificatesOf, lastAccount } from "./device.js";

const offerCertificates = async () => {
  const certificates = await certificatesOf(await lastAccount());
  document.querySelector("[data-saved-certificates]").hidden = certificates.length === 0;
};

offerCertificates().catch(() => {});
