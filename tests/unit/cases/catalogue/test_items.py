import json
from pathlib import Path

import pytest
import yaml

from chassis.util.yaml_files import read_shipped
from onehall.contracts import identity_documents
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.catalogue import listing, yaml_loader
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.in_memory import Filter
from services.cases.catalogue.publishing import digest, require_valid
from services.cases.catalogue.validation import item_rules
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules import answer_validation, validation
from services.identity.demo import DEPARTMENTS
from tests.support.repository import ROOT

FOLDER = Path("services/cases/catalogue/items")
CODES = {
    "residence-permit": "civil-affairs",
    "elderly-card": "civil-affairs",
    "birth-registration": "civil-affairs",
    "sole-trader": "market-regulation",
    "medical-reimbursement": "market-regulation",
    "birth": "civil-affairs",
    "newborn-insurance": "medical-insurance",
    "newborn-social-card": "human-resources",
}
CATALOGUE = shipped()
ALL = Filter()


def listed(q=None, item_filter=ALL, cursor=None, limit=None, with_facets=False):
    return listing.list_items(CATALOGUE, q, item_filter, cursor, limit, with_facets)


def codes_of(page):
    return [item["code"] for item in page["items"]]


@pytest.fixture
def description():
    return read_shipped(FOLDER / "elderly-card.yaml")


@pytest.fixture
def load(tmp_path):
    """A function that writes the changed description of an item to a file, reads it, and checks it as publishing does.
    It returns the description that was read."""

    def load_changed(description):
        path = tmp_path / "elderly-card.yaml"
        path.write_text(yaml.safe_dump(description, allow_unicode=True), encoding="utf-8")
        changed = yaml_loader.read_files([path])
        others = [item.description for item in CATALOGUE.all() if item.code != "elderly-card"]
        require_valid(changed, others)
        return changed[0]

    return load_changed


@pytest.mark.slow
def test_fast_loader_reads_the_same_items():
    assert yaml_loader.read_shipped() == yaml_loader.read_folder()


@pytest.mark.slow
def test_an_item_that_changes_gets_a_higher_version():
    """A platform ignores a change of an item if it has already published the same version."""
    golden = json.loads((ROOT / "tests/unit/cases/catalogue/published_items.json").read_text(encoding="utf-8"))
    shipped_now = {each["code"]: [each["version"], digest(each).hex()] for each in yaml_loader.read_folder()}
    assert shipped_now == golden, "raise the version of what has changed, and enter it in published_items.json"


@pytest.mark.parametrize("code", CODES)
def test_each_item_is_offered_by_its_department(code):
    item = CATALOGUE.get(code)
    assert item.department == CODES[code]
    assert item.department in DEPARTMENTS
    assert item.region == "511602"


@pytest.mark.parametrize("code", CODES)
def test_the_example_passes_its_own_schema(code):
    item = CATALOGUE.get(code)
    validation.require_valid(item.description["example"], item.validator)


@pytest.mark.parametrize("code", CODES)
@pytest.mark.parametrize(
    ("number", "normalized"),
    [("+852 6123 4567", "+85261234567"), ("+49 (170) 123-4567", "+491701234567"), ("+86 138 0000 0000", "13800000000")],
)
def test_whoever_may_apply_can_name_the_telephone_that_they_have(code, number, normalized):
    """The items in this test accept the documents of people who may have no ID number of the mainland."""
    item = CATALOGUE.get(code)
    form = validation.normalize(item.description["example"] | {"telephone": number}, item.validator)
    validation.require_valid(form, item.validator)
    assert form["telephone"] == normalized


@pytest.mark.parametrize("code", CODES)
def test_a_name_that_an_account_may_have_fits_into_each_form(code):
    item = CATALOGUE.get(code)
    fields = item.description["form"]["properties"]
    names = [field for name, field in fields.items() if name.endswith("_name")]
    assert [field["maxLength"] for field in names] == [100] * len(names)


@pytest.mark.parametrize("name", ["张三\n永久有效", "张\u202e三", "张\x1b三"])
def test_name_with_control_characters_is_rejected(name):
    item = CATALOGUE.get("residence-permit")
    with pytest.raises(InvalidInput) as refusal:
        validation.require_valid(item.description["example"] | {"full_name": name}, item.validator)
    assert [(each["pointer"], each["rule"]) for each in refusal.value.faults] == [("/form/full_name", "characters")]


def test_dates_must_be_in_order_and_not_in_the_future():
    item = CATALOGUE.get("medical-reimbursement")
    example = item.description["example"] | {"treatment": "inpatient"}
    for treated, discharged, late in (
        ("2026-03-01", "2026-03-04", set()),
        ("2026-03-05", "2026-03-04", {"treated_on"}),
        ("2026-03-01", "2999-01-01", {"discharged_on"}),
        ("2026-02-30", "2026-03-04", set()),
    ):
        days = {"treated_on": treated, "discharged_on": discharged}
        errors = [
            each for each in item.validator.iter_errors(example | days) if each.validator == answer_validation.NOT_AFTER
        ]
        assert {each.path[0] for each in errors} == late


@pytest.mark.parametrize("code", CODES)
def test_each_required_field_is_required(code):
    item = CATALOGUE.get(code)
    for field in item.description["form"]["required"]:
        example = {name: value for name, value in item.description["example"].items() if name != field}
        with pytest.raises(InvalidInput) as refusal:
            validation.require_valid(example, item.validator)
        assert {"pointer": f"/form/{field}", "rule": "required", "value": True} in refusal.value.faults


@pytest.mark.parametrize("code", CODES)
def test_no_traditional_text_holds_a_simplified_character(code):
    simplified = set(
        "证领国务条贴劳发户经营业医疗费报销机构产实际时间电话号码邮编职学习应该选择办团体农乡数额场对岁龄优动师单"
    )

    def check(value):
        if isinstance(value, dict):
            assert not simplified & set(value.get("zh-Hant", "")), value["zh-Hant"]
            for part in value.values():
                check(part)
        elif isinstance(value, list):
            for part in value:
                check(part)

    check(CATALOGUE.get(code).description)


def test_unknown_item_is_not_found():
    with pytest.raises(NotFound):
        CATALOGUE.get("dog-licence")


@pytest.mark.parametrize(
    ("q", "found"),
    [
        ("residence", ["residence-permit"]),
        ("RESIDENCE PERMIT", ["residence-permit"]),
        ("居住证", ["residence-permit"]),
        ("居住證", ["residence-permit"]),
        (" 登记 ", ["birth-registration", "sole-trader", "birth", "newborn-social-card"]),
        ("card", ["elderly-card", "newborn-social-card", "birth"]),
        ("nothing of the kind", []),
        ("", sorted(CODES)),
        (None, sorted(CODES)),
    ],
)
def test_search_by_words(q, found):
    assert codes_of(listed(q)) == found


def test_search_by_department_and_kind():
    assert codes_of(listed(item_filter=Filter("market-regulation", "licence"))) == ["sole-trader"]
    assert codes_of(listed(item_filter=Filter("nobody"))) == []


def test_list_is_paginated():
    seen, cursor = [], None
    while True:
        page = listed(cursor=cursor, limit=2)
        assert len(page["items"]) <= 2
        seen += codes_of(page)
        cursor = page["next"]
        if cursor is None:
            break
    assert seen == sorted(CODES)


def test_a_list_shows_no_form():
    item = listed("sole")["items"][0]
    assert "form" not in item
    assert item["name"]["en"] == "Registration of a sole trader"


@pytest.mark.parametrize("cursor", ["x", "", "%%%", "c29tZXRoaW5n", "张"])
def test_invalid_cursor_is_rejected(cursor):
    with pytest.raises(InvalidInput):
        listed(cursor=cursor)


@pytest.mark.parametrize("limit", [0, -1, 101, True, "5", 2.0])
def test_page_size_out_of_bounds_is_rejected(limit):
    with pytest.raises(InvalidInput) as refusal:
        listed(limit=limit)
    assert refusal.value.faults[0]["pointer"] == "/limit"


def test_unmodified_base_of_the_broken_items_is_valid(description, load):
    assert load(description)["code"] == "elderly-card"


def break_name(description):
    del description["name"]["zh-Hant"]


def break_code(description):
    description["code"] = "elderly.card"


def break_file_name(description):
    description["code"] = "elderly-pass"


def break_example(description):
    description["example"]["birth_date"] = "yesterday"


def break_schema(description):
    description["form"]["properties"]["address"]["minLength"] = "four"


def break_limit(description):
    del description["form"]["properties"]["address"]["maxLength"]


def break_openness(description):
    description["form"]["additionalProperties"] = True


def break_layout(description):
    description["layout"][0]["fields"].pop()


def break_labels(description):
    del description["form"]["properties"]["delivery"]["x-labels"]["post"]


def break_title(description):
    del description["form"]["properties"]["address"]["x-title"]


def break_kind_of_item(description):
    description["online"] = False


def break_steps(description):
    description["steps"][1]["code"] = "apply"


def break_promise(description):
    description["promised_days"] = 21


def break_documents(description):
    description["documents"][1]["code"] = "identity"


def break_condition(description):
    description["form"]["properties"]["postal_code"]["x-show-if"] = {"delivery": ["pigeon"]}


def break_need(description):
    description["form"]["required"].append("postal_code")


def break_conditions(description):
    description["form"]["properties"]["delivery"]["x-show-if"] = {"lives_alone": [True]}
    description["form"]["properties"]["lives_alone"]["x-show-if"] = {"delivery": ["post"]}


def break_kind_of_document(description):
    description["form"]["properties"]["id_number"]["x-document"] = "delivery"


def break_following(description):
    description["provisional_acceptance"] = {"open": False}


def break_declaring(description):
    description["documents"][0]["may_be_declared"] = True


def break_end(description):
    description["steps"][4]["next"] = ["apply"]
    description["steps"][5]["next"] = ["apply"]


def break_reachability(description):
    description["steps"][1]["next"] = ["correct"]


def break_document_kind_definition(description):
    description["papers"] = {"photograph": {"name": description["name"]}}


def break_proof(description):
    description["documents"][1]["proofs"] = ["no-such-paper"]


def break_finding(description):
    description["documents"][1] |= {"source": "department", "keys": {"certificate_number": "full_name"}}


def break_hint(description):
    description["form"]["properties"]["postal_code"]["x-hint"] = {"en": "Six digits"}


def break_question(description):
    description["questions"][0]["answer"]["en"] = " "


@pytest.mark.parametrize(
    ("broken", "reason"),
    [
        (break_name, r"\$\.name"),
        (break_code, r"\$\.code"),
        (break_file_name, "code"),
        (break_example, "/form/birth_date"),
        (break_schema, "form"),
        (break_limit, "maxLength"),
        (break_openness, "additionalProperties"),
        (break_layout, "layout"),
        (break_labels, "delivery"),
        (break_title, "x-title"),
        (break_kind_of_item, r"\$: "),
        (break_steps, r"\$\.steps"),
        (break_promise, "the statutory one"),
        (break_documents, r"\$\.documents: identity"),
        (break_finding, r"\$\.documents\[1\]\.keys"),
        (break_condition, "x-show-if"),
        (break_kind_of_document, "delivery does not offer a choice of identity documents"),
        (break_need, "cannot always be required"),
        (break_conditions, "only shown if the next one is: "),
        (break_following, "not open to provisional acceptance"),
        (break_declaring, "not open to commitments"),
        (break_end, "to an end"),
        (break_reachability, "from the start to this step"),
        (break_document_kind_definition, "describes the paper photograph differently"),
        (break_proof, "strange proof"),
        (break_hint, r"postal_code\.x-hint: not translated into zh-Hans, zh-Hant"),
        (break_question, r"\$\.questions\[0\]\.answer: not translated into en"),
    ],
)
@pytest.mark.slow
def test_a_broken_item_does_not_load(description, load, broken, reason):
    broken(description)
    with pytest.raises(BrokenCatalogue, match=reason):
        load(description)


@pytest.mark.slow
def test_unquoted_dates_load_as_strings_and_too_deep_nesting_is_rejected(tmp_path):
    path = tmp_path / "some-item.yaml"
    path.write_text("{code: some-item, example: {since: 2025-03-01, until: 2025-02-30}}", encoding="utf-8")
    assert yaml_loader.read_files([path])[0]["example"] == {"since": "2025-03-01", "until": "2025-02-30"}
    path.write_text("code: some-item\nname: " + "[" * 3_000 + "]" * 3_000, encoding="utf-8")
    with pytest.raises(BrokenCatalogue, match="nested too deeply"):
        yaml_loader.read_files([path])


# for each item: the field of a person's number, the number of a document that the law accepts in place of an ID card,
# and the kind and the number of a document that it does not accept
OTHER_DOCUMENTS = {
    "residence-permit": {"id_number": ("M20480113", "passport", "PRT CB481207")},
    "elderly-card": {"id_number": ("944276199012240013", "passport", "PRT CB481207")},
    "sole-trader": {"id_number": ("07139284", "permanent_resident_card", "944276199012240013")},
    "medical-reimbursement": {"id_number": ("PRT CB481207", "home_return_permit_foreigner", "MA2048011")},
    "birth-registration": {"father_id_number": ("PRT CB481207", "home_return_permit_foreigner", "MA2048011")},
    "newborn-insurance": {"parent_id_number": ("H20480113", "home_return_permit_foreigner", "MA2048011")},
    "newborn-social-card": {"guardian_id_number": ("07139284", "home_return_permit_foreigner", "MA2048011")},
    "birth": {"father_id_number": ("PRT CB481207", "home_return_permit_foreigner", "MA2048011")},
}


@pytest.mark.parametrize("code", CODES)
def test_who_may_apply_applies_with_the_document_that_they_have(code):
    item = CATALOGUE.get(code)
    [(field, (number, other_kind, other))] = OTHER_DOCUMENTS[code].items()
    kind = field.replace("_number", "_document")
    recognized = identity_documents.recognized(number)
    validation.require_valid(item.description["example"] | {kind: recognized[0], field: number}, item.validator)
    for wrong, pointer in (({field: number}, field), ({kind: other_kind, field: other}, kind)):
        with pytest.raises(InvalidInput) as refusal:
            validation.require_valid(item.description["example"] | wrong, item.validator)
        assert f"/form/{pointer}" in [error["pointer"] for error in refusal.value.faults]


@pytest.mark.parametrize("code", ["birth-registration", "birth"])
def test_a_child_is_registered_with_the_parent_who_is_in_the_household_register(code):
    item = CATALOGUE.get(code)
    abroad = {"mother_id_document": "passport", "mother_id_number": "PRT CB481207"}
    father = {"register_with": "father", "father_name": "陈大伟", "father_id_number": "510229197106104410"}
    validation.require_valid(item.description["example"] | abroad | father, item.validator)
    with pytest.raises(InvalidInput) as refusal:
        validation.require_valid(item.description["example"] | abroad, item.validator)
    assert [error["pointer"] for error in refusal.value.faults] == ["/form/mother_id_document"]


@pytest.mark.parametrize(
    ("keywords", "keyword"),
    [
        ({"x-at-most": "nothing"}, "x-at-most"),
        ({"x-at-most": "birth_date"}, "x-at-most"),
        ({"x-unique": True, "format": "date"}, "x-unique"),
    ],
)
def test_restriction_that_cannot_work_is_an_error(description, keywords, keyword):
    field = {"x-title": description["name"], "type": "string", "pattern": "^[0-9]+$", "maxLength": 10}
    description["result"]["granted"] = {"properties": {"sum": field | keywords}}
    (error,) = item_rules.errors_of(description)
    assert f"$.result.granted.properties.sum.{keyword}" in str(error)
