"""Every wrong setting ends in one line that names it, and no process starts with one."""

import re
from importlib.resources import files

import pytest

from chassis.config.settings import database_url, load
from cli.local.fakes import sms_provider, zheliban
from gateway.settings import GatewaySettings
from services.cases.settings import CasesSettings
from services.identity.demo import PARTICULARS
from services.notify.channels.approved_sms_templates import by_language
from services.notify.sender.provider_factory import list_demo_numbers, open_channels
from services.notify.sender.settings import SenderSettings
from services.rating.settings import RatingSettings

KEY = "A" * 43
OF_ALL = {
    "ONEHALL_ENVIRONMENT": "local",
    "ONEHALL_BASE_URL": "http://127.0.0.1:8000",
    "AMQP_URI": "amqp://onehall:secret@broker:5672/",
    "ONEHALL_RPC_SECRET": "s" * 16,
}
CASES = OF_ALL | {"ONEHALL_CASES_KEY": KEY, "ONEHALL_WEBHOOK_KEY": KEY}
NOTIFY = OF_ALL | {
    "ONEHALL_API_URL": "http://gateway:8000",
    "ONEHALL_NOTIFY_CLIENT_SECRET": "secret",
    "ONEHALL_SMTP_HOST": "mail",
    "ONEHALL_MAIL_FROM": "no-reply@onehall.example",
}
GATEWAY = OF_ALL | {
    "ONEHALL_COOKIE_KEY": KEY,
    "ONEHALL_FILES_URL": "memory://",
    "ONEHALL_FILES_KEY": "F" * 43,
    **{f"ONEHALL_{name}_URL": f"http://{name.lower()}:8001" for name in ("IDENTITY", "CASES", "NOTIFY", "RATING")},
}


@pytest.fixture
def given(monkeypatch):
    def give(values):
        for name, value in values.items():
            monkeypatch.setenv(name, str(value))

    return give


@pytest.mark.parametrize(
    ("settings", "values", "name", "value", "reason"),
    [
        (CasesSettings, CASES, "ONEHALL_ENVIRONMENT", "test", "Input should be 'local' or 'production'"),
        (CasesSettings, CASES, "ONEHALL_BASE_URL", "http://host:99999", "its port must be a number from 1 to 65535"),
        (CasesSettings, CASES, "AMQP_URI", "amqp://user:secret@host:port/", "its port must be a number from 1"),
        (CasesSettings, CASES, "ONEHALL_CASES_KEY", "c2hvcnQ", "it has 5 bytes instead of 32"),
        (CasesSettings, CASES, "ONEHALL_OTHER_CASES_KEY", "not base64!", "it is not base64url"),
        (CasesSettings, CASES, "ONEHALL_ESCALATIONS", "supervisor after a day", "Expecting value: line 1"),
        (CasesSettings, CASES, "ONEHALL_ESCALATIONS", '[{"days": 1, "role": "mayor"}]', "Input should be 'officer'"),
        (CasesSettings, CASES, "ONEHALL_CALENDAR_FILE", "/nowhere/days.yaml", "No such file or directory"),
        (CasesSettings, CASES, "ONEHALL_PLACES_FILE", "/nowhere/places.yaml", "No such file or directory"),
        (RatingSettings, OF_ALL, "ONEHALL_PLACES_FILE", "/nowhere/places.yaml", "No such file or directory"),
        (SenderSettings, NOTIFY, "ONEHALL_SMS_TEMPLATES", "zh-Hans=1, fr=2", "the languages are zh-Hans"),
        (SenderSettings, NOTIFY, "ONEHALL_SMS_NOTICE_TEMPLATES", "1110", "language=template"),
        (SenderSettings, NOTIFY, "ONEHALL_ALIYUN_TEMPLATES", "SMS_1", "language=template"),
        (SenderSettings, NOTIFY, "ONEHALL_SMPP_PORT", "70000", "less than or equal to 65535"),
        (
            SenderSettings,
            NOTIFY,
            "ONEHALL_SMS_PROVIDERS",
            "smpp,aliyum",
            "`smpp` is not configured, it needs ONEHALL_SMPP_",
        ),
        (SenderSettings, NOTIFY, "ONEHALL_BULLETIN_POSTS", "weibo", "needs ONEHALL_WEIBO_TOKEN"),
        (SenderSettings, NOTIFY, "ONEHALL_BULLETIN_POSTS", "wechat,weibo", "needs ONEHALL_WECHAT_APP_ID"),
        (SenderSettings, NOTIFY, "ONEHALL_BULLETIN_POSTS", "x", "should match pattern"),
        (SenderSettings, NOTIFY, "ONEHALL_SMS_PROVIDERS", "aliyum", "`aliyum`; choose from tencent, aliyun, smpp"),
        (GatewaySettings, GATEWAY, "ONEHALL_SMS_CALLBACK_SECRET", "short", "it needs 20 characters or more"),
        (GatewaySettings, GATEWAY, "ONEHALL_SMS_CALLBACK_SECRET", "with/a/slash/and/more", "only letters, digits"),
        (GatewaySettings, GATEWAY, "ONEHALL_TIME_ZONE", "Asia/Beijing", "no such time zone"),
        (GatewaySettings, GATEWAY, "ONEHALL_TRUSTED_PROXIES", "10.0.0.0/8, proxy", "does not appear to be an IPv4"),
        (GatewaySettings, GATEWAY, "ONEHALL_CLAMD", "scanner", "String should match pattern"),
        (GatewaySettings, GATEWAY, "ONEHALL_CASES_URL", "cases:8001", "String should match pattern"),
    ],
)
def test_a_wrong_setting_is_named_in_one_line(given, settings, values, name, value, reason):
    given(values | {name: value})
    with pytest.raises(SystemExit) as ended:
        load(settings)
    line = str(ended.value)
    assert line.startswith(f"settings: {name}: ")
    assert reason in line
    assert "\n" not in line
    assert "secret@" not in line


def test_all_invalid_settings_are_reported_at_once(given, tmp_path):
    days = tmp_path / "days.yaml"
    days.write_text("CN:\n  holidays: [2031-01-02]\n  holidays: [2031-01-03]\n")
    given(CASES | {"ONEHALL_CALENDAR_FILE": days, "ONEHALL_ESCALATIONS": "none", "ONEHALL_DUE_SOON_DAYS": "-1"})
    with pytest.raises(SystemExit, match=r"CALENDAR_FILE.*line 3: `holidays` occurs here a second time") as ended:
        load(CasesSettings)
    assert "ONEHALL_ESCALATIONS" in str(ended.value)
    assert "ONEHALL_DUE_SOON_DAYS" in str(ended.value)


def test_empty_setting_counts_as_unset(given):
    given(CASES | dict.fromkeys(("ONEHALL_CALENDAR_FILE", "ONEHALL_OTHER_CASES_KEY", "ONEHALL_ANSWER_DAYS"), ""))
    settings = load(CasesSettings)
    assert (settings.calendar_file, settings.other_cases_key, settings.answer_days) == (None, None, 10)
    given({"ONEHALL_CASES_KEY": ""})
    with pytest.raises(SystemExit, match="ONEHALL_CASES_KEY: Field required"):
        load(CasesSettings)


def test_whitespace_in_a_list_is_ignored(given):
    given(NOTIFY | {"ONEHALL_SMS_TEMPLATES": " zh-Hans = 1110 , en=1112,"})
    assert by_language(load(SenderSettings).sms_templates) == {"zh-Hans": "1110", "en": "1112"}


@pytest.mark.parametrize(
    ("named", "order"),
    [("", ["tencent", "aliyun", "smpp"]), (" smpp, tencent ", ["smpp", "tencent"]), ("aliyun", ["aliyun"])],
)
def test_providers_of_text_messages_have_an_order(given, named, order):
    accounts = {"ONEHALL_SMPP_HOST": "smsc", "ONEHALL_ALIYUN_KEY_ID": "id", "ONEHALL_SMS_SECRET_ID": "id"}
    given(NOTIFY | accounts | {"ONEHALL_SMS_PROVIDERS": named})
    settings = load(SenderSettings)
    assert settings.sms_order == order
    assert [provider.name for provider in open_channels(settings, print, print)["sms"]] == order


@pytest.mark.parametrize(
    ("changes", "real"),
    [
        ({}, []),
        ({"ONEHALL_SMS_SECRET_ID": "id"}, ["tencent"]),
        ({"ONEHALL_SMPP_HOST": "smsc", "ONEHALL_ALIYUN_KEY_ID": "id"}, ["aliyun", "smpp"]),
        ({"ONEHALL_SMS_SECRET_ID": "id", "ONEHALL_DEMO": "off"}, []),
    ],
)
def test_the_demo_keeps_its_numbers_from_real_providers(given, changes, real):
    given(NOTIFY | sms_provider.SETTINGS | changes)
    numbers = list_demo_numbers(load(SenderSettings))
    assert list(numbers) == real
    texts = [path.read_text() for path in files("services.cases.catalogue").rglob("*.yaml")]
    texts += [person["phone"] for person in zheliban.demo_people().values()]
    made_up = {f"+86{number}" for number in re.findall(r"\b1[3-9][0-9]{9}\b", " ".join(texts))}
    made_up |= {person.phone for person in PARTICULARS.values()}
    for name in real:
        assert made_up <= set(numbers[name])


def test_without_an_account_there_is_no_provider_of_text_messages(given):
    given(NOTIFY)
    assert open_channels(load(SenderSettings), print, print)["sms"] == []
    given({"ONEHALL_SMPP_HOST": "smsc", "ONEHALL_SMS_PROVIDERS": "smpp,smpp"})
    with pytest.raises(SystemExit, match="twice"):
        load(SenderSettings)


@pytest.mark.parametrize(
    ("settings", "has_sms"),
    [
        ({}, True),
        ({"ONEHALL_SMS_TEMPLATES": ""}, False),
        ({"ONEHALL_SMS_TEMPLATES": "", "ONEHALL_SMS_PROVIDERS": ""}, False),
        ({"ONEHALL_SMS_TEMPLATES": "", "ONEHALL_SMS_PROVIDERS": "smpp"}, True),
    ],
)
def test_codes_by_text_message_are_offered_where_somebody_sends_them(given, settings, has_sms):
    given(GATEWAY | settings)
    assert load(GatewaySettings).has_sms == has_sms


@pytest.mark.parametrize(
    ("url", "is_valid"),
    [
        ("postgresql://cases:p/w%40d@db:5432/cases", True),
        ("postgresql://cases@[::1]/cases?sslmode=require", True),
        ("postgresql:///cases?host=/run/postgresql", True),
        ("postgresql+psycopg2://cases:secret@db/cases", True),
        ("db:5432/cases", False),
        ("mysql://cases:secret@db/cases", False),
        ("postgresql://cases:secret@db:port/cases", False),
    ],
)
def test_database_url_must_be_a_postgresql_url(given, url, is_valid):
    given({"ONEHALL_CASES_DATABASE_URL": url})
    if is_valid:
        assert database_url("cases") == url
    else:
        with pytest.raises(SystemExit, match="settings: ONEHALL_CASES_DATABASE_URL: "):
            database_url("cases")
