"""Of 5,000 made-up names at most 50 are left whole, and nine tenths of the other text are left.

The names are of all kinds that residents write. They are made of lists of characters, and a seed chooses them.
"""

from __future__ import annotations

import random
import re
from collections.abc import Callable

import pytest
from opencc import OpenCC

from chassis.domain.masking import mask

NAMES = 5000

TO_TRADITIONAL = OpenCC("s2t")

SURNAMES = (
    "王李张刘陈杨赵黄周吴徐孙胡朱高林何郭马罗梁宋郑谢韩唐冯于董萧程曹袁邓许傅沈曾彭吕苏卢蒋蔡贾丁魏薛叶阎余潘杜戴夏"
    "钟汪田任姜范方石姚谭廖邹熊金陆郝孔白崔康毛邱秦江史顾侯邵孟龙万段雷钱汤尹黎易常武乔贺赖龚文"
)
LONG_SURNAMES = "欧阳 司马 上官 诸葛 东方 慕容 令狐 皇甫 尉迟 公孙 夏侯 司徒 端木 宇文 长孙 南宫".split()  # noqa: SIM905
GIVEN = (
    "伟刚勇毅俊峰强军平保东文辉力明永健世广志义兴良海山仁波宁贵福生龙元全国胜学祥才发武新利清飞彬富顺信子杰涛昌成康"
    "星光天达安岩中茂进林有坚和彪博诚先敬震振壮会思群豪心邦承乐绍功松善厚庆磊民友裕河哲江超浩亮政谦亨奇固之轮翰朗伯"
    "宏言若鸣朋斌梁栋维启克伦翔旭鹏泽晨辰士以建家致树炎德行时泰盛雄琛钧冠策腾楠榕风航弘秀娟英华慧巧美娜静淑惠珠翠雅"
    "芝玉萍红娥玲芬芳燕彩春菊兰凤洁梅琳素云莲真环雪荣爱妹霞香月莺媛艳瑞凡佳嘉琼勤珍贞莉桂娣叶璧璐娅琦晶妍茜秋珊莎锦"
    "黛青倩婷姣婉娴瑾颖露瑶怡婵雁蓓纨仪荷丹蓉眉君琴蕊薇菁梦岚苑婕馨瑗琰韵融园艺咏卿聪澜纯毓悦昭冰爽琬茗羽希宁欣飘育"
    "滢馥筠柔竹霭凝晓欢霄枫芸菲寒伊亚宜可姬舒影荔枝思丽"
)
SYLLABLES = "阿依古丽买提吐尔逊努尔扎克热合曼艾力江木拉沙吾斯曼巴图格其那仁卓玛次旦央宗"
TITLES = "科长 女士 先生 师傅 老师 阿姨 主任 医生 警官 大姐".split()  # noqa: SIM905

SENTENCES = (
    "{}把我的资料弄丢了，重新交了一遍。",
    "一楼服务台的{}很有耐心，给她点赞！",
    "打了五次电话，每次都是{}接的，每次说法都不一样。",
    "孩子入学的事多亏{}帮忙。",
    "为什么{}能插队，我们就要排两个小时？",
    "医保卡换了三个月还没到，{}说还要再等。",
    "建议多安排几个像{}这样的人。",
    "我爱人{}怀孕了，希望能有座位。",
    "材料是{}收的，收据上没有盖章。",
    "下午四点{}就下班了，大厅里还有很多人。",
    "网上提交以后没有人联系，最后是{}打电话通知补材料。",
    "邻居{}占用消防通道，反映多次没人管。",
    "小区门口的路灯坏了，物业的{}不理不睬。",
    "请{}给我回个电话。",
    "我是{}，营业执照地址写错了，怎么改？",
    "昨天和{}约好了今天来取证，结果没人。",
    "残疾证年审，{}上门服务，非常感动。",
    "{}：您好，请问公积金提取需要什么条件？",
    "公交站牌被撞倒了，联系人{}。",
    "停车场收费太贵，{}说是上面定的。",
)


@pytest.mark.slow
def test_nearly_all_names_are_masked_and_most_other_text_is_kept() -> None:
    rng = random.Random(20261101)
    kinds = (_long_surname, _short, _usual, _nickname, _with_title, _with_dot, _traditional)
    sentences = [_sentence(rng, kinds[count % len(kinds)]) for count in range(NAMES)]
    to_simplified = OpenCC("t2s").convert
    whole: list[str] = []
    other = left = 0
    for (before, name, after), masked in zip(sentences, mask(["".join(each) for each in sentences]), strict=True):
        is_shown = _shown(to_simplified(before + name + after), str(masked.text))
        start, end = len(before), len(before) + len(name)
        if all(is_shown[start:end]):
            whole.append(before + name + after)
        other += len(is_shown) - len(name)
        left += sum(is_shown[:start]) + sum(is_shown[end:])
    assert len(whole) <= NAMES // 100, whole
    assert left / other >= 0.9


def _sentence(rng: random.Random, make: Callable[[random.Random], tuple[str, str]]) -> tuple[str, str, str]:
    """Return a sentence as what stands before the name, the name, and what stands after it."""
    name, title = make(rng)
    before, after = rng.choice(SENTENCES).split("{}")
    if make is _traditional:
        return TO_TRADITIONAL.convert(before), name, TO_TRADITIONAL.convert(after)
    return before, name, title + after


def _shown(text: str, masked: str) -> list[bool]:
    """Return for each character of the text whether it is still there."""
    pieces = masked.split("**")
    found = re.fullmatch("(.+?)".join(f"({re.escape(piece)})" for piece in pieces), text, re.DOTALL)
    assert found, (text, masked)
    shown = [False] * len(text)
    for number in range(1, 2 * len(pieces), 2):
        start, end = found.span(number)
        shown[start:end] = [True] * (end - start)
    return shown


def _given(rng: random.Random, length: int) -> str:
    return "".join(rng.choices(GIVEN, k=length))


def _surname(rng: random.Random) -> str:
    # the first ones are the most frequent
    return rng.choices(SURNAMES, [1 / (rank + 5) for rank in range(len(SURNAMES))])[0]


def _long_surname(rng: random.Random) -> tuple[str, str]:
    return rng.choice(LONG_SURNAMES) + _given(rng, rng.choice((1, 2))), ""


def _short(rng: random.Random) -> tuple[str, str]:
    return _surname(rng) + _given(rng, 1), ""


def _usual(rng: random.Random) -> tuple[str, str]:
    return _surname(rng) + _given(rng, 2), ""


def _nickname(rng: random.Random) -> tuple[str, str]:
    return rng.choice("小老阿") + _surname(rng), ""


def _with_title(rng: random.Random) -> tuple[str, str]:
    return _surname(rng), rng.choice(TITLES)


def _with_dot(rng: random.Random) -> tuple[str, str]:
    parts = ("".join(rng.choices(SYLLABLES, k=rng.choice((2, 3, 4)))) for _ in range(2))
    return "·".join(parts), ""


def _traditional(rng: random.Random) -> tuple[str, str]:
    return str(TO_TRADITIONAL.convert(_surname(rng) + _given(rng, 2))), ""
