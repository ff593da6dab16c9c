"""The form of a joint item is proposed from its parts."""

import pytest
import yaml

from services.cases.catalogue import yaml_loader
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.source.decompiler import lift
from services.cases.catalogue.source.file_validation import check_files
from services.cases.catalogue.source.joint_proposal import complete, own_name
from services.cases.catalogue.validation import item_rules, joint_items
from services.cases.rules import validation
from tests.support.cases.bundles import PARTS, bundle_of, bundle_source, compiled, part_sources


def valid(joint, items):
    assert [*item_rules.errors_of(joint), *joint_items.errors_of([joint, *items.values()])] == []
    return joint


def proposed(parts=PARTS, **sections):
    sources = part_sources()
    for code, asks in sections.items():
        sources[code]["asks"] |= asks
    return valid(bundle_of(compiled(sources), parts), compiled(sources))


def titles(joint):
    fields = joint["form"]["properties"]
    return [fields[name]["x-title"]["zh-Hans"] for section in joint["layout"] for name in section["fields"]]


def lacking(joint, answers):
    errors = validation.errors_in(answers, validation.validator(joint["form"]))
    return {each["pointer"].removeprefix("/form/") for each in errors}


def shipped():
    return {item.code: item.description for item in yaml_loader.shipped().all()}


def test_each_fact_is_asked_once_within_the_limits_of_all_parts():
    joint = proposed()
    assert (
        " ".join(titles(joint))
        == "姓名 证件类型 证件号码 联系电话 企业名称 股东 注册资本 是否现场制售 厨房面积 单位全称 招牌"
    )
    assert joint["form"]["properties"]["firm"]["maxLength"] == 30


def test_documents_are_matched_by_what_they_are_and_not_by_their_codes():
    shop, food, sign = (each.get("documents", {}) for each in proposed()["parts"])
    assert (shop, food["contract"], sign["rent"]) == ({}, "lease", "lease")
    assert food["plan"] != "plan"
    assert sign["holder-id"] != "holder-id"


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("姓名", "姓名"),
        ({"title": "经营类别", "choices": {"a": "零售"}}, {"title": "经营类别", "choices": {"a": "批发"}}),
        ({"title": "投资总额", "kind": "amount"}, {"title": "投资总额", "kind": "amount", "unit": "万元"}),
    ],
)
def test_questions_that_only_look_alike_stay_apart_and_name_their_part(one, other):
    joint = proposed(shop={"会计": {"same": one}}, food={"厨师": {"same": other}})
    name = joint["parts"][1]["fields"]["same"]
    assert name != "same"
    assert joint["form"]["properties"][name]["x-title"]["zh-Hans"].endswith("（食品经营许可）")


def test_what_an_editor_has_merged_or_split_wins():
    parts = [PARTS[0], {"item": "food", "fields": {"company": "branch"}}, {"item": "sign", "fields": {"owner": "firm"}}]
    shown = titles(proposed(parts))
    assert "企业名称（食品经营许可）" in shown
    assert "单位全称" not in shown


def test_an_optional_part_and_those_that_wait_for_it_ask_nothing_unless_it_is_chosen():
    parts = [PARTS[0], {"item": "sign", "needs": ["food"]}, {"item": "food", "optional": True}]
    joint = proposed(
        parts, shop={"其他": {"site": {"title": "经营地址", "optional": True}}}, food={"其他": {"site": "经营地址"}}
    )
    choice = own_name("food", "with")
    more = lacking(joint, {choice: True}) - lacking(joint, {choice: False})
    assert more == {"cooks", "site", "owner", own_name("sign", "holders")}


def test_a_fixed_answer_is_not_asked_and_neither_is_what_it_hides():
    assert {"是否现场制售", "厨房面积"}.isdisjoint(
        titles(proposed([PARTS[0], {"item": "food", "fixed": {"cooks": False}}]))
    )


def test_names_stay_when_parts_are_reordered_so_that_begun_forms_keep_their_answers():
    items = compiled(part_sources())
    source = complete(bundle_source(), items)
    assert complete(source, items) == source
    turned = complete(source | {"parts": source["parts"][::-1]}, items)
    before, after = (valid(compile_source(each, online=True)[0], items) for each in (source, turned))
    assert after["parts"] == before["parts"][::-1]


@pytest.mark.slow
def test_the_birth_bundle_needs_only_the_codes_of_its_parts():
    items = shipped()
    joint = valid(bundle_of(items, [{"item": each["item"]} for each in items["birth"]["parts"]]), items)
    _, insurance, card = (each["fields"] for each in joint["parts"])
    assert insurance["insured_name"] == card["holder_name"] == "child_name"
    assert insurance["birth_certificate_number"] == "birth_certificate_number"
    assert lacking(joint, joint["example"] | {"register_with": "father"}) == {"father_name", "father_id_number"}


@pytest.mark.slow
def test_a_written_form_gains_only_what_a_part_newly_requires():
    items = shipped()
    source, card = lift(items.pop("birth")), lift(items["newborn-social-card"])
    assert complete(source, items) == source
    card["asks"]["银行"] = {"branch": "开卡网点", "wish": {"title": "卡面图案", "optional": True}}
    items |= compiled({card["code"]: card})
    joint = valid(compile_source(complete(source, items), online=True)[0], items)
    assert titles(joint) == [*titles(shipped()["birth"]), "开卡网点"]
    assert joint["form"]["properties"]["branch"]["x-show-if"] == {"with_card": [True]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("part", "error"),
    [
        ({"item": "food"}, None),
        ({"item": "fod"}, "parts[1].item: fod is not an item"),
        ({"item": "food", "fields": {"compny": "firm"}}, "no field compny"),
        ({"item": "food", "fields": {"cooks": "firm"}}, "parts[1].fields.cooks"),
    ],
)
def test_a_file_names_only_its_parts_and_nothing_in_it_is_ignored(tmp_path, part, error):
    for source in (bundle_source([PARTS[0], part]), *part_sources().values()):
        (tmp_path / f"{source['code']}.yaml").write_text(yaml.safe_dump(source, sort_keys=False))
    report = check_files(sorted(tmp_path.iterdir()), [])
    assert [error in each for each in report.describe(report.errors, "en")] == ([True] if error else [])
    assert error or "厨房面积" in titles(compile_source(report.file_of("restaurant").content, online=True)[0])
