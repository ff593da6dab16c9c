"""The titles of the documents that end an enquiry or a report."""

from typing import Final

ANSWER_TITLE: Final = {"zh-Hans": "查询结果告知书", "zh-Hant": "查詢結果告知書", "en": "Answer to an enquiry"}
INFORMATION_REPLY_TITLE: Final = {
    "zh-Hans": "政府信息公开申请答复书",
    "zh-Hant": "政府信息公開申請答覆書",
    "en": "Reply to a request for government information",
}
_FILING_RECEIPT: Final = {"zh-Hans": "备案回执", "zh-Hant": "備案回執", "en": "Receipt for a filing"}
_REPORT_RECEIPT: Final = {"zh-Hans": "报告回执", "zh-Hant": "報告回執", "en": "Receipt for a report"}


def choose_receipt_title(service_name: str) -> dict[str, str]:
    return _FILING_RECEIPT if "备案" in service_name else _REPORT_RECEIPT
