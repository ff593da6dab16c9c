"""One-time codes (OTP): six digits that are sent to an email address or a phone. Somebody who enters the right code
proves that they can read what is sent there."""
