"""The messages of validation errors, in the catalogue's three languages."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.in_memory import LANGUAGES

ARROW: Final = " → "

_SENTENCES: Final[dict[str, tuple[str, str, str]]] = {
    "untranslated": ("没有{languages}的文字", "沒有{languages}的文字", "not translated into {languages}"),
    "twice": ("{code} 出现多次", "{code} 出現多次", "{code} is listed more than once"),
    "external-https": (
        "网址须以 https:// 开头",
        "網址須以 https:// 開頭",
        "the URL must begin with https://",
    ),
    "external-length": (
        "网址超过 {limit} 个字符，请改用较短的网址",
        "網址超過 {limit} 個字元，請改用較短的網址",
        "the URL has more than {limit} characters; use a shorter one",
    ),
    "external-characters": (
        "网址不能含空格、换行或反斜杠，请从浏览器的地址栏复制",
        "網址不能含空格、換行或反斜線，請從瀏覽器的網址列複製",
        "the URL cannot have spaces, line breaks or backslashes; copy it from the browser's address bar",
    ),
    "external-host": (
        "网址须有由英文字母、数字、点和连字符组成的域名，且不能带用户名，例如 https://etax.example.cn/",
        "網址須有由英文字母、數字、點和連字號組成的域名，且不能帶用戶名，例如 https://etax.example.cn/",
        "the URL needs a host of ASCII letters, digits, dots and hyphens, and no user name: https://etax.example.cn/",
    ),
    "external-counter": (
        "只能在窗口办理的事项不能转到其他网站，请修改其中一项",
        "只能在窗口辦理的事項不能轉到其他網站，請修改其中一項",
        "a service that is for the counter only cannot lead to another site; change one of the two",
    ),
    "external-bundle": (
        "一件事不能转到其他网站，请删除这个网站",
        "一件事不能轉到其他網站，請刪除這個網站",
        "a bundle cannot lead to another site; remove the site",
    ),
    "external-open": (
        "已开通网办的事项不能转到其他网站，请先关闭；已有的办件继续办理",
        "已開通網辦的事項不能轉到其他網站，請先關閉；已有的辦件繼續辦理",
        "an open service cannot lead to another site; close it first. Its cases continue",
    ),
    "extension-incomplete": (
        "最长延期天数和延期依据须同时填写",
        "最長延期天數和延期依據須同時填寫",
        "state both the longest extension and its rule, or neither",
    ),
    "over-promised": (
        "承诺时限超过法定时限",
        "承諾時限超過法定時限",
        "the promised time limit is longer than the statutory one",
    ),
    "reused": (
        "第 {version} 版已经以另外的内容发布，请提高版本号",
        "第 {version} 版已經以另外的內容發佈，請提高版本號",
        "version {version} is published already with other content; use a higher version",
    ),
    "imported": (
        "导入的清单中已有此事项，请使用第 {version} 版或更高的版本号",
        "匯入的清單中已有此事項，請使用第 {version} 版或更高的版本號",
        "an imported list has this item already; use version {version} or a higher one",
    ),
    "withdrawn": (
        "此事项已下线。要重新发布，请使用第 {version} 版或更高的版本号，或者执行 onehall catalogue restore",
        "此事項已下線。要重新發佈，請使用第 {version} 版或更高的版本號，或者執行 onehall catalogue restore",
        "it is withdrawn; to publish it again, use version {version} or a higher one, or `onehall catalogue restore`",
    ),
    "not-fillable": (
        "在线填写的表格须由申请人提供且只交一份，不能是证件、照片，也不能共享获取或以承诺代替",
        "線上填寫的表格須由申請人提供且只交一份，不能是證件、照片，也不能共享獲取或以承諾代替",
        "an online form comes from the applicant, once; it cannot be an ID card or a photo, fetched or declared",
    ),
    "new-array": (
        "这个问题的答案在接口中将是数组，请先确认使用此事项的系统能够处理：{clients}",
        "這個問題的答案在接口中將是陣列，請先確認使用此事項的系統能夠處理：{clients}",
        "this answer will be an array in the API; first check that the systems of this item can handle it: {clients}",
    ),
    "directory-unknown": ("机构目录中没有 {entry}", "機構目錄中沒有 {entry}", "the directory has no {entry}"),
    "directory-near": (
        "机构目录中没有 {entry}，是不是 {near}（{name}）？",
        "機構目錄中沒有 {entry}，是不是 {near}（{name}）？",
        "the directory has no {entry}; did you mean {near} ({name})?",
    ),
    "directory-closed": (
        "{entry} 在机构目录中已停用",
        "{entry} 在機構目錄中已停用",
        "{entry} is closed in the directory",
    ),
    "example": (
        "{pointer} 不符合 {rule} {value}",
        "{pointer} 不符合 {rule} {value}",
        "{pointer} does not meet {rule} {value}",
    ),
    "layout": (
        "表单的每个字段都要在版面中出现一次",
        "表單的每個欄位都要在版面中出現一次",
        "the layout must have every field of the form exactly once",
    ),
    "result-field": (
        "表单没有字段 {field}",
        "表單沒有欄位 {field}",
        "the form has no field {field}",
    ),
    "rule-field": (
        "这条规则要求填写 {field}，但表单没有这个问题",
        "這條規則要求填寫 {field}，但表單沒有這個問題",
        "this rule requires {field}, but the form has no such question",
    ),
    "result-label": (
        "办理结果不载明 {field}：请把它加入 result.fields，或者删除这个名称",
        "辦理結果不載明 {field}：請把它加入 result.fields，或者刪除這個名稱",
        "the result has no row {field}: add it to result.fields, or remove its label",
    ),
    "granted-required": (
        "{field} 不是审批时填写的字段",
        "{field} 不是審批時填寫的欄位",
        "{field} is not a field that an officer fills in",
    ),
    "granted-asked": (
        "表单已有字段 {field}，请换一个名称",
        "表單已有欄位 {field}，請換一個名稱",
        "the form has a field {field} already; use another name",
    ),
    "granted-limit": (
        "{field} 不是数字，无法比较；请用整数，或者带 pattern 的文字字段",
        "{field} 不是數字，無法比較；請用整數，或者帶 pattern 的文字欄位",
        "{field} is not a number; use an integer, or a text with a pattern",
    ),
    "granted-unique": (
        "{field} 是选项或日期，不能要求唯一",
        "{field} 是選項或日期，不能要求唯一",
        "{field} is a choice or a date, so it cannot be unique",
    ),
    "granted-number": (
        "{field} 由平台编号，只能是没有选项的文字字段",
        "{field} 由平台編號，只能是沒有選項的文字欄位",
        "{field} is numbered by the platform, so it must be a text without choices",
    ),
    "effect-situation": ("事项没有情形 {word}", "事項沒有情形 {word}", "the item has no situation {word}"),
    "effect-question": (
        "变更、延续或注销证照的事项，表单中要有文本问题 {field}",
        "變更、延續或註銷證照的事項，表單中要有文字問題 {field}",
        "an item that replaces, renews or ends a document needs the text question {field}",
    ),
    "result-photo": (
        "事项没有只收图片（jpeg、png）的材料 {document}",
        "事項沒有只收圖片（jpeg、png）的材料 {document}",
        "the item has no document {document} that accepts only pictures (jpeg, png)",
    ),
    "shown-by": (
        "事项没有材料 {document}",
        "事項沒有材料 {document}",
        "the item has no document {document}",
    ),
    "record-holder": (
        "只能调取申请人本人的记录。请写 holder: applicant，并去掉 keys 和 for_each",
        "只能調取申請人本人的記錄。請寫 holder: applicant，並去掉 keys 和 for_each",
        "only the applicant's own record is fetched. Write holder: applicant, and remove keys and for_each",
    ),
    "record-field": ("请把 {field} 加入 fields", "請把 {field} 加入 fields", "add {field} to fields"),
    "record-fills": (
        "记录只能预填文字和日期，不能预填金额。请去掉 {field}",
        "記錄只能預填文字和日期，不能預填金額。請去掉 {field}",
        "a record prefills only texts and dates, and never an amount. Remove {field}",
    ),
    "evidence-field": (
        "这种证明没有 {field} 这一项",
        "這種證明沒有 {field} 這一項",
        "evidence of this kind has no {field}",
    ),
    "evidence-holder": (
        "这种证明没有说明是谁的，只能用 id_number 查找，否则谁都能调取别人的",
        "這種證明沒有說明是誰的，只能用 id_number 查找，否則誰都能調取別人的",
        "this evidence does not say whose it is; find it only by id_number, or anybody could have it fetched",
    ),
    "labels": ("每个选项都要有名称", "每個選項都要有名稱", "every choice must have a label"),
    "condition": (
        "{field} 不是另一个字段，或者没有这个选项",
        "{field} 不是另一個欄位，或者沒有這個選項",
        "{field} is not another field, or does not have this choice",
    ),
    "condition-question": (
        "{field} 不是这张表里的另一个问题；行里的问题只能用于本行，或者写了 for_each 的材料",
        "{field} 不是這張表裏的另一個問題；行裏的問題只能用於本行，或者寫了 for_each 的材料",
        "{field} is not another field of this form; a row's are only for that row, and for documents with for_each",
    ),
    "condition-kind": (
        "{field} 没有选项；数字和日期请用 from、to 写出范围",
        "{field} 沒有選項；數字和日期請用 from、to 寫出範圍",
        "{field} has no choices; compare a number or a day by its bounds, from and to",
    ),
    "always-late": (
        "各环节至少要 {days} 天，办件不挂起就会超过承诺时限",
        "各環節至少要 {days} 天，辦件不掛起就會超過承諾時限",
        "the steps last at least {days} days, so every case that is not suspended will be late",
    ),
    "one-text": (
        "这里只能写一段文字，不能写列表",
        "這裏只能寫一段文字，不能寫列表",
        "write one text here, not a list",
    ),
    "age-nobody": (
        "没有人符合这个年龄范围",
        "沒有人符合這個年齡範圍",
        "nobody is of this age: `from` is more than `to`",
    ),
    "paper-nobody-holds": (
        "没有事项签发电子结果 {paper}，平台无法知道谁持有",
        "沒有事項簽發電子結果 {paper}，平台無法知道誰持有",
        "no item gives {paper} as an electronic result, so nobody can know who holds it",
    ),
    "nobody": (
        "persons 中没有另一个人 {person}",
        "persons 中沒有另一個人 {person}",
        "persons has no other person {person}",
    ),
    "automatic-parts": (
        "一件事不能自动审批，请取消自动审批",
        "一件事不能自動審批，請取消自動審批",
        "a bundle cannot be approved automatically; switch automatic approval off",
    ),
    "automatic-visit": (
        "申请人需要到现场，不能自动审批。请改为全程网办，或取消自动审批",
        "申請人需要到現場，不能自動審批。請改為全程網辦，或取消自動審批",
        "applicants must visit the office; make the service wholly online, or switch automatic approval off",
    ),
    "automatic-steps": (
        "自动审批只能有本部门的受理和决定。请删除其他环节和环节规则，或取消自动审批",
        "自動審批只能有本部門的受理和決定。請刪除其他環節和環節規則，或取消自動審批",
        "automatic approval only accepts and decides; remove further steps and their rules, or switch it off",
    ),
    "automatic-fee": (
        "收费的事项不能自动审批。不收费的请把费用填为 0，否则请取消自动审批",
        "收費的事項不能自動審批。不收費的請把費用填為 0，否則請取消自動審批",
        "a service with a fee cannot be approved automatically; set the fee to 0, or switch that off",
    ),
    "automatic-answer": (
        "查询事项要由工作人员答复，办件全部转人工。请取消自动审批",
        "查詢事項要由工作人員答覆，辦件全部轉人工。請取消自動審批",
        "an officer must answer each enquiry, so officers get every case; switch automatic approval off",
    ),
    "automatic-photo": (
        "证照上的照片需要人工核对。请去掉照片，或取消自动审批",
        "證照上的照片需要人工核對。請去掉照片，或取消自動審批",
        "a person must check the photo on the result; remove it, or switch automatic approval off",
    ),
    "automatic-granted": (
        "审批时有必填的内容。请改为选填或由名单提供，或取消自动审批",
        "審批時有必填的內容。請改為選填或由名單提供，或取消自動審批",
        "an officer must fill in the result; make that optional, use a list, or switch automatic approval off",
    ),
    "automatic-unread": (
        "许可、给付和奖励的材料不能只存档不审核。请关联证照，或取消自动审批",
        "許可、給付和獎勵的材料不能只存檔不審核。請關聯證照，或取消自動審批",
        "a licence or a payment cannot rest on unread uploads; link them, or switch automatic approval off",
    ),
    "automatic-unread-licence": (
        "涉及证照的事项，材料不能只存档不审核。请关联证照，或取消自动审批",
        "涉及證照的事項，材料不能只存檔不審核。請關聯證照，或取消自動審批",
        "a service that acts on a licence cannot rest on unread uploads; link them, or switch automatic approval off",
    ),
    "automatic-effect": (
        "请写明批准后是否给付款项或涉及证照（result.effect），否则办件全部转人工",
        "請寫明批准後是否給付款項或涉及證照（result.effect），否則辦件全部轉人工",
        "say whether an approval pays money or gives a licence (result.effect), or officers get every case",
    ),
    "automatic-holder": (
        "自动审批要能核对申请人、查到以往的办件。请在表单中询问证件号码或统一社会信用代码，或取消自动审批",
        "自動審批要能核對申請人、查到以往的辦件。請在表單中詢問證件號碼或統一社會信用代碼，或取消自動審批",
        "applicants are known by the ID number or credit code; ask for it, or switch automatic approval off",
    ),
    "automatic-balance": (
        "给付金额须由审批人员对照账户余额核定。请取消自动审批",
        "給付金額須由審批人員對照帳戶餘額核定。請取消自動審批",
        "an officer must compare this payment with the balance. Switch automatic approval off",
    ),
    "automatic-concerns": (
        "这项给付涉及他人，须由审批人员确认是谁。请取消自动审批，或改为只涉及申请表中的人",
        "這項給付涉及他人，須由審批人員確認是誰。請取消自動審批，或改為只涉及申請表中的人",
        "an officer must name whom this payment concerns; change that, or switch automatic approval off",
    ),
    "automatic-other-holder": (
        "证照只载明他人的证件号码，查不到此人已有的证照。如果申请人就是持证人，请在证照上也载明申请人的证件号码；否则请取消自动审批",
        "證照只載明他人的證件號碼，查不到此人已有的證照。如果申請人就是持證人，請在證照上也載明申請人的證件號碼；否則請取消自動審批",
        "the licence has only somebody else's ID number; state the applicant's too, or switch automatic approval off",
    ),
    "automatic-seen": (
        "“{name}”无法自动核验，窗口看过原件也要转人工。请关联证照、设为只存档，或取消自动审批",
        "「{name}」無法自動核驗，窗口看過原件也要轉人工。請關聯證照、設為只存檔，或取消自動審批",
        "a clerk's look does not prove “{name}”; link it, keep it on file unread, or switch automatic approval off",
    ),
    "automatic-held": (
        "平台不会查询“{name}”。请改为调取、删除这份材料，或取消自动审批",
        "平台不會查詢「{name}」。請改為調取、刪除這份材料，或取消自動審批",
        "the platform does not look “{name}” up; fetch it, remove it, or switch automatic approval off",
    ),
    "automatic-situations": (
        "每种情形都有无法自动核验的材料。请关联证照、设为只存档，或取消自动审批",
        "每種情形都有無法自動核驗的材料。請關聯證照、設為只存檔，或取消自動審批",
        "every situation needs an unprovable document; link it, keep it unread, or switch automatic approval off",
    ),
    "automatic-typed-day": (
        "申请条件依据的“{name}”只是申请人填写的。请与调取的材料比对，或取消自动审批",
        "申請條件依據的「{name}」只是申請人填寫的。請與調取的材料比對，或取消自動審批",
        "a condition rests on “{name}”, which is only typed; compare it, or switch automatic approval off",
    ),
    "automatic-typed-amount": (
        "计算金额所用的“{name}”只是申请人填写的。请改由名单提供、与调取的材料比对，或取消自动审批",
        "計算金額所用的「{name}」只是申請人填寫的。請改由名單提供、與調取的材料比對，或取消自動審批",
        "the payment rests on “{name}”, which is only typed; list it, compare it, or switch automatic approval off",
    ),
    "automatic-no-upload": (
        "{document} 不是申请人上传的材料，请从只存档的材料中去掉",
        "{document} 不是申請人上載的材料，請從只存檔的材料中去掉",
        "{document} is no upload of this service; remove it from those that are kept unread",
    ),
    "automatic-unprovable": (
        "“{name}”无法自动核验。请关联证照、设为只存档，或取消自动审批",
        "「{name}」無法自動核驗。請關聯證照、設為只存檔，或取消自動審批",
        "nothing can prove “{name}”; link it, keep it on file unread, or switch automatic approval off",
    ),
    "automatic-typed": (
        "自动审批的结果照录申请人填写的内容。需要部门查证的事项（如无犯罪记录证明）不能自动审批",
        "自動審批的結果照錄申請人填寫的內容。需要部門查證的事項（如無犯罪記錄證明）不能自動審批",
        "an automatic result states answers as typed; never use it for what you look up, such as a criminal record",
    ),
    "automatic-conditions": (
        "办事指南里用文字写的受理条件，自动审批不会核对",
        "辦事指南里用文字寫的受理條件，自動審批不會核對",
        "automatic approval does not check the conditions that the guide states in words",
    ),
    "automatic-fee-unknown": (
        "没有写明是否收费，而自动审批不会收费。请确认这个事项不收费",
        "沒有寫明是否收費，而自動審批不會收費。請確認這個事項不收費",
        "the fee is unknown, and automatic approval collects none; make sure that the service is free",
    ),
    "validity-twice": (
        "有效期已经取自申请表，请删除有效月数和审批时填写的有效期",
        "有效期已經取自申請表，請刪除有效月數和審批時填寫的有效期",
        "the validity is taken from the form, so remove the months and the days that an officer enters",
    ),
    "validity-optional": (
        "申请人不填这个日期，结果就会长期有效；请把这个问题改为必填",
        "申請人不填這個日期，結果就會長期有效；請把這個問題改為必填",
        "an applicant who leaves this date out would get an unlimited result; make the question required",
    ),
    "no-day": ("{field} 不是日期字段", "{field} 不是日期欄位", "{field} is not a date field"),
    "no-document": (
        "{field} 不是选择证件类型的字段，或者没有 id_number 这个选项",
        "{field} 不是選擇證件類型的欄位，或者沒有 id_number 這個選項",
        "{field} does not offer a choice of identity documents that includes id_number",
    ),
    "condition-circle": (
        "字段的显示条件成环：{path}",
        "欄位的顯示條件成環：{path}",
        "each of these fields is only shown if the next one is: {path}",
    ),
    "computed-circle": (
        "这些字段的计算或显示条件成环：{path}",
        "這些欄位的計算或顯示條件成環：{path}",
        "each of these fields depends on the next one: {path}",
    ),
    "order": (
        "x-order 要列出每个字段，各一次，不含行的 id",
        "x-order 要列出每個欄位，各一次，不含行的 id",
        "x-order must list every field once, except the id of a row",
    ),
    "no-rows": (
        "{field} 是多行问题，不能用在这里；请改用单个问题，例如合计",
        "{field} 是多行問題，不能用在這裏；請改用單個問題，例如合計",
        "{field} has rows, which cannot be used here; use a single question, such as a sum",
    ),
    "single-answer": (
        "{field} 可以多选，这里只能用单个答案的问题",
        "{field} 可以多選，這裏只能用單個答案的問題",
        "{field} takes several choices; use a question with one answer here",
    ),
    "not-in-rows": (
        "{key} 不能用于多行问题及其材料，请删除",
        "{key} 不能用於多行問題及其材料，請刪除",
        "{key} does not work for rows or their documents; remove it",
    ),
    "keyword-kind": (
        "{key} 不适用于 {kind} 类型的问题，请删除或者更改类型",
        "{key} 不適用於 {kind} 類型的問題，請刪除或者更改類型",
        "{key} does not apply to a question of the kind {kind}; remove it, or change the kind",
    ),
    "kind-needs": (
        "这个 {kind} 类型的问题需要 {needs}",
        "這個 {kind} 類型的問題需要 {needs}",
        "this question of the kind {kind} needs {needs}",
    ),
    "empty-range": (
        "{field} 的下限大于上限",
        "{field} 的下限大於上限",
        "the lower limit of {field} is above its upper limit",
    ),
    "comparison": (
        "{field} 必须是另一个数字或日期问题，界限写成 500 或 2027-01-05",
        "{field} 必須是另一個數字或日期問題，界限寫成 500 或 2027-01-05",
        "{field} must be another question for a number or a day, with bounds such as 500 or 2027-01-05",
    ),
    "period-end": (
        "结束时间 {field} 必须是另一个同类型的问题",
        "結束時間 {field} 必須是另一個同類型的問題",
        "the end, {field}, must be another question of the same kind",
    ),
    "operand": (
        "无法用 {field} 计算；请写数字问题、数字列（如 holders.capital）或者常数",
        "無法用 {field} 計算；請寫數字問題、數字列（如 holders.capital）或者常數",
        "cannot compute with {field}; name a number, a column of numbers (as in holders.capital) or a constant",
    ),
    "units-unconverted": (
        "单位不一致（{units}），又没有换算，结果会算错。请加上 convert_units: true；确实只用数字计算的，请写 false",
        "單位不一致（{units}），又沒有換算，結果會算錯。請加上 convert_units: true；確實只用數字計算的，請寫 false",
        "the units differ ({units}), and nothing converts them; add `convert_units: true`, or `false` if that is meant",
    ),
    "units-perhaps-converted": (
        "单位（{units}）不会自动换算。如果公式里的固定数字不含换算，请加上 convert_units: true，否则请写 false",
        "單位（{units}）不會自動換算。如果公式裏的固定數字不含換算，請加上 convert_units: true，否則請寫 false",
        "the units ({units}) are not converted; add `convert_units: true`, or `false` if the constant allows for them",
    ),
    "units-converted-twice": (
        "单位（{units}）已经自动换算。如果公式里的固定数字也是为了换算，请删掉它",
        "單位（{units}）已經自動換算。如果公式裏的固定數字也是為了換算，請刪掉它",
        "the units ({units}) are converted already; remove the constant if it is there to convert them",
    ),
    "units-left-over": (
        "这些单位之间不会自动换算（{units}）。请核对公式，必要时统一单位",
        "這些單位之間不會自動換算（{units}）。請核對公式，必要時統一單位",
        "nothing converts between these units ({units}); check the formula, or use the same unit",
    ),
    "unit-in-title": (
        "问题里写的是“{stated}”，显示和计算用的却是“{unit}”。请把单位设为“{stated}”，或者修改问题",
        "問題裏寫的是「{stated}」，顯示和計算用的卻是「{unit}」。請把單位設為「{stated}」，或者修改問題",
        "the title says {stated}, but the answer counts as {unit}; set the unit to {stated}, or change the title",
    ),
    "operand-unasked": (
        "不需要填写 {field} 的申请人算不出这一项，请给这一项加上相同的条件",
        "不需要填寫 {field} 的申請人算不出這一項，請給這一項加上相同的條件",
        "this is unknown for applicants who are not asked {field}; give it the same condition",
    ),
    "units": (
        "单位不一致（{units}），请统一单位",
        "單位不一致（{units}），請統一單位",
        "the units differ ({units}); use the same one",
    ),
    "required-then": (
        "取决于答案的材料请写 required: false 和 required_then；其他材料只写 required",
        "取決於答案的材料請寫 required: false 和 required_then；其他材料只寫 required",
        "a document that depends on answers has required: false and required_then; any other has only required",
    ),
    "once-per-missing": (
        "此事项给付款项，请用 once_per 写明不得重复给付的依据：person、death、invoice 或 period",
        "此事項給付款項，請用 once_per 寫明不得重複給付的依據：person、death、invoice 或 period",
        "this service pays, so say with once_per what it pays only once: person, death, invoice or period",
    ),
    "decides-with-amount": (
        "办理结果载有金额，是否向申请人给付？如果是，请把作用改为给付（pays），否则不核查重复给付",
        "辦理結果載有金額，是否向申請人給付？如果是，請把作用改為給付（pays），否則不核查重複給付",
        "the result states an amount. If it is paid, use the effect `pays`, so that earlier payments are checked",
    ),
    "invoice-uncounted": (
        "按票据给付的事项，须将票据号码一题设为“只能用一次”（counts_once）",
        "按票據給付的事項，須將票據號碼一題設為「只能用一次」（counts_once）",
        "to pay once for each invoice, mark the question for its number as counting only once (counts_once)",
    ),
    "one-group": (
        "这些列必须属于同一个多行问题",
        "這些欄位必須屬於同一個多行問題",
        "the columns must be of the same rows",
    ),
    "for-each": ("{field} 不是表单中的多行问题", "{field} 不是表單中的多行問題", "{field} is not a question with rows"),
    "row-document-code": (
        "每行一份的材料，代码最多 {most} 个字符，并且所有材料的代码都不能含有 --",
        "每行一份的材料，代碼最多 {most} 個字元，並且所有材料的代碼都不能含有 --",
        "the code of a document for each row has at most {most} characters, and no document's code may contain --",
    ),
    "always-required": (
        "按条件显示的字段不能总是必填，请写入 then",
        "按條件顯示的欄位不能總是必填，請寫入 then",
        "a field that is shown on a condition cannot always be required; require it in `then`",
    ),
    "split": (
        "拆分的材料须为非必交并写 is_split，各部分用 part_of 写它的代码，且不能按行提交",
        "拆分的材料須為非必交並寫 is_split，各部分用 part_of 寫它的代碼，且不能按行提交",
        "a compound material is optional and has is_split; its parts name it in part_of, and have no for_each",
    ),
    "follow-closed": (
        "材料可以后补，但事项不开放容缺受理",
        "材料可以後補，但事項不開放容缺受理",
        "the document may follow later, but the item is not open to provisional acceptance",
    ),
    "declared-closed": (
        "材料可以承诺代替，但事项不开放告知承诺",
        "材料可以承諾代替，但事項不開放告知承諾",
        "the document may be declared, but the item is not open to commitments",
    ),
    "step-unknown": (
        "步骤 {step} 之后是 {next}，没有这个步骤",
        "步驟 {step} 之後是 {next}，沒有這個步驟",
        "{step} leads to {next}, which is not a step",
    ),
    "step-unreachable": (
        "从开始走不到这个步骤：{path}",
        "從開始走不到這個步驟：{path}",
        "no way leads from the start to this step: {path}",
    ),
    "step-rule": (
        "只能用于受理以后、由工作人员办理的中间环节或审批环节；申请人的环节只能有 files",
        "只能用於受理以後、由工作人員辦理的中間環節或審批環節；申請人的環節只能有 files",
        "this is only for steps of staff between the acceptance and an end; a step of the applicant can have files",
    ),
    "visit-step": (
        "handling: visit 须与一个带 in_person: true 的申请人环节同时使用",
        "handling: visit 須與一個帶 in_person: true 的申請人環節同時使用",
        "use `handling: visit` together with a step of the applicant that has `in_person: true`",
    ),
    "step-condition": (
        "只有受理之后、作出决定之前的环节才能设条件，而且流程不能有分支",
        "只有受理之後、作出決定之前的環節才能設條件，而且流程不能有分支",
        "only a step between the acceptance and the decision can have a condition, and only if steps do not branch",
    ),
    "fee-without-step": (
        "这个事项收费，但没有让申请人缴费的环节（by: applicant）",
        "這個事項收費，但沒有讓申請人繳費的環節（by: applicant）",
        "the service has a fee, but no step in which the applicant pays (by: applicant)",
    ),
    "step-unstaffed": (
        "办理“{step}”的部门在本区划没有审批人员。请运维人员添加；已有账号的，请本人先登录一次",
        "辦理「{step}」的部門在本區劃沒有審批人員。請運維人員添加；已有帳號的，請本人先登錄一次",
        "the department of “{step}” has no officer for this region; have one added, or ask them to sign in once",
    ),
    "office-incomplete": (
        "“{office}”还缺少机构全称或行政复议机关。请运维人员在“本市设置”的“办理单位”中填写",
        "「{office}」還缺少機構全稱或行政複議機關。請運維人員在「本市設置」的「辦理單位」中填寫",
        "the office “{office}” lacks its full name or reviewing authority; an operator enters both at /operator/city",
    ),
    "region-in-bundle": (
        "“{bundle}”还包含要移除的区县的事项，请先修改它",
        "「{bundle}」還包含要移除的區縣的事項，請先修改它",
        "“{bundle}” still includes the service of the removed district; change that first",
    ),
    "scheduled-overlap": (
        "定于 {day} 发布的修改也改了这里，以较晚发布的为准",
        "定於 {day} 發佈的修改也改了這裏，以較晚發佈的為準",
        "the change for {day} also sets this; whichever is published later wins",
    ),
    "scheduled-broken": (
        "这次修改与定于 {day} 发布的修改有矛盾，后一次将无法发布",
        "這次修改與定於 {day} 發佈的修改有矛盾，後一次將無法發佈",
        "this contradicts the change for {day}, so the later of them will not be published",
    ),
    "step-endless": (
        "从这个步骤走不到结束：{path}",
        "從這個步驟走不到結束：{path}",
        "no way leads from this step to an end: {path}",
    ),
    "circular": ("循环证明：{path}", "循環證明：{path}", "circular proof: {path}"),
    "strange": ("奇葩证明：{path}", "奇葩證明：{path}", "strange proof: {path}"),
    "known": (
        "奇葩证明：平台已经知道，请标注 x-known: {fact}；问的是别人的，标注 x-known: somebody-else",
        "奇葩證明：平台已經知道，請標註 x-known: {fact}；問的是別人的，標註 x-known: somebody-else",
        "strange proof: the platform knows this. Add x-known: {fact}, or x-known: somebody-else for another person",
    ),
    "source": ("来源不对：{path}", "來源不對：{path}", "wrong source: {path}"),
    "paper-differs": (
        "材料 {paper} 在别处另有说明",
        "材料 {paper} 在別處另有說明",
        "another item describes the paper {paper} differently",
    ),
    "nowhere": ("（没有任何步骤通往）", "（沒有任何步驟通往）", "(no step leads here)"),
    "nobody-gives": ("没有任何单位出具", "沒有任何單位出具", "nobody gives it"),
    "held": (
        "平台已经掌握，不得要求申请人提交",
        "平台已經掌握，不得要求申請人提交",
        "the platform has it already, so applicants must not be asked for it",
    ),
    "issued-here": (
        "平台已由「{item}」（{code}）签发电子结果，不得要求申请人提交",
        "平台已由「{item}」（{code}）簽發電子結果，不得要求申請人提交",
        "the platform issues it electronically with {item} ({code}), so applicants must not be asked for it",
    ),
    "not-held": ("平台并不掌握", "平台並不掌握", "the platform does not have it"),
    "no-department": ("没有部门出具", "沒有部門出具", "no department gives it"),
    "unprovided": (
        "“{name}”既不要求申请人提交，也无法调取。请删除 source，或者写 source: department 和 keys",
        "「{name}」既不要求申請人提交，也無法調取。請刪除 source，或者寫 source: department 和 keys",
        "“{name}” is neither asked of the applicant nor fetched. Remove source, or write source: department with keys",
    ),
    "part-listed": (
        "{part} 按名单办理，不能加入一件事。请把它从一件事中删除，或者不再按名单办理",
        "{part} 按名單辦理，不能加入一件事。請把它從一件事中刪除，或者不再按名單辦理",
        "{part} is offered from a list, so it cannot be a part. Remove it from the bundle, or switch its lists off",
    ),
    "part-unknown": (
        "{part} 不是本目录中可以申报的事项",
        "{part} 不是本目錄中可以申報的事項",
        "{part} is not an item of this catalogue that can be filed here",
    ),
    "part-need-unknown": (
        "{part} 等待 {need}，但 {need} 不在其中",
        "{part} 等待 {need}，但 {need} 不在其中",
        "{part} waits for {need}, which is not a part of this item",
    ),
    "part-need-open": (
        "{part} 等待 {need}，但 {need} 不一定办理，条件应当一致",
        "{part} 等待 {need}，但 {need} 不一定辦理，條件應當一致",
        "{part} waits for {need}, which is not always filed with it: give both the same condition",
    ),
    "part-circle": ("各部分互相等待：{path}", "各部分互相等待：{path}", "these parts wait for each other: {path}"),
    "part-field-unknown": (
        "{part} 的表单没有字段 {field}，或者填写了两次",
        "{part} 的表單沒有欄位 {field}，或者填寫了兩次",
        "the form of {part} has no field {field}, or it is answered twice",
    ),
    "part-field-unanswered": (
        "{part} 的必填字段 {field} 没有对应的回答",
        "{part} 的必填欄位 {field} 沒有對應的回答",
        "{part} requires {field}, but the joint form does not always answer it",
    ),
    "part-field-looser": (
        "{field} 的 {rule} 比 {part} 的 {other} 宽松",
        "{field} 的 {rule} 比 {part} 的 {other} 寬鬆",
        "{field} accepts answers that {part} refuses in {other}: {rule}",
    ),
    "part-question-changed": (
        (
            "{part} 的问题“{title}”意思变了，这里却还是原来的问法。请同时修改“一件事”，"
            "或者在该问题上注明只是改了说法（reworded）"
        ),
        (
            "{part} 的問題「{title}」意思變了，這裏卻還是原來的問法。請同時修改「一件事」，"
            "或者在該問題上註明只是改了說法（reworded）"
        ),
        (
            "“{title}” has a new meaning in {part}, but the bundle asks it as before. Change the bundle with it, or"
            " declare at the question that it is only reworded"
        ),
    ),
    "part-question-missed": (
        (
            "{part} 的问题“{title}”意思变了，这里却还是原来的问法。请在编辑器里打开这个“一件事”，"
            "点击“按各事项的最新内容更新申请表”，再提交审核。“一件事”自己写的问题，请直接修改"
        ),
        (
            "{part} 的問題「{title}」意思變了，這裏卻還是原來的問法。請在編輯器裏開啟這個「一件事」，"
            "點選「按各事項的最新內容更新申請表」，再提交審核。「一件事」自己寫的問題，請直接修改"
        ),
        (
            "“{title}” has a new meaning in {part}, but the bundle asks it as before. Open the bundle in the editor,"
            " press “Update the form from the parts” and submit it. If the bundle words the question itself, change"
            " it there"
        ),
    ),
    "part-fixed-changed": (
        "{part} 的问题“{title}”意思变了，这里却还是原来的固定答案。请同时修改或删除这个固定答案（fixed）",
        "{part} 的問題「{title}」意思變了，這裏卻還是原來的固定答案。請同時修改或刪除這個固定答案（fixed）",
        "“{title}” has a new meaning in {part}, but the bundle answers it as before. Change or remove its fixed answer",
    ),
    "part-field-unused": (
        "询问了 {field}，却没有用处",
        "詢問了 {field}，卻沒有用處",
        "{field} is asked, but no part uses the answer",
    ),
    "part-document": (
        "{part} 与 {other} 的材料 {document} 代码相同，但不是同一份材料，或者没有共同的文件类型",
        "{part} 與 {other} 的材料 {document} 代碼相同，但不是同一份材料，或者沒有共同的檔案類型",
        "{part} and {other} both ask for {document}, but mean different papers or accept no common file type",
    ),
    "part-example": (
        "{part}：{pointer} 不符合 {rule} {value}",
        "{part}：{pointer} 不符合 {rule} {value}",
        "{part}: {pointer} does not meet {rule} {value}",
    ),
    "item": ("「{name}」（{code}）", "「{name}」（{code}）", "{name} ({code})"),
    "document": ("需要「{name}」", "需要「{name}」", "needs {name}"),
    "paper": ("即 {paper}", "即 {paper}", "that is {paper}"),
    "unknown-key": ("不认识 {word}，{proposal}", "不認識 {word}，{proposal}", "unknown key {word}; {proposal}"),
    "unknown-value": (
        "这里不能写 {word}，{proposal}",
        "這裏不能寫 {word}，{proposal}",
        "{word} is not possible here; {proposal}",
    ),
    "unknown-format": (
        "没有 {word} 这种格式，答案不会被检查，{proposal}",
        "沒有 {word} 這種格式，答案不會被檢查，{proposal}",
        "unknown format {word}, which checks nothing; {proposal}",
    ),
    "proposal": ("{error}，{proposal}", "{error}，{proposal}", "{error}; {proposal}"),
    "meant": ("是不是想写 {near}？", "是不是想寫 {near}？", "did you mean {near}?"),
    "one-of": ("可以写：{known}", "可以寫：{known}", "use one of: {known}"),
    "remove": ("它不起作用，请删除", "它不起作用，請刪除", "it has no effect, so remove it"),
    "missing": ("缺少 {name}，请补上", "缺少 {name}，請補上", "{name} is missing; add it"),
    "missing-limit": (
        "缺少 {name}，请填写天数；只发布办事指南的，请写 online: false",
        "缺少 {name}，請填寫天數；只發布辦事指南的，請寫 online: false",
        "{name} is missing; add the number of days, or online: false to publish only the guide",
    ),
    "type-string": (
        "这里应当是文字，数字和 yes、no 请加引号",
        "這裏應當是文字，數字和 yes、no 請加引號",
        "write a text here, and put numbers, yes and no in quotes",
    ),
    "type-integer": (
        "请写整数，不加引号和单位",
        "請寫整數，不加引號和單位",
        "write a whole number, without quotes or a unit",
    ),
    "type-number": ("请写数字，例如 20", "請寫數字，例如 20", "write a number, such as 20"),
    "type-boolean": ("请写 true 或者 false", "請寫 true 或者 false", "write true or false"),
    "type-array": ("请写成列表，例如 [甲, 乙]", "請寫成列表，例如 [甲, 乙]", "write a list, such as [a, b]"),
    "type-object": (
        "这里应当是若干行“名称: 值”，请检查缩进和冒号后的空格",
        "這裏應當是若干行「名稱: 值」，請檢查縮進和冒號後的空格",
        "write lines of `key: value` here; check the indentation and the space after each colon",
    ),
    "pattern-item": (
        "请用 2 到 64 个字母、数字或连字符",
        "請用 2 到 64 個字母、數字或連字符",
        "use 2 to 64 letters, digits and hyphens",
    ),
    "pattern-code": (
        "请写编码：3 到 64 个小写字母、数字或连字符，例如 civil-affairs",
        "請寫編碼：3 到 64 個小寫字母、數字或連字符，例如 civil-affairs",
        "write a code of 3 to 64 small letters, digits and hyphens, such as civil-affairs",
    ),
    "pattern-field": (
        "请以小写字母开头，用最多 40 个小写字母、数字或下划线，例如 dog_name",
        "請以小寫字母開頭，用最多 40 個小寫字母、數字或下劃線，例如 dog_name",
        "begin with a small letter, and use up to 40 small letters, digits and underscores, such as dog_name",
    ),
    "pattern-region": (
        "请写行政区划代码，例如 511602",
        "請寫行政區劃代碼，例如 511602",
        "write the code of a region, such as 511602",
    ),
    "pattern-amount": (
        "请写金额（元），例如 0 或 20.50；文字说明请写在 guide.fee",
        "請寫金額（元），例如 0 或 20.50；文字說明請寫在 guide.fee",
        "write an amount in yuan, such as 0 or 20.50; words belong in guide.fee",
    ),
    "pattern-number": (
        "请参照 JZ{{year}}-{{count:6}} 填写",
        "請參照 JZ{{year}}-{{count:6}} 填寫",
        "write it like JZ{{year}}-{{count:6}}",
    ),
    "too-small": ("不能小于 {limit}", "不能小於 {limit}", "use at least {limit}"),
    "too-large": ("不能大于 {limit}", "不能大於 {limit}", "use at most {limit}"),
    "empty": ("内容为空，请填写或删除", "內容為空，請填寫或刪除", "this is empty; fill it in or remove it"),
    "too-long": ("请缩短到 {limit} 个字以内", "請縮短到 {limit} 個字以內", "shorten this to {limit} characters"),
    "too-few": ("至少要有 {limit} 项", "至少要有 {limit} 項", "list at least {limit}"),
    "too-many": ("最多只能有 {limit} 项", "最多只能有 {limit} 項", "list at most {limit}"),
    "repeated": ("有重复的项，请删除", "有重複的項，請刪除", "remove the entry that is repeated"),
    "not-here": (
        "有不能写在这里的内容，请对照手册删除",
        "有不能寫在這裏的內容，請對照手冊刪除",
        "this is not allowed here; remove it",
    ),
    "condition-shape": (
        "请写 field 加 age 或 months_ago，或者只写 holds、lacks 之一",
        "請寫 field 加 age 或 months_ago，或者只寫 holds、lacks 之一",
        "write field with age or months_ago, or else one of holds and lacks",
    ),
    "with-form": (
        "已经有 form，两者请只保留一个",
        "已經有 form，兩者請只保留一個",
        "the file has a form as well; keep one of the two",
    ),
    "asked-twice": (
        "表单里已经有 {name}，请删除或改名",
        "表單裏已經有 {name}，請刪除或改名",
        "the form asks {name} already; remove or rename this one",
    ),
    "wide-comma": (
        "“{text}”被当作一项；如果是多项，请用半角逗号分隔",
        "「{text}」被當作一項；如果是多項，請用半角逗號分隔",
        "{text} is read as one entry; separate several with half-width commas",
    ),
    "document-code": (
        "每项材料写成一行“编码: 名称”，不加短横线，例如 identity: 身份证",
        "每項材料寫成一行「編碼: 名稱」，不加短橫線，例如 identity: 身份證",
        "write each document as a line `code: name` without a dash, such as identity: 身份证",
    ),
    "other-kind": (
        "请删除，或者把 kind 改为：{kinds}",
        "請刪除，或者把 kind 改為：{kinds}",
        "remove this, or use one of these kinds: {kinds}",
    ),
    "not-together": (
        "不能与 {other} 同时使用，请删除其中一个",
        "不能與 {other} 同時使用，請刪除其中一個",
        "this does not go with {other}; remove one of them",
    ),
    "only-with": (
        "只能与 {other} 一起使用，请补上 {other} 或者删除这一项",
        "只能與 {other} 一起使用，請補上 {other} 或者刪除這一項",
        "this needs {other}; add that, or remove this",
    ),
    "rows-in-rows": (
        "这里不能再有多行填写的问题，请把它直接写在 asks 的某一节下",
        "這裏不能再有多行填寫的問題，請把它直接寫在 asks 的某一節下",
        "rows cannot be here; move the question into a section of asks",
    ),
    "unknown-list": (
        "没有 {code} 这个选项表，现有：{known}。本市自己的选项表请先用 onehall catalogue import-list 导入",
        "沒有 {code} 這個選項表，現有：{known}。本市自己的選項表請先用 onehall catalogue import-list 匯入",
        "there is no list {code}; use one of {known}, or first run: onehall catalogue import-list",
    ),
    "no-example": (
        "{name} 的示例答案不符合要求，请检查它的限制，或者用 example 给出一个正确的答案",
        "{name} 的示例答案不符合要求，請檢查它的限制，或者用 example 給出一個正確的答案",
        "the sample answer to {name} is not valid; check its limits, or give a valid answer as its example",
    ),
    "file-name": (
        'code 必须与文件名相同，请写 code: "{code}"，或者给文件改名',
        'code 必須與檔案名相同，請寫 code: "{code}"，或者給檔案改名',
        'the code must be the name of the file; write code: "{code}", or rename the file',
    ),
    "file-size": ("文件超过 {limit} 字节", "檔案超過 {limit} 字節", "larger than {limit} bytes"),
    "no-yaml": (
        "无法读取（{problem}）。请检查这一行和上一行：缩进用空格，冒号用半角并且后面有空格",
        "無法讀取（{problem}）。請檢查這一行和上一行：縮進用空格，冒號用半角並且後面有空格",
        "{problem}; check this line and the one before: indent with spaces, and write a space after each colon",
    ),
    "official-twice": (
        "{other} 也使用这个编码；如果本文件是复制来的，请修改或删除这一行",
        "{other} 也使用這個編碼；如果本檔案是複製來的，請修改或刪除這一行",
        "{other} has the same official code; if this file is a copy, change or remove this line",
    ),
    "result-taken": (
        "{kind} 是 {other} 签发的证照，请删除 code 或另起一个；确实是同一种证照的，请加上 shared: true",
        "{kind} 是 {other} 簽發的證照，請刪除 code 或另起一個；確實是同一種證照的，請加上 shared: true",
        "{other} issues {kind}; remove or change this code, or add shared: true for the same certificate",
    ),
    "result-shared": (
        "{other} 也签发 {kind}，两者的证照可以互相代替；如果本文件是复制来的，请另起一个编码",
        "{other} 也簽發 {kind}，兩者的證照可以互相代替；如果本檔案是複製來的，請另起一個編碼",
        "{other} issues {kind} too, and each result will count as the other; if this is a copy, change the code",
    ),
    "source-version": (
        "已经发布到第 {version} 版，请删除这一行，版本号会自动增加",
        "已經發布到第 {version} 版，請刪除這一行，版本號會自動增加",
        "version {version} is published; remove this line, and versions are counted for you",
    ),
    "region-moved": (
        "{code} 已经是区划 {region} 的事项，请写 region: {region}，或者在该区划下写 code: {code}",
        "{code} 已經是區劃 {region} 的事項，請寫 region: {region}，或者在該區劃下寫 code: {code}",
        "{code} is published for {region}; write region: {region}, or code: {code} under that region",
    ),
    "region-dropped": (
        "文件里已经没有 {code}，但它仍然有效；要下线请执行 onehall catalogue withdraw {code}",
        "檔案裏已經沒有 {code}，但它仍然有效；要下線請執行 onehall catalogue withdraw {code}",
        "{code} is no longer in the file, but stays published until: onehall catalogue withdraw {code}",
    ),
    "edit-withdrawn": (
        "这个事项已经下线，请部门负责人先在历史版本页面重新上线",
        "這個事項已經下線，請部門負責人先在歷史版本頁面重新上線",
        "this service is withdrawn; a supervisor first has to restore it on the page of its versions",
    ),
    "edit-outdated": (
        "提交以后，这个事项另有更新，请看过差异后重新提交",
        "提交以後，這個事項另有更新，請看過差異後重新提交",
        "the service was updated after the draft was submitted; read the difference and submit it again",
    ),
    "edit-signer": (
        "修改后，该事项的决定可以不经签发，所以需要由签发人审核发布",
        "修改後，該事項的決定可以不經簽發，所以需要由簽發人審核發佈",
        "after this change, the service can be decided without a signature, so a signer has to approve it",
    ),
    "edit-signers-differ": (
        "这项修改需要由签发人审核发布，但没有一位签发人负责涉及的全部区划，请主管为这些区划指定一位共同的签发人",
        "這項修改需要由簽發人審核發佈，但沒有一位簽發人負責涉及的全部區劃，請主管為這些區劃指定一位共同的簽發人",
        "a signer has to approve this change, but none signs for all its districts; ask the supervisors to name one",
    ),
    "edit-foreign": (
        "这属于其他部门，只能由运维人员设置",
        "這屬於其他部門，只能由運維人員設置",
        "this belongs to another department, so only operators can set it",
    ),
    "form-long-form": (
        "这个事项由文件详细定义，不能自动加入问题，请联系运维人员",
        "這個事項由檔案詳細定義，不能自動加入問題，請聯絡運維人員",
        "A file describes this service in full, so no questions can be added to it. Ask an operator",
    ),
    "form-material-gone": (
        "这个事项已经没有这份表格。如果只是改了名称，请给新材料上传空白表格后重新提交",
        "這個事項已經沒有這份表格。如果只是改了名稱，請給新材料上傳空白表格後重新提交",
        "The service no longer has this form. If it was renamed, attach the blank to it and submit again",
    ),
    "form-own-questions": (
        "这个事项已经用自己的问题在线填写这份表格，保持不变",
        "這個事項已經用自己的問題在線填寫這份表格，保持不變",
        "The service already has its own questions for this form, and keeps them",
    ),
    "form-for-each": (
        "这份表格要按每一行各交一份，仍需上传",
        "這份表格要按每一行各交一份，仍需上傳",
        "This form is needed once for each row, so it stays an upload",
    ),
    "form-optional": (
        "这份表格不是人人都要交，仍需上传。要在线填写，请先在事项里把它设为必交，或写明什么情况下要交",
        "這份表格不是人人都要交，仍需上傳。要在線填寫，請先在事項裏把它設為必交，或寫明甚麼情況下要交",
        "This form is optional, so it stays an upload. Edit the service to make it required, or to say when it is",
    ),
    "form-may-be-absent": (
        "这份表格可能不是人人都要交，仍需上传。要在线填写，请在事项里写明谁要交，并不再允许申请人说明没有这份材料",
        "這份表格可能不是人人都要交，仍需上傳。要在線填寫，請在事項裏寫明誰要交，並不再允許申請人說明沒有這份材料",
        (
            "Some applicants may not need this form, so it stays an upload. Edit the service to say who needs it,"
            " and no longer let applicants say that they do not have it"
        ),
    ),
    "form-too-large": (
        "一个事项最多有 {questions} 个问题、{documents} 份材料，请去掉表格中用不到的部分",
        "一個事項最多有 {questions} 個問題、{documents} 份材料，請去掉表格中用不到的部分",
        "A service has at most {questions} questions and {documents} documents. Drop the parts that nobody needs",
    ),
    "form-other-way": (
        "这份材料可以共享获取或告知承诺，不能同时在线填写",
        "這份材料可以共享獲取或告知承諾，不能同時在線填寫",
        "This document can be fetched or declared, so it cannot be filled in online as well",
    ),
    "form-automatic": (
        "这些问题会影响哪些申请能自动批准，请先在事项里关闭自动批准",
        "這些問題會影響哪些申請能自動批准，請先在事項裏關閉自動批准",
        "These questions would change which cases are approved automatically. Turn that off in the service first",
    ),
    "form-signer": (
        "还有 {count} 处签字或盖章没有选择由谁来签，请逐一选择",
        "還有 {count} 處簽字或蓋章沒有選擇由誰來簽，請逐一選擇",
        "Say who signs at each place. Places left: {count}",
    ),
    "form-empty": (
        "还没有要申请人回答的问题，请至少添加一个",
        "還沒有要申請人回答的問題，請至少添加一個",
        "The applicant is asked nothing yet. Add a question",
    ),
    "stays-withdrawn": (
        "{code} 已经下线，没有改动；请先执行 onehall catalogue restore {code}",
        "{code} 已經下線，沒有改動；請先執行 onehall catalogue restore {code}",
        "{code} is withdrawn and was not changed; first run: onehall catalogue restore {code}",
    ),
    "no-platform": (
        "连接不到平台，所以只与自带的模板一起检查；发布时会再与已发布的事项核对",
        "連接不到平台，所以只與自帶的模板一起檢查；發佈時會再與已發佈的事項核對",
        "no platform is reachable, so the files were checked with the shipped items instead of the published ones",
    ),
}


class Message(dict[str, str]):
    """A sentence by language. It remembers what it was made of, so that the editor's pages can word it differently."""

    key: str
    arguments: dict[str, Any]


def localize(key: str, /, **values: Any) -> dict[str, str]:
    """Return the sentence in every language.

    Values that are texts in several languages are inserted in the same language.
    """
    message = Message(
        (language, sentence.format(**{name: pick(value, language) for name, value in values.items()}))
        for language, sentence in zip(LANGUAGES, _SENTENCES[key], strict=True)
    )
    message.key, message.arguments = key, values
    return message


def localize_path(parts: list[dict[str, str]]) -> dict[str, str]:
    return {language: ARROW.join(pick(part, language) for part in parts) for language in LANGUAGES}


def pick(value: Any, language: str) -> str:
    """Return the text in this language, or in its first language if an imported item lacks this one."""
    if not isinstance(value, Mapping):
        return str(value)
    return str(value.get(language) or value.get(LANGUAGES[0]) or next(iter(value.values()), ""))


def item_error(item: str, json_path: str, key: str, **values: Any) -> ItemError:
    message = localize(key, **values)
    return ItemError(item, json_path, message["en"], message)
