"""The shared lists that every platform has. Each loads its library only when a form needs it."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Final

from chassis.domain import national_regions
from onehall.contracts.city import ListEntry, Region, Text
from onehall.contracts.countries import COUNTRIES, MAINLAND
from onehall.contracts.region_code import RegionCode

ETHNIC_GROUPS: Final = """
汉族 蒙古族 回族 藏族 维吾尔族 苗族 彝族 壮族 布依族 朝鲜族 满族 侗族 瑶族 白族 土家族 哈尼族 哈萨克族 傣族 黎族 傈僳族
佤族 畲族 高山族 拉祜族 水族 东乡族 纳西族 景颇族 柯尔克孜族 土族 达斡尔族 仫佬族 羌族 布朗族 撒拉族 毛南族 仡佬族
锡伯族 阿昌族 普米族 塔吉克族 怒族 乌孜别克族 俄罗斯族 鄂温克族 德昂族 保安族 裕固族 京族 塔塔尔族 独龙族 鄂伦春族
赫哲族 门巴族 珞巴族 基诺族 其他
"""
"""In the order of their codes in GB/T 3304."""
_ETHNIC_GROUPS_IN_ENGLISH: Final = """
Han Mongol Hui Tibetan Uygur Miao Yi Zhuang Bouyei Korean Manchu Dong Yao Bai Tujia Hani Kazak Dai Li Lisu
Va She Gaoshan Lahu Sui Dongxiang Naxi Jingpo Kirgiz Tu Daur Mulao Qiang Blang Salar Maonan Gelao
Xibe Achang Pumi Tajik Nu Uzbek Russian Ewenki De'ang Bonan Yugur Gin Tatar Derung Oroqen
Hezhen Monba Lhoba Jino Other
"""
_BANKS: Final = {
    "中国工商银行": "Industrial and Commercial Bank of China",
    "中国农业银行": "Agricultural Bank of China",
    "中国银行": "Bank of China",
    "中国建设银行": "China Construction Bank",
    "交通银行": "Bank of Communications",
    "中国邮政储蓄银行": "Postal Savings Bank of China",
    "招商银行": "China Merchants Bank",
    "上海浦东发展银行": "Shanghai Pudong Development Bank",
    "中信银行": "China CITIC Bank",
    "中国光大银行": "China Everbright Bank",
    "华夏银行": "Hua Xia Bank",
    "中国民生银行": "China Minsheng Bank",
    "广发银行": "China Guangfa Bank",
    "兴业银行": "Industrial Bank",
    "平安银行": "Ping An Bank",
    "恒丰银行": "Hengfeng Bank",
    "浙商银行": "China Zheshang Bank",
    "渤海银行": "China Bohai Bank",
    "城市商业银行": "A city commercial bank",
    "农村商业银行": "A rural commercial bank",
    "农村信用社": "A rural credit cooperative",
    "村镇银行": "A village or township bank",
    "其他银行": "Another bank",
}
"""The national commercial banks, and the kinds of local ones."""
_REGIONS_OF_CHINA: Final = {
    "HKG": ("中国香港", "Hong Kong, China"),
    "MAC": ("中国澳门", "Macao, China"),
    "TWN": ("中国台湾", "Taiwan, China"),
}
"""As official forms name them under 国家（地区）."""
_CLOSED_SINCE: Final = "2020"
"""Regions that have ended since then are still valid answers, because documents bear their names."""
_MISSPELT_REGIONS: Final = (
    "湖北省林区神农架林区",
    "湖北省随州市",
    *(f"黑龙江省大兴安岭地区{name}" for name in ("加格達奇區", "松嶺區", "新林區", "呼中區")),
)
"""These are not offered, but drafts and clients may have them."""


def _regions() -> list[ListEntry]:
    """Return the regions that have no smaller ones, with province and city, because many districts share a name."""
    rows = [row for row in national_regions.list_rows() if not national_regions.is_heading(row.name)]
    parents = {parent for row in rows if not row.ended for parent in RegionCode(row.code).parents}
    offered = {}
    closed = dict.fromkeys(_MISSPELT_REGIONS)
    for row in rows:
        if not row.ended and row.code not in parents:
            offered[national_regions.full_name(row.code, row.name)] = row.code
        elif row.ended.isdigit() and row.ended >= _CLOSED_SINCE:
            closed[national_regions.full_name(row.code, row.name)] = None
    entries = [ListEntry(name=_text(name), code=code) for name, code in offered.items()]
    return entries + [ListEntry(name=_text(name), closed=True) for name in closed if name not in offered]


def _cities() -> list[ListEntry]:
    """Return the municipalities, the prefectures, and the counties that a province governs directly."""
    names = {
        code: name for code, name in national_regions.current_names().items() if not national_regions.is_heading(name)
    }
    entries = []
    for code, name in names.items():
        province = f"{code[:2]}0000"
        if names.get(province, "").endswith("市"):
            is_city = code == province
        else:
            is_city = code != province and (code.endswith("00") or f"{code[:4]}00" not in names)
        if is_city:
            entries.append(ListEntry(name=_text(national_regions.full_name(code, name)), code=code))
    return entries


def with_own_regions(entries: list[ListEntry], own: Iterable[Region]) -> list[ListEntry]:
    """Add the districts and zones of the city's directory that the national table lacks."""
    by_name = {entry["name"]["zh-Hans"]: entry for entry in entries}
    for region in own:
        code = RegionCode(region["code"])
        if code.township is None and code.county not in national_regions.latest_names():
            name = national_regions.full_name(code.county, region["name"]["zh-Hans"])
            by_name.setdefault(name, ListEntry(name=_text(name), code=code.county, closed=bool(region.get("closed"))))
    return list(by_name.values())


def _countries() -> list[ListEntry]:
    from babel import Locale

    chinese, english = Locale("zh").territories, Locale("en").territories
    names = {code: (chinese[short], english[short]) for code, short in COUNTRIES.items()}
    first = {"CHN": (chinese[MAINLAND], english[MAINLAND]), **_REGIONS_OF_CHINA}
    return [{"name": _text(*name), "code": code} for code, name in (first | names).items()]


def _ethnic_groups() -> list[ListEntry]:
    *groups, other = zip(ETHNIC_GROUPS.split(), _ETHNIC_GROUPS_IN_ENGLISH.split(), strict=True)
    numbered = (ListEntry(name=_text(*names), code=f"{number:02}") for number, names in enumerate(groups, 1))
    return [*numbered, {"name": _text(*other)}]


def _banks() -> list[ListEntry]:
    return [{"name": _text(*names)} for names in _BANKS.items()]


def _text(chinese: str, english: str | None = None) -> Text:
    from chassis.util.chinese_scripts import to_traditional

    return {"zh-Hans": chinese, "zh-Hant": to_traditional(chinese), "en": english or chinese}


SHIPPED: Final[dict[str, Callable[[], list[ListEntry]]]] = {
    "ethnic-groups": _ethnic_groups,
    "countries": _countries,
    "regions": _regions,
    "cities": _cities,
    "banks": _banks,
}
