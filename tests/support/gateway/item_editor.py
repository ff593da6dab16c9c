"""An item's draft in memory with the real checks, and an editor who uses its pages without scripts."""

from __future__ import annotations

from copy import deepcopy
from html.parser import HTMLParser
from typing import Any

from onehall.contracts.errors import TextChanged
from services.cases.item_editing.validation_errors import problems_of
from tests.support.gateway.sessions import signed_in

SOURCE = {
    "code": "shop", "name": "食品经营许可", "department": "civil-affairs", "region": "511602",
    "promised_days": 5, "statutory_days": 20,
}  # fmt: skip
FOOD_QUESTIONS = """一、经营者
办理类型：□新办 □变更 □延续 □补办 □注销
经营者名称
统一社会信用代码
住所
营业执照是否由本局核发
经营场所是否与住所相同
经营场所
经营面积（平方米）
仓库地址（选填）
是否委托代理人
二、代理人
代理人姓名
代理人身份证号码
代理人电话
是否可以修改材料
是否可以领取许可证
三、新办
主体业态（单选）：食品销售、餐饮服务、单位食堂
餐饮类别（多选）（选填）：中央厨房、集体用餐配送
经营项目（多选）：预包装食品（含冷藏、冷冻）、散装食品、保健食品、热食、冷食、生食、糕点、自制饮品、其他
是否有自动售货设备
是否网络经营
网址
法定代表人姓名
法定代表人身份证号码
法定代表人户籍地址
法定代表人电话
食品安全管理人员（表格）：姓名、性别、身份证号码
设备（表格）：名称、数量、位置
四、变更
变更事项（多选）：名称、法定代表人、门牌号、经营项目或布局
变更前内容
变更后内容
五、补办
补办原因（单选）：遗失、损坏
"""


class Drafts:
    def __init__(self, **source: Any) -> None:
        self.history = [deepcopy(SOURCE | source)]
        self.revision = 0
        methods = {"get": self.get, "save": self.save, "undo": self.undo}
        answers = {f"cases.{name}_item_draft": method for name, method in methods.items()}
        self.rpc, self.client = signed_in(answers, roles=["officer", "editor"], department="civil-affairs")

    @property
    def source(self) -> dict[str, Any]:
        return self.history[-1]

    @property
    def errors(self) -> list[Any]:
        return [(each["keys"], each["message"]["en"]) for each in problems_of(self.source) if not each["is_warning"]]

    def get(self, *_: Any) -> dict[str, Any]:
        return {
            "code": self.source["code"], "source": deepcopy(self.source), "revision": self.revision, "status": "draft",
            "has_changed_guide": False,
            "is_new": True, "online": False, "can_undo": len(self.history) > 1, "saved_at": None, "saved_by_me": False,
            "own_regions": None, "problems": problems_of(self.source), "certificates": [],
            "papers": {"household-register": {"zh-Hans": "居民户口簿"}},
        }  # fmt: skip

    def save(self, code: str, source: dict[str, Any], revision: int, _field: str = "") -> dict[str, Any]:
        if revision != self.revision:
            raise TextChanged("item", code, self.revision)
        self.history.append(deepcopy(source))
        self.revision += 1
        return self.get()

    def undo(self, *_: Any) -> dict[str, Any]:
        self.history.pop()
        self.revision += 1
        return self.get()

    def open(self, tab: str, card: str = "") -> EditorPage:
        return EditorPage(self, self.client.get(f"/department/items/{self.source['code']}/{tab}?open={card}"))


class EditorPage(HTMLParser):
    """`values` is what a browser would post."""

    def __init__(self, drafts: Drafts, response: Any) -> None:
        super().__init__()
        self.drafts, self.status, self.html = drafts, response.status_code, response.text
        assert self.status != 500
        self.values: dict[str, list[str]] = {}
        self.action = self._name = ""
        self.feed(self.html.partition('id="editor-content"')[2].partition("</form>")[0])

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = {name: value or "" for name, value in attrs}
        self.action = given.get("action", self.action)
        if tag in ("input", "select", "textarea"):
            self._name = given["name"]
            self.values.setdefault(self._name, [""] if tag == "textarea" else [])
        if given.keys() & {"selected", "checked"} or (tag == "input" and given["type"] not in ("checkbox", "radio")):
            self.values[self._name].append(given.get("value", ""))

    def handle_data(self, data: str) -> None:
        if self.lasttag == "textarea" and data.strip():
            self.values[self._name] = [data.replace("\n", "\r\n")]

    def send(self, changes: dict[str, Any] | None = None, **button: str) -> EditorPage:
        assert (changes or {}).keys() <= self.values.keys(), list(self.values)
        client = self.drafts.client
        response = client.post(
            self.action, data=self.values | (changes or {}) | button, headers={"Accept": "text/html"}
        )
        return EditorPage(self.drafts, client.get(response.headers["location"]) if response.is_redirect else response)

    def paste(self, card: str, text: str) -> EditorPage:
        return self.send({f"{card}:paste": text}, do=f"{card}:paste")
