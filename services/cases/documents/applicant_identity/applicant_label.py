"""What staff read of an applicant without a logged access: a company's name, or a person's family name (`陈**`).

The full name never leaves this service for a list.

Showing a family name is not logged as a data access, because millions share it. Logging every row at every reload would
bury the real accesses, and citizens would think that somebody had read their case. The cost: a rare family name with a
service, or the name of a sole trader's business, can tell an officer whose case it is.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Iterable, Mapping
from typing import Any, Final

from chassis.db.prepared_statements import Prepared
from onehall.contracts.actors import is_company
from onehall.contracts.identity_verification import Filer
from services.cases.catalogue.applicant_facts import COMPANY_NAME, NAME, find_answer
from services.cases.core.beneficiary_name import MAX_NAME_LENGTH
from services.cases.core.forms import loader as form_loader
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import store

_MASK: Final = "**"
_COMPOUND_FAMILY_NAMES: Final = frozenset(
    "欧阳 歐陽 司马 司馬 上官 诸葛 諸葛 东方 東方 皇甫 尉迟 尉遲 公孙 公孫 慕容 长孙 長孫 宇文 司徒 司空 夏侯 令狐 "  # noqa: SIM905
    "轩辕 軒轅 端木 独孤 獨孤 南宫 南宮 西门 西門 申屠 闻人 聞人 钟离 鍾離 赫连 赫連 澹台 澹臺 濮阳 濮陽 淳于 单于 "
    "單于 万俟 太史 鲜于 鮮于 呼延 完颜 完顏 拓跋 百里 第五 东郭 東郭 闾丘 閭丘 公冶 宗政 张简 張簡 范姜".split()
)

SOURCES: Final = Prepared(
    "applicant_label_sources",
    f"""
    SELECT cases.number, cases.joint, cases.applicant, cases.item, cases.item_version,
        (SELECT name FROM companies WHERE account = cases.applicant) AS company,
        encode(filer.content, 'hex') AS filer, CASE WHEN filer.content IS NULL THEN {form_loader.of_case()} END AS form
    FROM cases LEFT JOIN case_filers AS filer ON filer.number = coalesce(cases.joint, cases.number)
    WHERE cases.number = ANY (CAST(:labelled AS text[]))
    """,  # noqa: S608
)
"""The rows for `list_labels`. The parameter `labelled` has the numbers of the cases."""


def mask_given_name(name: str) -> str | None:
    """Return the family name and a mask, which is the same for every length.

    A name that is not in Chinese characters keeps only its first letter: passports put the family name first and many
    people put it last, so any whole word could be the given name.
    """
    letters = "".join(character for character in unicodedata.normalize("NFC", name) if character.isalpha())
    if not letters:
        return None
    # a name of two characters, such as 欧阳, would be shown in full
    if len(letters) > 2 and letters[:2] in _COMPOUND_FAMILY_NAMES:
        return letters[:2] + _MASK
    return letters[0] + _MASK


def label_filer(filer: Filer) -> str | None:
    """The label is that of the applicant, and never of an agent or a company's member."""
    if filer["company"]:
        return filer["company"]
    return mask_given_name(filer["person"]["name"] or "") if filer["person"] else None


def label_answers(applicant: str, schema: Mapping[str, Any], answers: Mapping[str, Any]) -> str | None:
    """Return the label from the answer that the form marks as the applicant's name. This is for cases without a record
    of who has filed them, such as imported ones."""
    if is_company(applicant):
        name = find_answer(schema, answers, COMPANY_NAME)
        return name and name[:MAX_NAME_LENGTH]
    return mask_given_name(find_answer(schema, answers, NAME) or "")


def list_labels(tx: Transaction, rows: Iterable[Mapping[str, Any]]) -> dict[str, str | None]:
    """Map the numbers of cases to their labels. `rows` come from `SOURCES`. The caller checks the reader."""
    labels: dict[str, str | None] = {}
    for row in rows:
        if row["company"]:
            labels[row["number"]] = row["company"]
        elif row["filer"] is None:
            schema = tx.item(row["item"], row["item_version"]).description.get("form", {})
            answers = form_loader.read_or_none(tx.ciphers.forms, row["form"])
            labels[row["number"]] = label_answers(row["applicant"], schema, answers) if answers else None
        elif record := store.decrypt(tx, row["joint"] or row["number"], bytes.fromhex(row["filer"])):
            labels[row["number"]] = label_filer(record["filer"])
    return labels
