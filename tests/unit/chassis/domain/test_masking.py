"""PII masking: what people have written is shown to others only without names, numbers and addresses."""

from __future__ import annotations

import subprocess
import sys

import pytest

from chassis.domain.masking import Masked, find_names, mask
from onehall.contracts.errors import ServiceUnavailable

SHOWN = {
    "王小明说停车位太少了": "**说停车位太少了",
    "电话138 1234 5678没人接": "电话**没人接",
    "身份证１１０１０５１９４９１２３１００２Ｘ查不到": "身份证**查不到",
    "寄到abc.def@example.com就行": "寄到**就行",
    "我住中山路12号3栋2单元501室": "我**",
    "川A12345被拖走了": "**被拖走了",
    # numbers that everybody shares
    "3号窗口2026年11月5日排队2小时": "3号窗口2026年11月5日排队2小时",
    # traditional characters
    "陳志遠態度很差": "**态度很差",
    "网站上的PDF打不开，Michael也不会": "网站上的PDF打不开，**也不会",
    "The clerk Wang Fang was rude": None,
    "👍": None,
    "": None,
}


def test_personal_data_is_masked_and_the_rest_is_kept() -> None:
    assert {text: masked.text for text, masked in zip(SHOWN, mask(list(SHOWN)), strict=True)} == SHOWN


def test_a_long_number_is_hidden_whatever_stands_between_its_digits() -> None:
    between = (".", "．", "  ", "\u3000", "\u00a0", "\u200b", "\n", "—", "——", " - ", "/", "_", "，", "、")
    numbers = [each.join(("138", "1234", "5678")) for each in between]
    numbers += ["一三八 一二三四 五六七八", "138一二三四5678", "110105.1949.1231.002X"]
    masked = mask([f"电话{number}，一直没人接" for number in numbers])
    assert {each.text for each in masked} == {"电话**，一直没人接"}


def test_days_hours_and_prices_are_left() -> None:
    texts = ["2026.11.05去排队", "2026/11/05 14:30去排队", "9:00—17:00都没人", "收费120.50元", "1、2、3号窗口没人"]
    assert [each.text for each in mask(texts)] == texts


@pytest.mark.slow
def test_a_day_of_birth_is_hidden_and_other_days_are_left() -> None:
    shown = {
        "我是1958年3月12日的，查不到": "我是**的，查不到",
        "一九五八年三月十二日，查不到": "**，查不到",
        "孩子2021年3月5号出生，查不到": "孩子**出生，查不到",
        "孩子2021年3月5日生，查不到": "孩子**生，查不到",
        "孩子出生日期：2021.03.05，查不到": "孩子**，查不到",
        "孩子生於21年3月5日，查不到": "孩子**，查不到",
        "2026年11月5日生效": "2026年11月5日生效",
        "事情发生于2026年11月5日": "事情发生于2026年11月5日",
        "费用产生于2026年3月1日": "费用产生于2026年3月1日",
    }
    assert {text: masked.text for text, masked in zip(shown, mask(list(shown)), strict=True)} == shown


@pytest.mark.slow
def test_the_number_of_a_house_or_flat_is_hidden() -> None:
    addresses = (
        "建设路二段15号附3号",
        "广安大道中段128号",
        "金安大道三段 56 号",
        "翠湖名都A栋1203室",
        "翠湖名都3#1203",
    )
    for address, masked in zip(addresses, mask([f"我住在{address}，停车很难" for address in addresses]), strict=True):
        assert str(masked.text).endswith("**，停车很难"), address
        assert not any(map(str.isdigit, str(masked.text))), address


def test_common_search_terms_are_not_masked() -> None:
    searches = [
        *("停车位", "幼儿园报名", "养老金", "许可证", "法律援助", "井盖", "托育", "曾用名", "独生子女费"),
        *("广场舞", "HPV疫苗", "充电桩", "低保申请", "无人机登记", "路灯坏了", "学位申请", "公积金提取"),
    ]
    assert [masked.text for masked in mask(searches)] == searches


def test_nouns_are_extracted_as_topics() -> None:
    assert mask(["王芳说停車位太少，停车位在哪里", "No parking"]) == [
        Masked("**说停车位太少，停车位在哪里", ("停车位",)),
        Masked(None, ()),
    ]


def test_names_are_found_as_they_were_written() -> None:
    texts = {
        "我叫张三丰，住在城南": ("张三丰",),
        "我父亲张三丰 70 岁": ("张三丰",),
        "名单：张三、李四、王小五。": ("张三", "李四", "王小五"),
        "陳女士態度很差": ("陳女士",),
        "请问居住证在哪里办理？需要3天还是5天？": (),
        "Where is the park?": (),
        # names that are words, too
        "我儿子于洋有抑郁症": ("于洋",),
        "我的邻居付强": ("付强",),
        "我兒子於洋有抑鬱症": ("於洋",),
        "科长于建国迟到": ("于建国",),
        "名单：于洋、向阳": ("于洋", "向阳"),
        "Please thank 王建国先生 for his help.": ("王建国",),
        "My neighbour 張偉 parks here every day.": ("張偉",),
        # the same characters in ordinary words
        "由于医生不在": (),
        "本人向民政局申请低保": (),
        "孩子高考，房东付款太慢": (),
        "I need a 居住证 for my son.": (),
    }
    assert dict(zip(texts, find_names(list(texts)), strict=True)) == texts


def test_no_process_is_started_for_no_text(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "executable", "/nowhere")
    assert mask([]) == []


def test_failure_leaks_no_text(monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture) -> None:
    with pytest.raises(ServiceUnavailable) as late:
        mask(["王芳"], seconds=0.001)
    monkeypatch.setattr(sys, "executable", "/nowhere")
    with pytest.raises(ServiceUnavailable) as broken:
        mask(["王芳"])
    assert late.value.args == broken.value.args == ("masking",)
    assert "王芳" not in caplog.text


IN_A_SERVICE = """
import warnings
warnings.simplefilter("ignore")
import eventlet
eventlet.monkey_patch()
from chassis.domain.masking import mask
from onehall.contracts.errors import ServiceUnavailable

turns = []
def work():
    while True:
        turns.append(1)
        eventlet.sleep(0.001)
eventlet.spawn(work)
assert mask(["王芳说停车位太少"])[0].text == "**说停车位太少"
assert len(turns) > 20, len(turns)
try:
    mask(["王芳"], seconds=0.001)
except ServiceUnavailable:
    print("late")
"""


@pytest.mark.slow
def test_masking_does_not_block_other_greenlets() -> None:
    done = subprocess.run([sys.executable, "-c", IN_A_SERVICE], capture_output=True, text=True, check=False, timeout=60)
    assert done.stdout == "late\n", done.stderr
