"""Forms and the applicant's own ID card are recognised by their names."""

from chassis.domain.document_name_detection import has_agent_id, is_form, is_own_id


def test_forms_are_told_from_other_materials():
    forms = ["《养犬登记表》（一式两份）", "变更申请书", "信用承诺书", "设备清单", "书面申请", "延期申请报告"]
    others = ["法定代表人任职文件", "申请单位介绍信", "毕业证书", "已发表的论文", "学生名册复印件", "申请人照片"]
    assert [name for name in forms + others if is_form(name)] == forms


def test_only_the_applicants_card_alone_is_their_own_id():
    own = ["身份证", "（一）申请人居民身份证原件及复印件。", "本人有效身份证件", "身份证（正反面）"]
    others = [f"{whose}身份证" for whose in ("监护人", "代办人", "配偶", "法定代表人", "本人及经办人", "手持", "旧")]
    others += ["身份证、户口簿", "身份证（代理人）", "申请人身份证明", "身份证申领表"]
    assert [name for name in own + others if is_own_id(name)] == own


def test_the_agents_card_is_told_from_a_companys_documents():
    agents = ["经办人身份证", "授权委托书及被委托人的有效身份证件", "指定代表或者共同委托代理人身份证明复印件"]
    others = ["法定代表人身份证", "股东身份证明", "经办人授权委托书"]
    assert [name for name in agents + others if has_agent_id(name)] == agents
