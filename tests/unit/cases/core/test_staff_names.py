"""Colleagues are listed as in a phone book, and can be told apart."""

from __future__ import annotations

from services.cases.core.handling.staff_names import in_order


def test_names_are_in_the_order_of_their_pinyin() -> None:
    # 曾 and 单 sound different as surnames: Zeng, Shan
    names = ["周洋", "曾敏", "單立", "安宁", "陳靜", "Özil", "Brown"]
    listed = in_order({"subject": name, "name": name, "username": None} for name in names)
    assert [each["name"] for each in listed] == ["安宁", "Brown", "陳靜", "單立", "曾敏", "周洋", "Özil"]


def test_duplicate_names_are_disambiguated_by_username() -> None:
    staff = [("b", "王伟", "wangwei2"), ("a", "王伟", "wang.wei"), ("c", "王伟", None), ("d", "王薇", "ww")]
    listed = in_order({"subject": subject, "name": name, "username": user} for subject, name, user in staff)
    assert [(each["subject"], each["name"]) for each in listed] == [
        ("a", "王伟 (wang.wei)"),
        ("b", "王伟 (wangwei2)"),
        ("c", "王伟"),
        ("d", "王薇"),
    ]
    assert all("username" not in each for each in listed)
