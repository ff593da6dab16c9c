"""The steps of an erasure, for any `Driver`."""

from dataclasses import replace


def colleague_of(officer):
    return replace(officer, subject=f"colleague-of-{officer.subject}", roles=("officer",))


def find_key(driver, number, text):
    targets = driver.call("get_erasures", number, actor=driver.officer)["targets"]
    (key,) = [target["key"] for target in targets if target["texts"] == [text]]
    return key


def ask(driver, number, key, officer=None):
    return driver.call("request_erasure", number, key, "other-person", actor=officer or driver.officer)


def erase(driver, number, key, officer=None):
    """Ask and confirm, and return the id of the request."""
    request = ask(driver, number, key, officer)
    driver.call("confirm_erasure", number, request, actor=colleague_of(officer or driver.officer))
    return request
