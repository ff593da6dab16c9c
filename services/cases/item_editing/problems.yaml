# The editor's wording of the messages in catalogue/validation/error_messages.py that speak of YAML or of codes, or propose nothing:
# simplified Chinese and English. `message.key` applies only to an error at that key of the source.
other-item: ["这样修改后，“{item}”会出错：{error}", "This change would break “{item}”: {error}"]
missing: [请填写这一项, Fill this in]
missing.choices: &choices [请填写选项，每行一个, "Enter the choices, one a line"]
too-few.choices: *choices
only-with.several: *choices
only-with.other: *choices
too-few: ["至少要有 {limit} 项，请添加", "Add entries: it needs at least {limit}"]
too-few.parts: [一件事至少包含两个事项，请添加, A bundle has at least two parts. Add another]
part-unknown: [有一个事项不能网上办理。请删除它，或者请该部门开通网办, "A part is not open. Remove it, or ask its department to open it"]
part-circle: ["这些事项互相等待：{path}。请让其中一个先开始", "These parts wait for each other: {path}. Let one of them begin first"]
part-field-unused: ["没有事项用到{field}，请在“一件事”里删除这个问题", "No part uses {field}. Remove this question from the bundle"]
missing-limit: [请填写天数，有了时限才能网上办理, Enter the number of days. Nobody can apply online without a time limit]
over-promised: [承诺时限超过了法定时限，请缩短承诺时限, The promised time limit is longer than the statutory one. Shorten it]
external-open:
  - 已开通网办的事项不能转到其他网站。请先让主管在事项列表里关闭它，已有的办件继续办理
  - An open service cannot lead to another site. Ask a supervisor to close it first, under “Manage services”. Its cases continue
fee-without-step:
  - 这个事项收费，但没有让申请人缴费的环节。请点“添加缴费环节”；在窗口收费的可以不加
  - The service has a fee, but no step in which the applicant pays. Press “Add the steps for a fee”, unless people pay at the counter
region-dropped:
  - 以前移除的 {code} 还能办理。请先把这个区县加回来并发布，再移除
  - "{code} was removed earlier, but is still offered. Publish the service with that district, and then remove it again"
always-late:
  - 各环节至少要 {days} 天，会超过承诺时限。请延长承诺时限，或者缩短环节
  - The steps take at least {days} days, so cases will be late. Promise more days, or shorten a step
type-integer: [请填写整数，不带单位，例如 5, "Enter a whole number without a unit, such as 5"]
pattern-amount: [请填写金额，不带单位，例如 20 或 20.50；不收费请填 0, "Enter an amount without a unit, such as 20 or 20.50, or 0 for no fee"]
result-field: &gone [这里用到的一个问题已经删除。请重新选择，或者撤销删除, "A question that this needs was deleted. Choose another, or undo that"]
result-label: *gone
condition: *gone
rule-field:
  - 本事项有一条特殊规则，它要求填写的问题已经删除。请撤销删除，或者请运维人员修改源文件里的规则
  - A special rule of this service requires a question that was deleted. Undo that, or ask an operator to change the rule in the source
condition-question:
  - 条件里的问题已经删除，或者不能用在这里。请重新选择，或者去掉条件
  - The question of this condition was deleted or cannot be used here. Choose another, or remove the condition
unknown-value.if: [条件里的选项已经删除，请重新选择, The choice of this condition was deleted. Choose another]
condition-kind: ["{field}没有选项，请改用一个选择题作为条件", "{field} has no choices. Use a question with choices for the condition"]
comparison:
  - 请选择另一个数字或日期问题，范围写成 500 或 2027-01-05
  - Choose another question for a number or a date, and write limits such as 500 or 2027-01-05
condition-circle: ["这些问题互为条件：{path}。请去掉其中一个条件", "These questions depend on each other: {path}. Remove one condition"]
computed-circle: ["这些问题互相依赖：{path}。请修改其中一个", "These questions depend on each other: {path}. Change one of them"]
empty-range: [下限大于上限，请修改其中一个, The lower limit is above the upper one. Change one of them]
age-nobody: [没有人符合这个年龄范围，请把较小的年龄写在前面, Nobody is of this age. Put the lower age first]
no-day: [这里需要一个日期问题。请重新选择，或者把问题改回日期, "This needs a question for a date. Choose one, or make the question a date again"]
no-document: [证件号码需要“证件类型”及其原有选项，请撤销对它的修改, The ID number needs the question for its document with its choices. Undo that change]
operand: [只能用数字或金额问题来计算，请重新选择, Only numbers and amounts can be computed with. Choose again]
for-each: [对应的多行问题已经删除，请重新选择, The question with rows was deleted. Choose another]
other-kind: &kind [这项设置不适用于这种问题。请清空它，或者更改类型, "This does not apply to this kind of question. Clear it, or change the kind"]
keyword-kind: *kind
rows-in-rows: [这里不能使用多行问题，请更改类型, A question with rows cannot stand here. Change its kind]
no-example:
  - "{name}的限制可能使它无法填写。请放宽限制，或者重新选择类型"
  - The limits of {name} may allow no answer. Widen them, or choose its kind again
known:
  - 平台已经掌握申请人的这项信息，不应再让申请人填写。请选择自动填入；如果问的是别人，请选择别人的信息
  - The platform knows this about the applicant. Have it filled in, or say that it is about somebody else
shown-by: [用来核对这个答案的材料已经删除。请重新选择，或者撤销删除, "The document that proves this answer was deleted. Choose another, or undo that"]
effect-situation: [办理结果用到的一种情形已经删除，请重新选择办理结果的作用, "A situation that the result names was deleted. Choose again what the result does"]
effect-question: [表单中缺少选择证照的问题，请重新选择办理结果的作用, "The form lacks the choice of a certificate. Choose again what the result does"]
result-photo: [证照上的照片要来自一份只收图片的材料，请重新选择, The photo must come from a document that accepts only pictures. Choose again]
follow-closed: [本事项没有开通容缺受理，请取消“可以后补”, "This service has no provisional acceptance, so do not let the document follow"]
declared-closed: [本事项没有开通告知承诺，请取消以承诺代替, "This service takes no declarations, so do not let one replace the document"]
circular:
  - 循环证明：这些事项互相等待，谁也办不成。请删除这份材料、改为选交，或者允许以承诺代替
  - "Circular proof: these services wait for each other. Remove this document, make it optional, or let a declaration replace it"
strange: ["奇葩证明：{why}。请更改材料的来源，或者删除它", "Strange proof: {why}. Change who has the document, or remove it"]
source: ["来源不对：{why}。请改为由申请人提供", "Wrong source: {why}. Let the applicant provide it"]
paper-nobody-holds: [没有事项签发这种电子证照，请重新选择或者删除这个条件, "No service issues this certificate. Choose another, or remove the condition"]
official-twice: ["{other}也使用这个事项编码，请核对", "{other} has the same official code. Check it"]
once-per-missing: [本事项给付款项，请选择不得重复给付的依据, This service pays money. Choose what it pays only once]
decides-with-amount:
  - 办理结果载有金额。这笔钱要付给申请人吗？如果是，请把作用改为给付，否则不会核查重复给付
  - The result states an amount. Is it paid to the applicant? Then choose that the service pays, so that earlier payments are checked
automatic-effect:
  - 请回答“批准后是否给付款项或涉及证照”，或取消自动审批
  - Answer “Does an approval pay money or give a licence?”, or switch automatic approval off
unprovided:
  - 平台调取不到“{name}”，申请人不交也能提交申请。请改为由申请人提供。
  - The platform cannot fetch “{name}”, so people would apply without it. Let the applicant provide it.
units-unconverted:
  - 单位不一致（{units}），结果会算错。请勾选“自动换算单位”，再核对算例。
  - The units differ ({units}), so the result would be wrong. Tick “Convert units”, and check the example.
units-perhaps-converted:
  - 单位（{units}）不会自动换算。请核对算例，不对的话请勾选“自动换算单位”。
  - The units ({units}) are not converted. Check the example, and tick “Convert units” if it is wrong.
