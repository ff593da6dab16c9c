"""The values of the dimension `service`: the ways in which a city comes by a service, and what people answer in it."""

from __future__ import annotations

import secrets
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import yaml

from tests.journeys.browser import Api
from tests.journeys.city import DEPARTMENT, LINKED_MATERIALS, PARTNER, REGION, TOWNSHIP, City
from tests.journeys.model import Agent, Company, Journey
from tests.journeys.paper_form import FORM_NAME, find_question, publish_form
from tests.journeys.value import Value
from tests.support.servers.processes import wait_until

if TYPE_CHECKING:
    from tests.journeys.dimensions import Combination

ABSENCE = "已丢失或损坏"
ID_CARD = "card"
"""The code of the document with the filer's own ID card."""
VISIT_PLACE = "市民之家三楼"
INSPECTION = "inspect"
INSPECTED_PREMISES = "梧桐巷5号"
OTHER_PREMISES = "建设路99号"
DEPENDENT_PART = "排水许可"
STALL = "夜市东口"
SUBJECT = "梧桐巷5号一楼的设备"


@dataclass(frozen=True)
class Item:
    """A published service. `parts` are the codes of a bundle's parts."""

    code: str
    name: str
    documents: tuple[str, ...]
    parts: tuple[str, ...] = ()


class Service(Value):
    documents: tuple[str, ...] = ()
    """Those that the answers call for, if these are not all."""
    left_out: tuple[str, ...] = ()
    """The required documents that the applicant does not hand in."""
    region = REGION
    needs_visit = False
    lacks_documents = False
    is_automatic = False
    is_listed = False
    is_filled_online = False
    good_news = "case.approved"
    """The message about its approval."""
    asks_for_company = names_the_person = True
    asks_for_address = has_inspection = is_bundle = is_renewable = False
    family: tuple[str, ...] = ()
    """The effects of the services that act on its result. Each has its effect at the end of its code."""

    def write(self, city: City, code: str, edition: int) -> None:
        """Publish the first or the second edition."""
        raise NotImplementedError

    def own_answers(self, company: Company) -> dict[str, Any]:
        return {}

    def publish(self, city: City) -> Item:
        """Publish a new copy, which the partner may file, too."""
        code = f"{self.name}-{secrets.token_hex(3)}"
        self.write(city, code, 1)
        item = wait_until(f"{code} is open", lambda: _read_if_open(city.staff_api, code))
        if not self.is_bundle:
            names = [f"--name={language}=云川银行" for language in ("zh-Hans", "zh-Hant", "en")]
            names += [f"--item={code}-{effect}" for effect in self.family]
            city.run("partner", "agree", PARTNER, "--reference", code, "--until", "2999-12-31", "--item", code, *names)
        documents = self.documents or tuple(document["code"] for document in item["documents"])
        parts = tuple(part["item"] for part in item.get("parts") or ())
        return Item(code, item["name"]["zh-Hans"], documents, parts)

    def republish(self, city: City, item: Item) -> None:
        version = city.staff_api.read(f"/items/{item.code}")["version"]
        self.write(city, item.code, 2)
        wait_until("the edition is public", lambda: city.staff_api.read(f"/items/{item.code}")["version"] > version)

    def answers(self, journey: Journey, agent: Agent) -> dict[str, Any]:
        """Return what is typed wherever the platform has filled in nothing."""
        person = agent.person if agent.company else agent.principal
        company = journey.company or (journey.stated and journey.stated.company)
        answers = {"full_name": person.name, "id_number": person.id_number, "telephone": person.telephone}
        answers["post_to"] = journey.company.address if journey.company else person.street
        answers["application_subject"] = SUBJECT
        if company:
            answers |= {"company_name": company.name, "credit_code": company.code}
        if journey.child:
            answers |= {"full_name": journey.child.name, "id_number": journey.child.id_number}
        if journey.line:
            answers["held_licence"] = f"{journey.line[0]}-1"
        return answers | self.own_answers(company or Company.new())


def _read_if_open(api: Api, code: str) -> dict[str, Any] | None:
    response = api.get(f"/items/{code}")
    return response.json() if response.is_success and response.json()["online"] else None


def _has_effect(api: Api, code: str) -> bool:
    item = _read_if_open(api, code)
    return bool(item and item["result"].get("effect"))


def _publish_sources(city: City, *sources: dict[str, Any]) -> None:
    files = []
    for source in sources:
        file = city.folder / f"{source['code']}.yaml"
        file.write_text(yaml.safe_dump(source, allow_unicode=True, sort_keys=False), encoding="utf-8")
        files.append(str(file))
    city.run("catalogue", "publish", *files)


def _source(code: str, name: str, **keys: Any) -> dict[str, Any]:
    return {"code": code, "name": name, "summary": f"{name}。", "department": DEPARTMENT, "region": REGION, **keys}


def _permit(code: str, name: str, edition: int, questions: dict[str, Any], **keys: Any) -> dict[str, Any]:
    """The second edition has a further required question."""
    if edition > 1:
        questions = questions | {"material": "使用的材料"}
    terms = {"promised_days": 5, "statutory_days": 10, "fee": 0, "legal_basis": "《云川市市容条例》"}
    applicant = {"audience": "any", "applicant": ["company_name", "credit_code"]}
    return _source(code, name, **terms, **applicant, asks={"申请内容": questions}, **keys)


def _sign_permit(code: str, edition: int) -> dict[str, Any]:
    questions = {"premises": "招牌所在地址", "post_to": {"title": "邮寄地址", "known": "postal-address"}}
    inspection = {"name": "现场核查", "code": INSPECTION, "asks": {"passed": {"title": "是否合格", "kind": "yes-no"}}}
    inspection["not_passed"] = {"if": {"passed": False}}
    # No story can approve a case that enters this step, so each shows that it is skipped.
    questions["floor"] = {"title": "所在楼层", "kind": "number", "optional": True}
    appraisal = {"name": "安全鉴定", "if": {"floor": {"from": 900}}}
    # It may be renewed for longer than it is valid, and so at once.
    validity = {"valid_months": 1, "renewable_days_before_end": 60}
    result = {"name": "招牌许可证", "form": "certificate", "electronic": True, **validity}
    # With room for one file, a correction has to replace the first.
    documents = {ID_CARD: {"name": "身份证", "proofs": ["resident-identity-card"], "files": 1}}
    return _permit(
        code,
        "户外招牌设置许可",
        edition,
        questions,
        documents=documents,
        steps=[inspection, appraisal, "审批"],
        result=result,
    )


class Written(Service):
    """A source that an editor has written, with an ID card, a postal address, an inspection and a certificate."""

    name = "written"
    asks_for_address = has_inspection = is_renewable = True
    family = ("replaces", "ends")

    def write(self, city: City, code: str, edition: int) -> None:
        permit = _sign_permit(code, edition)
        permit["result"] |= {"code": f"{code}-result", "effect": "issues"}
        family = [
            _permit(
                f"{code}-{effect}", name, 1, {"premises": "招牌所在地址"}, result=permit["result"] | {"effect": effect}
            )
            for effect, name in zip(self.family, ("户外招牌变更", "户外招牌注销"), strict=True)
        ]
        _publish_sources(city, permit, *family)

    def own_answers(self, company: Company) -> dict[str, Any]:
        return {"premises": INSPECTED_PREMISES, "material": "木材"}


class Imported(Service):
    """A guide for persons and companies that nobody has edited. Like most guides, it asks nothing about a company."""

    name = "imported"
    title = "锅炉使用登记"
    material = "锅炉合格证"
    linked: tuple[str, ...] = tuple(LINKED_MATERIALS)
    asks_for_company = False

    def write(self, city: City, code: str, edition: int) -> None:
        header = "实施编码,事项名称,事项类型,实施主体,行政区划代码,服务对象,法定办结时限,承诺办结时限,材料名称"
        limits = f"20个工作日,{6 - edition}个工作日"
        materials = "；".join((self.material, *self.linked))
        guide = f"{code},{self.title},行政许可,市场监督管理局,{self.region},自然人、企业法人,{limits},{materials}"
        if self.needs_visit:
            header = f"到办事现场次数,办理地点,{header}"
            guide = "\n".join(f"1,{VISIT_PLACE},{row}" for row in guide.splitlines())
        file = city.folder / f"{code}.csv"
        file.write_text(f"{header}\n{guide}\n", encoding="utf-8")
        city.run("catalogue", "import", str(file))
        city.run("catalogue", "open", code)


class InPerson(Imported):
    """A guide that is checked online and finished in person."""

    name = "inperson"
    linked = ()
    needs_visit = True


class Township(Imported):
    """A township's guide. The county's officer decides its cases, and the next township's sees none."""

    name = "township"
    # under the name of the county's guides, pages would first ask for the region
    title = "小型锅炉登记"
    linked = ()
    region = TOWNSHIP


class Lacking(Imported):
    """An imported guide whose material the applicant does not have."""

    name = "lacking"
    linked = ()
    lacks_documents = True

    def why_not(self, combination: Combination) -> str | None:
        return "a partner makes no statement for the applicant" if combination.channel.name == "partner" else None


class Filled(Imported):
    """An imported guide whose only material is a form. An editor has turned its blank into questions."""

    name = "filled"
    title = "电梯停用登记"
    material = FORM_NAME
    linked = ()
    is_filled_online = True

    def write(self, city: City, code: str, edition: int) -> None:
        super().write(city, code, edition)
        if edition == 1:
            publish_form(city, code)

    def answers(self, journey: Journey, agent: Agent) -> dict[str, Any]:
        return super().answers(journey, agent) | {find_question(journey): INSPECTED_PREMISES}


class Ready(Imported):
    """An imported guide for which an operator has confirmed a ready-made form. The next import keeps it."""

    name = "ready"
    title = "医保关系转移接续"
    material = "参保凭证"
    linked = ()

    def write(self, city: City, code: str, edition: int) -> None:
        super().write(city, code, edition)
        url = f"/department/additions/{code}"
        operator = city.browser(city.operator)

        def confirm() -> bool:
            """The page is refused as outdated if another journey has published a copy in the meantime."""
            form = next((form for form in operator.get(url).forms if "revision" in form.values), None)
            return form is not None and operator.submit(form, {"confirm": "1"}).status == 200

        if edition == 1:
            operator.open("/login/start?next=/department/additions")
            wait_until("the form is confirmed", confirm)
        wait_until("the service asks it", lambda: "city_left" in city.staff_api.get(f"/items/{code}").text)

    def own_answers(self, company: Company) -> dict[str, Any]:
        return {"insurance": "resident", "city_left": "北京市", "city_joined": "海南省三亚市"}


class Report(Imported):
    """An imported guide that its department has confirmed as a report. It ends with a receipt."""

    name = "report"
    title = "锅炉停用报告"
    linked = ()
    effect = "备案报告"
    good_news = "case.acknowledged"

    def write(self, city: City, code: str, edition: int) -> None:
        super().write(city, code, edition)
        if edition == 1:
            sheet = city.folder / f"{code}-family.csv"
            header = "证照类型,作用,长期有效,交回原证,确认,情形,事项编码"
            sheet.write_text(f"{header}\n,{self.effect},,,是,,{code}\n", encoding="utf-8")
            city.run("catalogue", "families", str(sheet))
            wait_until("the effect is public", lambda: _has_effect(city.staff_api, code))


class Enquiry(Report):
    """An imported guide that is confirmed as an enquiry. The officer types the answer."""

    name = "enquiry"
    title = "锅炉登记档案查询"
    effect = "查询出证"
    good_news = "case.answered"


class Incomplete(Service):
    """A source with a document that is needed only for the acceptance. The applicant never hands it in."""

    name = "incomplete"
    documents = ("plan",)
    left_out = ("lease",)

    def write(self, city: City, code: str, edition: int) -> None:
        documents = {"plan": {"name": "摊位平面图"}, "lease": {"name": "场地租赁合同", "needed": "acceptance"}}
        _publish_sources(city, _permit(code, "临时占道许可", edition, {"premises": "占道地点"}, documents=documents))

    def own_answers(self, company: Company) -> dict[str, Any]:
        return {"premises": INSPECTED_PREMISES, "material": "木材"}

    def why_not(self, combination: Combination) -> str | None:
        return "the API files only whole applications" if combination.channel.name in ("api", "partner") else None


class Automatic(Service):
    """An imported record filing with automatic approval. Its result states an answer that nothing proves."""

    name = "automatic"
    asks_for_company = False
    is_automatic = True

    def write(self, city: City, code: str, edition: int) -> None:
        if edition == 1:
            header = "实施编码,事项名称,实施主体,行政区划代码,法定办结时限,承诺办结时限,材料名称"
            guide = f"{code},食品摊贩备案,市场监督管理局,{REGION},20个工作日,5个工作日,备案表"
            file = city.folder / f"{code}.csv"
            file.write_text(f"{header}\n{guide}\n", encoding="utf-8")
            city.run("catalogue", "import", str(file))
        source = yaml.safe_load(city.run("catalogue", "export", code))
        automatic = {"assurance": 2, "unread": list(source["documents"])}
        result = {"effect": "decides", "fields": ["full_name", "id_number", "stall"]}
        source["asks"] = {"申请内容": {"stall": "摊位地点"}}
        _publish_sources(city, source | {"automatic": automatic, "result": result, "promised_days": 6 - edition})
        if edition == 1:
            city.run("catalogue", "open", code)

    def own_answers(self, company: Company) -> dict[str, Any]:
        return {"stall": STALL}

    def why_not(self, combination: Combination) -> str | None:
        if combination.is_approved_at_once and combination.course.name != "approve":
            return "the case is approved before staff can do anything else"
        return None


class Listed(Automatic):
    """An imported benefit that is offered from a list. The applicant is on it."""

    name = "listed"
    is_listed = True

    def write(self, city: City, code: str, edition: int) -> None:
        if edition == 1:
            header = "实施编码,事项名称,事项类型,实施主体,行政区划代码,法定办结时限,承诺办结时限"
            file = city.folder / f"{code}.csv"
            file.write_text(
                f"{header}\n{code},摊位补贴,行政给付,市场监督管理局,{REGION},20个工作日,5个工作日\n", encoding="utf-8"
            )
            city.run("catalogue", "import", str(file))
        source = yaml.safe_load(city.run("catalogue", "export", code))
        # optional, because the courses approve without values
        result = {"name": "补贴核定书", "asks": {"amount": {"title": "补贴金额", "kind": "amount", "optional": True}}}
        result |= {"effect": "pays", "once_per": "person"}
        _publish_sources(city, source | {"automatic": {"listed": True}, "result": result, "promised_days": 6 - edition})
        if edition == 1:
            city.run("catalogue", "open", code)

    def why_not(self, combination: Combination) -> str | None:
        if combination.course.name == "correct":
            return "the list replaces all documents, so staff can ask for none again"
        return super().why_not(combination)


class Template(Service):
    """A copy of the shipped template with which a company's registration is changed."""

    name = "template"
    documents = ("resolution",)
    names_the_person = False

    def write(self, city: City, code: str, edition: int) -> None:
        if edition == 1:
            city.run(
                "catalogue", "copy", "limited-company", "--department", DEPARTMENT, "--region", REGION, "--code", code
            )
        else:
            _publish_sources(city, yaml.safe_load(city.run("catalogue", "export", code)) | {"promised_days": 1})

    def own_answers(self, company: Company) -> dict[str, Any]:
        registered = {"company": company.name, "credit_code": company.code, "representative": "王建国"}
        seat = {"county": "浙江省杭州市上城区", "street": "幸福路5号", "scope": "食品销售"}
        changes = [{"matter": "经营范围", "before": "餐饮服务", "after": "食品销售"}]
        return {"situation": "change", **registered, **seat, "changes": changes}


class Bundle(Service):
    """Two permits with one form. The second part waits until the first is approved."""

    name = "bundle"
    asks_for_address = has_inspection = is_bundle = True

    def write(self, city: City, code: str, edition: int) -> None:
        sign = _sign_permit(f"{code}-sign", 1)
        drain = _permit(f"{code}-drain", DEPENDENT_PART, edition, {"outlet": "排水口位置"})
        parts = [{"item": sign["code"]}, {"item": drain["code"], "needs": [sign["code"]]}]
        _publish_sources(city, sign, drain, _source(code, "开店一件事", parts=parts))

    def own_answers(self, company: Company) -> dict[str, Any]:
        return {"premises": INSPECTED_PREMISES, "outlet": "后院"}


SERVICES = (
    Written(),
    Imported(),
    Lacking(),
    Filled(),
    Ready(),
    Report(),
    Enquiry(),
    Incomplete(),
    InPerson(),
    Township(),
    Automatic(),
    Listed(),
    Template(),
    Bundle(),
)
