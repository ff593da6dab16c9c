# 每种事件一条：标题与正文，站内消息与邮件共用。可用变量：number 办件编号、item 事项名称、link 办件页面。发送时才知道、站内消息中为空的变量：
# missing 需补交内容的清单，每行一项，until 截止日期，by 同一日期的月和日（用于标题），due 承诺办结日期，checked_by 材料核对截止日期，delivery 领取方式（download、counter、post），valid_until 证照有效期。
# 邮件在正文前后加上称呼与说明（mail），另有变量 name（称呼，可为空）与 body（正文）。
mail: |
  {{ name ~ "，您好：" if name else "您好：" }}

  {{ body }}

  {{ link }}
  {% if progress %}

  不用登录，看看办到哪一步：{{ progress }}
  {% endif %}

  {{ platform }}
  本邮件由系统自动发出，请勿直接回复。

# a one-time code, by mail. Variables: code, minutes
code:
  subject: "验证码：{{ code }}"
  body: |
    您的验证码是 {{ code }}，{{ minutes }} 分钟内有效，仅能使用一次。

    请在您获取验证码的页面上输入，切勿告诉任何人：工作人员绝不会向您索要验证码。如果您没有获取过验证码，无需理会此邮件。

    {{ platform }}
    本邮件由系统自动发送，请勿回复。

# 地址已有账号时，代替验证码发出的邮件
taken:
  subject: "此电子邮箱已有账号"
  body: |
    有人想用这个电子邮箱开通或绑定自己的账号，并索取了验证码。此邮箱已有账号，所以没有发送验证码。

    如果是您本人：请回到原来的页面直接登录。忘记密码时，请在登录页面选择“忘记密码”。

    如果这是别人的账号：请改用其他邮箱或手机号，也可以到大厅窗口办理。

    如果您没有索取验证码，无需理会此邮件。您账号中的信息没有被查看，也没有被更改。

    {{ platform }}
    本邮件由系统自动发送，请勿回复。

# 每封邮件的 HTML 部分：顶部的平台名称，以及链接按钮上的文字
html:
  platform: OneHall
  button: 打开页面

# 有人替申请人办理时，放在正文第一段之后的一句。变量：name 代办人的姓名
helped:
  case.submitted: "{{ name }}代您提交了这份申请。"
  case.corrected: "{{ name }}代您补充了这份申请。"
  case.supplied: "{{ name }}代您补交了材料。"
  case.withdrawn: "{{ name }}代您撤回了这份申请。"
  other: "这件事由{{ name }}代您办理。"

# added to the reminder of a licence whose legal deadline is known. Variables: until, by
renewal:
  ahead-subject: "请最迟于{{ by }}申请续期"
  ahead: "依照规定，续期申请最迟应于{{ until }}提交。"
  passed-subject: "续期申请期限（{{ by }}）已过"
  passed: "申请续期的法定期限是{{ until }}，现已过期。如果还没有申请，请立即申请。办理部门可能要求您重新申请许可。"

# for WeChat, which shows 20 characters: replaces each subject that needs more to say what has happened
short-subjects:
  case.correction-requested: "请{% if by %}在{{ by }}前{% endif %}补充材料：{{ item }}"
  case.provisionally-accepted: "已开始办理，请{% if by %}在{{ by }}前{% endif %}补材料：{{ item }}"
  reminder.answer-due: "还缺材料，请{% if by %}在{{ by }}前{% endif %}补交：{{ item }}"
  reminder.certificate-ending: "您的证照即将到期：{{ item }}"
  ticket.unavailable: 预约已取消，请另选时间
  ticket.withdrawn: 事项停办，预约已取消
  ticket.relocated: 大厅地址有变，预约仍有效
  ticket.hall-closed: "大厅关闭，已取消{{ starts_at }}"

events:
  case.submitted:
    subject: "已收到您的申请：{{ item }}"
    body: |
      我们已收到您“{{ item }}”的申请，申请编号 {{ number }}。

      工作人员会先核对申请：齐全就开始办理；如果还缺什么，会{% if checked_by %}在{{ checked_by }}前{% endif %}一次告诉您全部内容。材料还没有交齐的，请在申请页面补交，齐全后才开始办理。

      进度随时可在申请页面查看，有消息我们也会告诉您。

  case.accepted:
    subject: "您的申请材料齐全，已开始办理：{{ item }}"
    body: |
      您“{{ item }}”的申请（申请编号 {{ number }}）材料齐全，已经开始办理。

      {% if step %}
      下一步需要您完成：{{ step }}。怎么做，请见申请页面。
      {% elif later_step %}
      {% if due %}
      我们承诺在{{ due }}前给您结果。

      {% endif %}
      之后还有一步需要您完成：{{ later_step }}。到时我们会通知您，等您的时间不计入办理期限。
      {% elif due %}
      我们承诺在{{ due }}前给您结果，在此之前您不用再做什么。
      {% else %}
      需要您配合或者有了结果，我们都会马上告诉您。
      {% endif %}

  case.correction-requested:
    subject: "您的申请需要补充材料{% if by %}，请在{{ by }}前补交{% endif %}：{{ item }}"
    body: |
      您“{{ item }}”的申请（申请编号 {{ number }}）还缺一些内容，需要您补充或更正。

      {{ missing }}

      {% if until %}
      请在{{ until }}前在申请页面或到窗口补充。如果到期没有收到，申请会终止，您需要重新申请。
      {% else %}
      请打开申请页面，那里一次列出了需要补充或更正的全部内容。您提交后，我们接着办理，不用重新申请。
      {% endif %}

  case.photo-requested:
    subject: "证照上需要您的照片：{{ item }}"
    body: |
      您“{{ item }}”的申请（申请编号 {{ number }}）只差一张照片，照片会印在证照上。

      您可以到窗口拍照，也可以在申请页面上传照片。申请不会因此终止，也不用重新申请。

  question.asked:
    subject: "工作人员有个问题想问您：{{ item }}"
    body: |
      关于您“{{ item }}”的申请（申请编号 {{ number }}），工作人员有个问题想问您。

      请打开申请查看并回复，也可以打电话或到窗口回复。申请照常办理。

  question.answered:
    subject: "已收到您的回复：{{ item }}"
    body: |
      已收到您对“{{ item }}”申请（申请编号 {{ number }}）的回复，您可以在申请页面查看。

  case.corrected:
    subject: "已收到您补充的内容：{{ item }}"
    body: |
      您为“{{ item }}”（申请编号 {{ number }}）补充的内容我们收到了，会继续办理。

      {% if step %}
      下一步需要您完成：{{ step }}。怎么做，请见申请页面。
      {% else %}
      您现在不用再做什么，有新的进展我们会告诉您。
      {% endif %}

  case.approved:
    subject: "您的申请批准了：{{ item }}"
    body: |
      您“{{ item }}”的申请（申请编号 {{ number }}）已经批准。

      {% if collection == "payment" %}
      款项由办理部门发放，您不用到窗口领取证件。决定书可以在申请页面下载。
      {% elif collection == "to-send" %}
      纸质证照将送到您提交申请的大厅。现在不用去，送到后我们会另行通知您。
      {% elif collection == "post" %}
      结果将邮寄给您，不用来大厅。
      {% elif collection == "unannounced" %}
      办理结果可以在申请页面下载。如有证件需要领取，办好后我们会另行通知您。
      {% elif "download" in delivery and "counter" in delivery %}
      您现在就可以在申请页面下载结果，也可以带上身份证件到窗口领取。
      {% elif "download" in delivery %}
      您现在就可以在申请页面下载结果。
      {% elif "counter" in delivery %}
      请带上身份证件到窗口领取结果。
      {% elif "post" in delivery %}
      结果将邮寄给您，您不用再做什么。
      {% else %}
      结果和接下来要做的，请见申请页面。
      {% endif %}
      {% if collect_at and "counter" in delivery %}

      领取地点：{{ collect_at }}
      {% endif %}

  case.answered:
    subject: "您的查询已有答复：{{ item }}"
    body: |
      您“{{ item }}”的查询（申请编号 {{ number }}）已有答复。

      能否在网上查看，请见申请页面。也可以带上身份证件到窗口领取。

  case.acknowledged:
    subject: "您的回执已出具：{{ item }}"
    body: |
      您提交的“{{ item }}”（申请编号 {{ number }}）已由办理部门登记。

      回执可以在申请页面下载，不用到窗口领取。

  collection.announced:
    subject: "可以来领取了：{{ item }}"
    body: |
      您“{{ item }}”（申请编号 {{ number }}）的办理结果已经可以领取。

      请带上身份证件到窗口领取，地点和时间见申请页面。
      {% if collect_at %}

      领取地点：{{ collect_at }}
      {% endif %}

  case.refused:
    subject: "您的申请没有批准：{{ item }}"
    body: |
      很遗憾，您“{{ item }}”的申请（申请编号 {{ number }}）没有批准。

      理由写在申请页面上，也可以带身份证件到窗口查询。条件具备后，您可以再次申请。

      如果您不同意，申请页面上写明了可以怎么办。

  case.withdrawn:
    subject: "您的申请已撤回：{{ item }}"
    body: |
      “{{ item }}”的申请（申请编号 {{ number }}）已经撤回，不再办理。

      今后需要时，欢迎随时再次申请。

  case.escalated:
    subject: "办件超期，请督办：{{ item }}（{{ number }}）"
    body: |
      贵部门的办件 {{ number }}（“{{ item }}”）已超过承诺办结时限，审批人员在宽限的几天内也没有办结。

      请打开办件页面，看看由谁办理，并了解拖延的原因。您也可以在该页面改派。需要您督办的全部办件，见“待办”页面的“督办”一栏。

  case.escalated-further:
    subject: "办件超期，已督办至运维人员：{{ item }}（{{ number }}）"
    body: |
      {{ department }}的办件 {{ number }}（“{{ item }}”）已超过承诺办结时限；部门已获提醒，至今仍未办结。

      请联系该部门。办件内容不向运维人员显示。

  case.escalated-unattended:
    subject: "办件超期，{{ department }}无人可督办：{{ item }}（{{ number }}）"
    body: |
      {{ department }}的办件 {{ number }}（“{{ item }}”）已超过承诺办结时限，应由该部门的主管人员督办，但该部门没有人担任这一角色。

      请联系该部门，并指定人员担任这一角色。

  # to the officer who has the case in hand, on the last working day before others are told
  work.escalating:
    subject: "请在今天办理：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 由您办理。如果今天仍未作出决定，将报告主管人员；尚未受理的，今天受理即可。

      请优先办理。如果无法办理，请在办件页面指派给同事。

  # to the officers of the department if nobody has the case in hand: not in the inbox
  work.escalating-department:
    subject: "还没有人认领，不能再等：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 还没有人认领。如果今天仍未作出决定，将报告主管人员；尚未受理的，今天受理即可。

      请打开办件并认领。

  # to the officer who has the case in hand
  work.escalated:
    subject: "办件超期，已报告主管人员：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 由您办理，超期已久，已报告主管人员。

      请优先办理；如有困难，请向主管人员说明原因。

  # to the officer that a case was assigned to
  work.given:
    subject: "有一件办件交给您办理：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 已交给您办理。

      办理期限和已提交的材料在办件页面上。如果不应由您办理，请在该页面退回或者转交同事。

  # to the officer that several cases were assigned to at once. `number` is how many
  work.webhook-failed:
    subject: "本部门的系统有事件未送达：{{ number }}"
    body: |
      订阅 {{ number }} 的部分事件推送了一天仍未成功，平台已停止重试。本部门的系统可能缺少办件，或者状态没有更新。

      请告知系统的负责人。修复后，请打开该订阅，重新发送全部失败事件。本次故障不再逐条通知。

  work.copies-remain:
    subject: "请清除本部门系统中的副本：{{ item }}（{{ number }}）"
    body: |
      两名审批人员已清除“{{ item }}”办件 {{ number }} 中的文件或文字。

      本部门的业务系统或档案系统如获取过该办件，仍会留有副本。请在办件的“清除文件或文字”页面查看清除了哪些内容，并通知系统的负责人一并清除。

  work.staff-added:
    subject: "本部门人员账号有变动"
    body: |
      有人获得了本部门的角色，或运维人员更正或重置了账号、重新发放了邀请。

      请核对名单。如发现不是本部门人员，或本人并未申请变更，请告知审计人员，并要求停用该账号。

  work.offer-list-to-sign:
    subject: "请审核免申即享名单：{{ item }}"
    body: |
      一位同事上传了“{{ item }}”的免申即享名单，须经签发人批准后才会生效。

      有多名签发人的，一人批准即可。

  work.signing-rule-eased:
    subject: "本单位的签发规则有变更"
    body: |
      有主管减少了部分决定的经手人数、将事项交由本部门业务系统办理、恢复了自动审批、不再指定您为签发人，或将本人指定为审核人或签发人。

      请查看签发规则。此前申报的办件仍须经过原有的环节。

  work.unstaffed:
    subject: "“{{ item }}”没有审批人员"
    body: |
      {{ department }}的“{{ item }}”没有审批人员，同一区划的其他事项也可能如此。办理时限仍在计算。

      请联系平台运维人员指定审批人员。

  work.unstaffed-further:
    subject: "“{{ item }}”没有审批人员"
    body: |
      {{ department }}的“{{ item }}”没有审批人员，同一区划的其他事项也可能如此。办理时限仍在计算。

      请指定审批人员，或为该办理单位指定承接部门。运行 onehall doctor 可查看涉及的事项。

  work.inherited:
    subject: "本部门有办件需要接手"
    body: |
      有办件划转到了本部门，或者原来的审批人员已不能继续办理。办理期限不变。

      请打开待办，认领还没有人办理的办件，或者指派给同事。

  work.shared:
    subject: "有 {{ number }} 件办件交给您办理"
    body: |
      有 {{ number }} 件办件已交给您办理。待办中列出了这些办件，最先到期的排在最前。

      如果不应由您办理，请在办件页面退回或者转交同事。

  # to the officers of the department that a case was passed to
  work.given-department:
    subject: "有一件办件转到您的部门：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 已转到您的部门，还没有人认领。

      办理期限不变。请在办件页面认领，或者指派给同事。

  work.review-wanted:
    subject: "请审核：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 已由承办人提交审核。

      请查看后报送签发，或退回承办人。有多名审核人的，一人审核即可。

  work.signature-wanted:
    subject: "请签发：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 等待您签发。

      请查看后签发，或退回承办人。有多名签发人的，一人签发即可。

  work.proposal-urgent:
    subject: "请在今天审核或签发：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 仍在等待您审核或签发，办理期限即将届满或已经届满。

      请在今天处理。签发之前，办理时限照常计算。

  work.proposal-returned:
    subject: "拟办决定被退回：{{ item }}（{{ number }}）"
    body: |
      您就“{{ item }}”的办件 {{ number }} 提交的拟办决定已被退回。

      退回意见在办件页面上，请修改后重新提交。办理时限照常计算。

  work.proposal-void:
    subject: "拟办决定已失效：{{ item }}（{{ number }}）"
    body: |
      您就“{{ item }}”的办件 {{ number }} 提交拟办决定后，情况发生了变化，该决定已无法签发。

      请核对办件。仍需作出决定的，请重新提交。

  work.confirmation-wanted:
    subject: "请确认是否收回决定：{{ item }}（{{ number }}）"
    body: |
      一位同事提请收回“{{ item }}”的办件 {{ number }} 的决定，需要签发人确认。

      请在办件页面查看理由，再决定是否同意。有多名签发人的，一人确认即可。

  work.proposal-returned-department:
    subject: "拟办决定被退回，待认领：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 的拟办决定已被退回。

      该办件目前没有承办人，请认领后重新提交。办理时限照常计算。

  work.proposal-void-department:
    subject: "拟办决定已失效，待认领：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 情况有变，拟办决定已无法签发。

      该办件目前没有承办人，请认领后重新提交。办理时限照常计算。

  work.signer-lacking:
    subject: "无人可以审核或签发：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 正在等待审核或签发，但没有人能处理：尚未指定人员，或者指定的人员已经离岗、经办过其他环节或与办件有关。

      请增加审核人或签发人。办理时限照常计算。

  # to the officer who is asked for an opinion on a case
  work.opinion-wanted:
    subject: "有同事征求您的意见：{{ item }}（{{ number }}）"
    body: |
      同事就“{{ item }}”的办件 {{ number }} 征求您的意见。

      问题和答复期限在办件页面上。办件仍由同事办理。

  # to the officers of the department that is asked
  work.opinion-wanted-department:
    subject: "有部门征求您部门的意见：{{ item }}（{{ number }}）"
    body: |
      其他部门就“{{ item }}”的办件 {{ number }} 征求您部门的意见。

      问题和答复期限在办件页面上，由部门中任意一人答复即可。办件仍由对方部门办理。

  work.item-review-wanted:
    subject: "事项的修改等待审核：{{ item }}"
    body: |
      同事提交了“{{ item }}”的修改。

      请查看改了什么，同意发布或者退回。有一位同事审核即可。

  work.item-published:
    subject: "事项的修改已发布：{{ item }}"
    body: |
      “{{ item }}”的修改已通过审核并发布。

      在办的办件仍按原来的版本办理。

  work.bulletin-submitted:
    subject: "有一条公告待审核"
    body: |
      同事起草了一条公告，须由其他人审核后才能发布。

      请阅读公告，审核通过，或写明原因后退回。

  work.bulletin-returned:
    subject: "您起草的公告被退回"
    body: |
      同事退回了您起草的公告，这一稿没有发布。

      请打开公告查看退回原因，改好后重新提交。

  work.item-returned:
    subject: "事项的修改被退回：{{ item }}"
    body: |
      同事退回了“{{ item }}”的修改。

      请查看退回原因，改好后重新提交。

  work.item-failed:
    subject: "事项的修改未能发布：{{ item }}"
    body: |
      “{{ item }}”的修改没有通过发布前的再次检查，因此没有发布。

      草稿还在。请查看原因，改好后重新提交。

  work.opinion-given:
    subject: "征求的意见已有答复：{{ item }}（{{ number }}）"
    body: |
      就“{{ item }}”的办件 {{ number }} 征求的意见，对方已经答复。

      请在办件页面查看答复。

  work.opinion-missed:
    subject: "征求的意见没有按期答复：{{ item }}（{{ number }}）"
    body: |
      就“{{ item }}”的办件 {{ number }} 征求的意见，到期仍没有答复。

      请打开办件，直接作出决定，或者重新征求意见。

  # to whoever was asked
  work.opinion-ended:
    subject: "征求意见已结束，无需答复：{{ item }}（{{ number }}）"
    body: |
      此前就“{{ item }}”的办件 {{ number }} 向您征求意见。现在问题已撤回、已过答复期限，或者办件已经结束。

      您不用再答复。

  work.opinion-ended-department:
    subject: "向本部门征求意见已结束：{{ item }}（{{ number }}）"
    body: |
      此前就“{{ item }}”的办件 {{ number }} 向本部门征求意见。现在本部门已有人答复、问题已撤回、已过答复期限，或者办件已经结束。

      不用再答复。

  # the applicant has withdrawn the case, so nobody has to go there
  work.call-wanted:
    subject: "请联系申请人：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 有重要通知没有送达申请人。

      请按办件页面的提示告知申请人，并记录通话或多次联系未果的情况。需要补交材料的，记录之前不计算补交期限。

  work.call-wanted-department:
    subject: "请联系申请人：{{ item }}（{{ number }}）"
    body: |
      您部门“{{ item }}”的办件 {{ number }} 有重要通知没有送达申请人。

      请按办件页面的提示告知申请人，并记录通话或多次联系未果的情况。需要补交材料的，记录之前不计算补交期限。

  work.appointment-off:
    subject: "办件已撤回，约定的见面取消：{{ item }}（{{ number }}）"
    body: |
      申请人已撤回“{{ item }}”的办件 {{ number }}，原来约定的见面取消。

      请转告准备参加的人员。

  work.appointment-off-department:
    subject: "办件已撤回，约定的见面取消：{{ item }}（{{ number }}）"
    body: |
      申请人已撤回您部门“{{ item }}”的办件 {{ number }}，原来约定的见面取消。

      请转告准备参加的人员。

  work.renewal-due:
    subject: "请在证照到期前作出决定：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 由您办理。该延续申请已按期提出，原证照将在十个工作日内到期。届时仍待部门决定的，视为准予延续（《行政许可法》第五十条）。

      请打开办件查看到期日。办件本身的办理时限不影响这一日期。

  work.renewal-due-department:
    subject: "您部门有一件延续申请须尽快决定：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 是按期提出的延续申请，原证照将在十个工作日内到期。届时仍待部门决定的，视为准予延续（《行政许可法》第五十条）。

      请打开办件，查看到期日和承办人。

  work.seal-refused:
    subject: "办理结果未能盖章：{{ item }}（{{ number }}）"
    body: |
      电子印章系统拒绝为“{{ item }}”的办件 {{ number }} 的办理结果盖章，申请人目前只能下载未盖章的文书。

      请打开办理结果查看原因，排除后点击“立即重试”。申请人急需的，请提供加盖实体印章的纸质件。

  work.seal-refused-department:
    subject: "办理结果未能盖章：{{ item }}（{{ number }}）"
    body: |
      电子印章系统拒绝为“{{ item }}”的办件 {{ number }} 的办理结果盖章，申请人目前只能下载未盖章的文书。

      请打开办理结果查看原因，排除后点击“立即重试”。申请人急需的，请提供加盖实体印章的纸质件。

  work.seals-refused:
    subject: "电子印章系统拒绝盖章"
    body: |
      电子印章系统拒绝为文书盖章或撤销印章。受影响的数量和原因见平台运行页面。

      请联系该系统的运维单位排除原因（如证书过期），再在该页面点击“立即重试”。否则平台第一天每小时至少重试一次，之后每天重试一次。

  work.payment-unconfirmed:
    subject: "请先核实再支付：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 已通过接口批准，但有提示未经确认，可能重复给付。

      请在支付前打开办件，查看这些提示。

  work.basis-lost:
    subject: "办件所依据的批准已失效：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 属于“一件事”联办。它所依据的另一事项原已批准，现在这项批准已不再有效。

      请打开办件，查看是哪一事项，以及您可以怎样处理。

  work.basis-lost-department:
    subject: "您部门有一件办件所依据的批准已失效：{{ item }}（{{ number }}）"
    body: |
      “{{ item }}”的办件 {{ number }} 属于“一件事”联办。它所依据的另一事项原已批准，现在这项批准已不再有效。该办件目前没有人认领。

      请打开办件，查看是哪一事项，以及部门可以怎样处理。

  ticket.booked:
    subject: "已预约{{ starts_at }}：{{ item }}"
    body: |
      请于 {{ starts_at }} 到{{ hall }}办理“{{ item }}”。

      请在“我的预约”中查看要带的材料，也可以改期或取消。

  ticket.moved:
    subject: "预约已改到{{ starts_at }}：{{ item }}"
    body: |
      请于 {{ starts_at }} 到{{ hall }}办理“{{ item }}”。

      请在“我的预约”中查看要带的材料，也可以改期或取消。

  ticket.tomorrow:
    subject: "预约提醒，{{ starts_at }}：{{ item }}"
    body: |
      请于 {{ starts_at }} 到{{ hall }}办理“{{ item }}”。

      请在“我的预约”中查看要带的材料，也可以改期或取消。

  ticket.cancelled:
    subject: "已取消{{ starts_at }}的预约：{{ item }}"
    body: |
      您 {{ starts_at }} 在{{ hall }}办理“{{ item }}”的预约已取消。

      您可以重新预约，也可以直接到大厅取号。

  ticket.hall-closed:
    subject: "大厅关闭，已取消{{ starts_at }}的预约，请另选时间：{{ item }}"
    body: |
      很抱歉，{{ hall }}当天临时关闭，您 {{ starts_at }} 办理“{{ item }}”的预约已取消。

      请在“我的预约”中另选时间。

  ticket.unavailable:
    subject: "已取消{{ starts_at }}的预约，请另选时间：{{ item }}"
    body: |
      很抱歉，{{ hall }}调整了办公时间或窗口，您 {{ starts_at }} 办理“{{ item }}”的预约已取消。

      请在“我的预约”中另选时间。

  ticket.withdrawn:
    subject: "事项停办，已取消{{ starts_at }}的预约：{{ item }}"
    body: |
      很抱歉，“{{ item }}”已停止办理，您 {{ starts_at }} 在{{ hall }}的预约已取消。

      如有替代事项，可在原事项页面查看。

  ticket.relocated:
    subject: "大厅地址有变，{{ starts_at }}的预约仍有效：{{ item }}"
    body: |
      {{ hall }}的地址有变。您 {{ starts_at }} 办理“{{ item }}”的预约仍然有效。

      出发前请在“我的预约”中查看新地址。

  ticket.near:
    subject: "快轮到您了，{{ queue_number }}：{{ item }}"
    body: |
      您办理“{{ item }}”的号码是 {{ queue_number }}。

      请回到等候区，留意叫号。

  ticket.called:
    subject: "请 {{ queue_number }} 到 {{ counter }} 号窗口：{{ item }}"
    body: |
      请 {{ queue_number }} 到 {{ counter }} 号窗口办理“{{ item }}”。

      请准备好证件。

  reminder.apply-now:
    subject: "今天起可以申请了：{{ item }}"
    body: |
      您让我们提醒您：从今天起，您可以申请“{{ item }}”了。

      我们已经知道的内容会替您填好。准备好材料，几分钟就能办完。

  offer.made:
    subject: "免申即享，请您确认：{{ item }}"
    body: |
      “{{ item }}”的名单上有您，不用申请。请登录查看内容和截止日期，并确认领取；也可以带身份证件到任一窗口确认。

      确认不收费。我们不会索要银行密码，也不会要求您付款。

  draft.expiring:
    subject: "草稿将在三天后删除：{{ item }}"
    body: |
      您有一份“{{ item }}”的申请尚未填完，已有一段时间没有改动。草稿还没有提交，也没有人看过。

      草稿将在三天后删除。如需保留，请在“我的申请”页面打开并保存，或者直接提交。如果同一件事已经另外申请过，就不需要这份草稿了。

  draft.item-withdrawn:
    subject: "这项服务已下线，草稿不能再提交：{{ item }}"
    body: |
      “{{ item }}”已经下线，您还没有提交的草稿不能再提交。已经提交的申请照常办理。

      {% if successor %}
      如果还需要办理，请改为申请新的服务“{{ successor }}”。
      {% else %}
      如果还需要办理，请咨询政务大厅。
      {% endif %}

      草稿到期后会自动删除，您不需要处理。

  draft.expired:
    subject: "草稿已删除：{{ item }}"
    body: |
      您的一份“{{ item }}”申请草稿30天没有改动，一直未提交，现已连同附件一并删除。

      您可以随时重新申请。
  case.provisionally-accepted:
    subject: "您的申请已开始办理，还有材料{% if by %}请在{{ by }}前补交{% else %}需要补交{% endif %}：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）主要材料齐全，已经开始办理，其余材料可以以后补交。

      {{ missing }}

      {% if until %}
      请在{{ until }}前在申请页面或到窗口补交。如果到期没有收到，申请会终止。
      {% else %}
      还缺哪些材料、最晚哪天补交，请见申请页面。如果到期没有收到，申请会终止。
      {% endif %}

  case.supplied:
    subject: "您补交的材料已收到：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）所缺材料我们收到了，会继续办理。

      {% if step %}
      下一步需要您完成：{{ step }}。怎么做，请见申请页面。
      {% else %}
      您现在不用再做什么。有新进展我们会通知您。
      {% endif %}

  case.not-accepted:
    subject: "您的申请不能办理：{{ item }}"
    body: |
      很抱歉，您申请的“{{ item }}”（申请编号 {{ number }}）不能办理。

      理由请见申请页面，也可以带身份证件到窗口查询。条件具备后，您可以再次申请。

      如果您不同意，申请页面上写明了可以怎么办。

  case.suspended:
    subject: "您的申请已暂停办理：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）因法律规定的原因暂停办理，暂停的时间不计入办理期限。

      原因请见申请页面。恢复办理时我们会通知您。

  # the case is suspended for a site visit, a hearing or the like. `place` and `who` are what the office has written
  case.appointment-made:
    subject: "与您约定了{% if by %}{{ by }}{% endif %}见面：{{ item }}"
    body: |
      办理您的“{{ item }}”申请（{{ number }}），需要与您约定时间见面。

      时间：{{ until }}{% if time %} {{ time }}{% endif %}

      {% if place %}
      地点：{{ place }}
      {% if who %}

      参加人员：{{ who }}
      {% endif %}
      {% else %}
      地点和参加人员请在申请页面查看。
      {% endif %}

      如果您来不了，请尽早给我们打电话。恢复办理之前，这段时间不计入办理期限。

  case.appointment-moved:
    subject: "约定的见面有变化{% if by %}，现为{{ by }}{% endif %}：{{ item }}"
    body: |
      您的“{{ item }}”申请（{{ number }}）约定的见面有变化，以这次通知为准：

      时间：{{ until }}{% if time %} {{ time }}{% endif %}

      {% if place %}
      地点：{{ place }}
      {% if who %}

      参加人员：{{ who }}
      {% endif %}
      {% else %}
      地点和参加人员请在申请页面查看。
      {% endif %}

      需要带什么等说明，请打开申请查看。

      如果您来不了，请尽早给我们打电话。

  case.appointment-off:
    subject: "约定的见面已取消：{{ item }}"
    body: |
      您的“{{ item }}”申请（{{ number }}）{% if until %}原定{{ until }}的{% endif %}见面已取消，您不用来了。

      后续办理情况请打开申请查看。

  case.resumed:
    subject: "您的申请已恢复办理：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）已恢复办理，期限从剩余时间继续计算。

      {% if step %}
      下一步需要您完成：{{ step }}。怎么做，请见申请页面。
      {% else %}
      您现在不用做什么。有结果我们会通知您。
      {% endif %}

  case.delegated:
    subject: "您的申请已转给其他部门：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）已转由另一部门办理，原期限不变。

      是哪个部门、由谁转出，请见申请页面。您无需再跑一趟。
      {% if office %}

      现在的办理部门：{{ office }}
      {% endif %}

  case.passed-on:
    subject: "您的材料正在转送：{{ item }}"
    body: |
      您的“{{ item }}”（申请编号 {{ number }}）的材料或者办理结果正在大厅与办理部门之间转送。

      申请页面写明送的是什么、从哪里送到哪里。{% if not step %}您现在不需要做什么。{% endif %}

  case.papers-returned:
    subject: "您的材料已退回大厅：{{ item }}"
    body: |
      办理部门把您的“{{ item }}”（申请编号 {{ number }}）的材料退回了大厅。

      申请页面写明原因。大厅会继续处理，需要您补充时会告诉您。

  case.transferred:
    subject: "您的申请已转到负责的部门：{{ item }}"
    body: |
      您的“{{ item }}”（申请编号 {{ number }}）已经转到负责的部门办理，承诺的期限不变。

      申请页面写明转到哪里以及原因。您不需要重新申请。
      {% if office %}

      现在的办理部门：{{ office }}
      {% endif %}

  case.delivered:
    subject: "办理结果已下载、领取或寄出：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）的办理结果已经下载、领取或寄出。

      具体方式请见申请页面。如果是邮寄，需要几天。如果您一直没有收到，请联系办理部门。

  work.delivery-undone:
    subject: "您的办理结果还可以领取：{{ item }}"
    body: |
      窗口曾误记您已经领取“{{ item }}”（申请编号 {{ number }}）的办理结果，现在已经更正。

      办理结果仍然有效。请按申请页面上的说明领取。如果您其实已经领到，请联系办理部门。

  case.result-revoked:
    subject: "您的证照或决定书已失效：{{ item }}"
    body: |
      办理部门已宣布您申请的“{{ item }}”（申请编号 {{ number }}）的证照或决定书失效。

      原因请见申请页面。自即日起，任何人查验都会得知其已失效。

      如果您不同意，申请页面上写明了可以怎么办。

  case.evidence-answered:
    subject: "请查看调取证明的结果：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）所需的一份证明，出具单位已经答复。

      请在申请页面查看。调取到的证明，您确认之后我们才会使用；没有调取到的，页面上写明了怎么办。

  case.evidence-overdue:
    subject: "为您调取的证明没有按时收到：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）所需的一份证明，出具单位没有按时答复。

      您可以在申请页面自行提交，也可以继续等待。

  case.limit-extended:
    subject: "您的申请延期办理：{{ item }}"
    body: |
      您申请的“{{ item }}”（{{ number }}）不能在规定期限内作出决定，已依法延长办理期限。

      延期理由和新的办结日期，请查看申请页面上的告知书。您无需办理任何手续。

  case.limit-moved:
    subject: "您的申请日期有变：{{ item }}"
    body: |
      我们重新计算了工作日，您申请的“{{ item }}”（申请编号 {{ number }}）的日期有变。例如，公布了新的放假安排，或者我们的通知没有及时送达您，就会重新计算。

      {% if until %}
      请在{{ until }}前（含当日）提交我们要求补充的内容。
      {% endif %}

      {% if checked_by %}
      我们会在{{ checked_by }}前告诉您材料是否齐全。
      {% elif due %}
      我们承诺在{{ due }}前作出决定。
      {% endif %}

      最新日期请见申请页面。

  case.lapsed:
    subject: "没有按时收到材料，您的申请已终止：{{ item }}"
    body: |
      您申请的“{{ item }}”（申请编号 {{ number }}）在规定日期前没有收到您的材料，办理已终止。

      您可以随时重新申请。如果您有正当理由，也可以请部门复查。

  case.reopened:
    subject: "您的申请已重新办理：{{ item }}"
    body: |
      经复查，您申请的“{{ item }}”（申请编号 {{ number }}）原决定已撤回，我们正在重新办理。

      {% if step %}
      下一步需要您完成：{{ step }}。怎么做，请见申请页面。
      {% else %}
      您现在不用做什么。有新的决定我们会通知您。
      {% endif %}

  case.reopened-revoked:
    subject: "经复查，您的证照或决定书已失效：{{ item }}"
    body: |
      经复查，您申请的“{{ item }}”（申请编号 {{ number }}）原决定已撤回，申请将重新办理。

      复查前发给您的证照或决定书已失效，请不要再使用。没有以前的证照因此恢复有效。

      原因请见申请页面。新的决定我们会另行通知您。

  case.reopened-restored:
    subject: "您的新证照已失效，原证照恢复有效：{{ item }}"
    body: |
      经复查，您申请的“{{ item }}”（申请编号 {{ number }}）原准予决定已撤回，申请将重新办理。

      复查前发给您的证照或决定书已失效，请不要再使用。您的上一份证照恢复有效，可以在“我的证照”中查看它和它的有效期。

      原因请见申请页面。新的决定我们会另行通知您。

  case.result-revoked-restored:
    subject: "您的新证照已失效，原证照恢复有效：{{ item }}"
    body: |
      办理部门已宣布您申请的“{{ item }}”（申请编号 {{ number }}）的证照失效，请不要再使用。

      您的上一份证照恢复有效，可以在“我的证照”中查看它和它的有效期。

      原因请见申请页面。如果您不同意，申请页面上写明了可以怎么办。

  reminder.answer-due:
    subject: "您的申请还缺材料，请{% if by %}在{{ by }}前{% else %}尽快{% endif %}补交：{{ item }}"
    body: |
      您的申请“{{ item }}”（{{ number }}）还在等您补交材料。

      {{ missing }}

      {% if until %}
      请在{{ until }}前在申请页面或到窗口补交。如果到期没有收到，申请会终止，您需要重新申请。
      {% else %}
      请在这几天内在申请页面或到窗口补交，否则申请会终止。
      {% endif %}

  reminder.appointment:
    subject: "提醒：{% if by %}{{ by }}{% endif %}与您约好见面：{{ item }}"
    body: |
      请不要忘记您的“{{ item }}”申请（{{ number }}）约定的见面。

      时间：{{ until }}{% if time %} {{ time }}{% endif %}

      {% if place %}
      地点：{{ place }}
      {% if who %}

      参加人员：{{ who }}
      {% endif %}
      {% else %}
      地点和参加人员请在申请页面查看。
      {% endif %}

      如果您来不了，请今天给我们打电话。

  # step: its name, only in what is sent
  reminder.step-due:
    subject: "您的申请正在等您办理下一步：{{ item }}"
    body: |
      您“{{ item }}”的申请（申请编号 {{ number }}），下一步需要您来完成{% if step %}：{{ step }}{% endif %}。

      请打开申请，按页面提示办理。这一步确认完成后，我们继续办理。等待期间，办理期限暂停计算。

  joint.part-not-begun:
    subject: "这个事项不会开始办理：{{ item }}"
    body: |
      “{{ item }}”是您的申请（申请编号 {{ number }}）中的一个事项。它以另一个事项获得批准为前提，而那个事项没有获得批准，所以不会开始办理。

      原因和其他事项的情况，请在申请页面查看。只有那个事项经复查获得批准，这个事项才会开始办理。否则，请在具备条件后重新申请。

  reminder.result-waiting:
    subject: "您的办理结果还未领取：{{ item }}"
    body: |
      “{{ item }}”（申请编号 {{ number }}）的结果已经办好一周了。

      {% if "download" in delivery %}
      请在申请页面下载，或者带上身份证件到窗口领取。
      {% else %}
      请带上身份证件到窗口领取。
      {% endif %}
      {% if collect_at %}

      领取地点：{{ collect_at }}
      {% endif %}

  reminder.certificate-ending:
    subject: "您的证照{% if valid_until %}将于{{ valid_until }}到期{% else %}即将到期{% endif %}：{{ item }}"
    body: |
      “{{ item }}”（申请编号 {{ number }}）发给您的证照{% if valid_until %}有效期到{{ valid_until }}为止{% else %}即将到期，现在可以续期{% endif %}。

      如果您还需要这份证照，请及时办理新证：打开申请页面，从那里开始办理。

  external-case.submitted:
    subject: "其他网站已收到申请：{{ item }}"
    body: |
      据{{ office or "承办网站" }}报送，您的申请“{{ item }}”（申请编号 {{ number }}）已提交。

      您可以在“我的申请”中查看进度。

  external-case.changed:
    subject: "其他网站的申请有新进展：{{ item }}"
    body: |
      据{{ office or "承办网站" }}报送，您的申请“{{ item }}”（申请编号 {{ number }}）有了新进展。

      请在申请页面查看最新状态。

  external-case.needs-applicant:
    subject: "请到其他网站补充材料：{{ item }}"
    body: |
      据{{ office or "承办网站" }}报送，您的申请“{{ item }}”（申请编号 {{ number }}）还需要补充材料。

      请从申请页面前往该网站，查看缺什么、何时之前补交。

  external-case.approved:
    subject: "其他网站已批准申请：{{ item }}"
    body: |
      据{{ office or "承办网站" }}报送，您的申请“{{ item }}”（申请编号 {{ number }}）已获批准。

      办理结果在该网站上，可以从申请页面前往查看。

  external-case.refused:
    subject: "其他网站的申请未通过：{{ item }}"
    body: |
      据{{ office or "承办网站" }}报送，您的申请“{{ item }}”（申请编号 {{ number }}）未获批准或未被受理。

      原因和提出异议的途径在该网站上，可以从申请页面前往查看。

  external-case.ended:
    subject: "其他网站的申请已终止：{{ item }}"
    body: |
      据{{ office or "承办网站" }}报送，您的申请“{{ item }}”（申请编号 {{ number }}）已终止，没有作出决定。

      申请已撤回或已超过期限，详情见申请页面。

  rating.invited:
    subject: "请评价这次服务：{{ item }}"
    body: |
      您的申请“{{ item }}”（申请编号 {{ number }}）已经办完。这次服务您满意吗？

      请在申请页面给我们打分，从“非常满意”到“非常不满意”共五级，一分钟就好。您的意见会帮助我们改进。

      {% if rate_5 %}
      😀 非常满意：{{ rate_5 }}
      🙂 满意：{{ rate_4 }}
      😐 基本满意：{{ rate_3 }}
      🙁 不满意：{{ rate_2 }}
      😠 非常不满意：{{ rate_1 }}
      {% endif %}

  rating.reply-not-counted:
    subject: "您的回复未计入评价，请打开链接评价或留言"
    body: |
      回复 1 至 5 中的一个数字才计为评价，每件申请只计一次。

      您可以在申请页面评价、修改评价或给办理部门留言。

  rating.reminded:
    subject: "还想听听您的评价：{{ item }}"
    body: |
      您的申请“{{ item }}”（申请编号 {{ number }}）已经办完。如果您还没有评价，现在仍可在申请页面打分，一分钟就好。

      如果您已经匿名评价过，就不用再做什么：我们不知道是谁评价的。这件事我们不会再提醒您。

  # 给部门的留言（number 是留言编号）
  message.received:
    subject: "我们已收到您的留言"
    body: |
      您的留言 {{ number }} 已交给负责答复的部门。

      留言页面写明了最晚哪天答复，在此之前您什么都不用做。如需补充，请在该页面写下。

  message.handed-on:
    subject: "您的留言已转给负责的部门"
    body: |
      您的留言 {{ number }} 已转给负责此事的另一个部门。

      留言页面写明了部门名称和转办原因。答复期限不变，您什么都不用做。

  message.prolonged:
    subject: "您的留言需要更长时间答复"
    body: |
      部门需要更多时间处理您的留言 {{ number }}。

      留言页面写明了原因和新的答复期限，在此之前您什么都不用做。

  message.merged:
    subject: "还有人反映了同一件事"
    body: |
      还有人反映了与您的留言 {{ number }} 相同的事。部门将统一答复，届时也会通知您。

      如果您说的是另一件事，请在留言页面说明，我们会单独答复。

  message.answered:
    subject: "部门答复了您的留言"
    body: |
      部门已答复您的留言 {{ number }}。

      请在留言页面告诉我们问题是否解决；如果还有疑问，可以接着问。如果您一直没有回复，过了页面上写明的日期，留言会自动结束。

  message.corrected:
    subject: "部门更正了对您留言的答复"
    body: |
      部门更正了对您的留言 {{ number }} 的答复。

      请在留言页面查看新的答复；如果还有疑问，可以接着问。

  message.referred:
    subject: "您反映的事由其他单位负责，请看该找哪里"
    body: |
      您在留言 {{ number }} 中反映的事，我们无权处理。留言页面写明了由谁负责。

      请向该单位提出。如果我们理解有误，请在留言页面说明，留言会重新办理。

  message.closed:
    subject: "您的留言已结束"
    body: |
      您的留言 {{ number }} 已答复，此后我们没有再收到您的消息，因此已经结束。

      如果问题仍未解决，您可以随时在留言页面继续提问。

  message.published:
    subject: "您的提问和答复已公开"
    body: |
      按照您的意愿，您的留言 {{ number }} 和答复已经公开，不显示您的姓名。

      如果您不想再公开，可以在留言页面改为不公开。

  message.publication-refused:
    subject: "您的留言不予公开"
    body: |
      您希望公开留言 {{ number }}。工作人员审核后决定不予公开。

      原因写在留言页面上。给您的答复不受影响，您什么都不用做。

  # to who has the role in the department
  work.messages-inherited:
    subject: "本部门有群众留言需要接手"
    body: |
      有群众留言划转到了本部门，或者原来的审批人员已不能继续办理。答复期限不变。

      请打开“群众留言”，查看并答复。

  message.waiting:
    subject: "有一条群众留言待答复（{{ number }}）"
    body: |
      群众留言 {{ number }} 正等待本部门答复。

      请打开留言查看期限并答复；如果应由其他部门答复，请转交。

  message.dissatisfied:
    subject: "留言人认为答复没有帮助（{{ number }}）"
    body: |
      留言 {{ number }} 的留言人表示问题没有解决，或对答复不满意。

      请打开留言页面查看评价。如果还能提供帮助，请在该页面更正答复。

  message.escalated:
    subject: "留言超期未答复，请督办（{{ number }}）"
    body: |
      贵部门的留言 {{ number }} 超过期限仍未答复，工作人员在宽限的几天内也没有答复。

      请打开留言页面，看看由谁办理，并了解拖延的原因。您也可以在该页面直接答复。

  message.escalated-further:
    subject: "留言超期未答复，已督办至运维人员（{{ number }}）"
    body: |
      {{ department }}的留言 {{ number }} 超过期限仍未答复；部门已获提醒，至今没有答复。

      请联系该部门。留言内容不向运维人员显示。

  message.escalated-unattended:
    subject: "留言超期未答复，{{ department }}无人可督办（{{ number }}）"
    body: |
      {{ department }}的留言 {{ number }} 超过期限仍未答复，应由该部门的主管人员督办，但该部门没有人担任这一角色。

      请联系该部门，并指定人员担任这一角色。

  rectification.answered:
    subject: "您的评价已有答复：{{ item }}"
    body: |
      您对“{{ item }}”（申请编号 {{ number }}）表示不满意。部门已核实情况，并答复了您。

      请在“您的评价处理情况”页面查看答复。部门正在整改，整改后我们会请您确认。

  rectification.settled:
    subject: "问题解决了吗？{{ item }}"
    body: |
      您对“{{ item }}”（申请编号 {{ number }}）表示不满意。部门称已完成整改。

      请在“您的评价处理情况”页面告诉我们是否属实：点击两个按钮之一，也可以补充说明。过了页面上写明的日期没有答复，处理就会结束。

  rectification.closed:
    subject: "您的评价已经复核：{{ item }}"
    body: |
      其他部门复核了您对“{{ item }}”（申请编号 {{ number }}）的评价处理情况，并已结束处理。

      理由见“您的评价处理情况”页面。您不用做什么。

  # to the officers of the rated department. If the rating is anonymous, there is no item
  rectification.to-confirm:
    subject: "评价疑似投诉，请确认{% if item %}：{{ item }}{% endif %}"
    body: |
      贵部门收到新的评价{% if item %}（“{{ item }}”）{% endif %}，分数不是差评，但文字可能是投诉。

      请今天阅读，并确认是否按投诉处理。待处理的评价都在“差评整改”页面。

  rectification.to-verify:
    subject: "收到新的差评，请核实{% if item %}：{{ item }}{% endif %}"
    body: |
      贵部门收到新的差评{% if item %}（“{{ item }}”）{% endif %}，核实期限已经开始计算。

      请今天核实情况，然后答复评价人。待处理的评价都在“差评整改”页面。

  # to the supervisors of the reviewing department
  rectification.to-review:
    subject: "其他部门的差评等待您复核"
    body: |
      有部门对差评提出申诉，或者评价人对整改不满意。复核期限已经开始计算。

      请阅读双方的意见，并作出决定。待处理的评价都在“差评整改”页面。

  rectification.to-take-over:
    subject: "本部门有差评整改需要接手"
    body: |
      有差评整改任务划转到了本部门，或者原来的审批人员已不能继续处理。整改期限不变。

      请打开“差评整改”，继续处理。

  rectification.to-continue:
    subject: "差评已退回，请继续处理{% if item %}：{{ item }}{% endif %}"
    body: |
      有差评{% if item %}（“{{ item }}”）{% endif %}退回贵部门，新的期限已经开始计算。

      请查看退回的原因，并继续处理。待处理的评价都在“差评整改”页面。

  # to a supervisor of the department whose turn it is
  rectification.escalated:
    subject: "差评整改超期，请督办{% if item %}：{{ item }}{% endif %}"
    body: |
      有一条差评{% if item %}（“{{ item }}”）{% endif %}等待贵部门处理，期限已过。

      请打开“待办”页面的“差评整改”，最紧急的排在最前。请看看由谁负责，并了解拖延的原因。

  # to operators: it is their level
  rectification.escalated-further:
    subject: "{{ department }}差评整改超期{% if item %}：{{ item }}{% endif %}"
    body: |
      有一条差评{% if item %}（“{{ item }}”）{% endif %}等待{{ department }}处理；部门已获提醒，至今仍未处理。

      请联系该部门。评价内容不向运维人员显示。

  # to operators: nobody in the department has the role
  rectification.escalated-unattended:
    subject: "差评整改超期，{{ department }}无人可督办{% if item %}：{{ item }}{% endif %}"
    body: |
      有一条差评{% if item %}（“{{ item }}”）{% endif %}等待{{ department }}处理，期限已过，但该部门没有人担任负责督办的角色。

      请联系该部门，并指定人员担任这一角色。

  # to whoever has rated without a case: it does not say what was rated
  rater.answered:
    subject: "您的一条评价已有答复"
    body: |
      您评价过大厅的一项服务，现在有给您的答复。

      请输入评价时得到的代码，查看答复。

  rater.asked:
    subject: "您匿名评价过服务吗？"
    body: |
      有部门答复了匿名评价，并称已完成整改。我们不知道是谁评价的，所以那段时间在该部门办过事的人都会收到这条消息。

      如果您匿名评价过，请输入当时得到的代码，告诉我们是否属实。如果没有，就不用做什么。

  account.registered:
    subject: "欢迎来到政务大厅"
    body: |
      您的账号已经开通。同一个账号可在网页、手机、自助机和大厅窗口使用，无论在哪里，看到的申请和进度都一样。

      您可以从首页查找服务，开始第一次申请。

  account.details-claimed:
    subject: "有人试图使用您的信息"
    body: |
      有人试图用您的身份证号、手机号或电子邮箱办理另一个账号。操作已被拒绝，对方没有看到、也没有更改您账号里的任何信息。

      如果是您本人：您已经有账号，请直接登录；忘记密码可以找回。如果不是您本人，您什么都不用做。

  account.renamed:
    subject: "您账号的姓名已更改"
    body: |
      窗口人员核对您的证件后，已将账号的姓名改为证件上的姓名。已提交的申请不变。

      请核对姓名。如果有误，或者您没有去过窗口，请带上证件到政务大厅。

  record.read-at-counter:
    subject: "窗口人员查询了您的个人记录"
    body: |
      政务大厅的窗口人员查询了您的社保等个人记录，或打开了相关证明、查询结果。

      如果是您要求查询的，无需处理。如果不是，请在“数据使用记录”中反映，或告知政务大厅。
  company.stated:
    subject: "有人在申请中填写了您的企业：{{ item }}"
    body: |
      有人以个人名义申请“{{ item }}”，填写了您企业的统一社会信用代码。此人不是企业成员。

      我们已提示办理部门。如果此事未经企业同意，请联系政务大厅，并告知本消息的日期。
  company.invited:
    subject: "有企业邀请您为其办事"
    body: |
      请在14天内到“我的企业”中接受或拒绝。
  company.representative-replaced:
    subject: "您已不再是该企业的法定代表人"
    body: |
      平台已确认他人为该企业的法定代表人。您不能再为该企业办事，也不能查看它的申请。

      如有错误，请带身份证和营业执照到政务大厅核实。
  company.member-removed:
    subject: "您已不能再为该企业办事"
    body: |
      您已被移出企业成员，不能再查看该企业的申请。您本人的申请不受影响。

      如有错误，请联系法定代表人重新邀请您。
  company.rights-changed:
    subject: "您为该企业办事的权限已变更"
    body: |
      法定代表人或管理人员调整了您的角色或可办事项。您现在的权限可在“我的企业”查看。
  company.representative-changed:
    subject: "您所在企业的法定代表人信息已更新"
    body: |
      您可以在“我的企业”中查看所在的企业和自己的身份。如有错误，请带身份证和营业执照到政务大厅核实。
  certificate.revoked:
    subject: "您的证照已失效：{{ item }}"
    body: |
      办理部门已撤销您通过“{{ item }}”取得的证照，请不要再使用。

      如需了解原因和提出异议的办法，请带身份证件到政务大厅查询。
  mandate.agreed:
    subject: "对方已同意由您代办"
    body: |
      对方已同意您的代办请求。请打开首页，查看是谁、下一步怎么办。

      如果请求代办全部事项，且还没有到窗口核验过证件，需要先到窗口核验。
  mandate.offered:
    subject: "有人想请您代办事项"
    body: |
      请打开“代办与授权”，看看是谁、办什么事。十四天内可以在那里接受或拒绝。

      不认识的人，请不要接受。
  work.guardianship-to-check:
    subject: "有一项监护人登记等待复核"
    body: |
      另一位窗口人员登记了一项监护关系，须经第二位窗口人员复核后才生效。

      监护人出示证明原件后，请在窗口打开待复核的监护人登记，予以确认或撤销。
  account.guardian-added:
    subject: "已为您登记监护人"
    body: |
      政务大厅已为您登记一位监护人。监护人可以替您申请，并查看您的申请。您可以在“代办与授权”中查看是谁。

      如有错误，请带身份证件到政务大厅核实。
  account.co-guardian-added:
    subject: "您监护的人新增了一位监护人"
    body: |
      政务大厅为您监护的人登记了另一位监护人。您的监护人身份不变。有关其申请的通知，今后可能发给新登记的监护人。

      如果您不知情，请带身份证到政务大厅。窗口可以查到是谁，并更正错误的登记。
  account.guardianship-waiting:
    subject: "一项监护人登记等待复核"
    body: |
      您被登记为他人的监护人，或有人被登记为您的监护人。另一位窗口人员复核之前，监护人不能凭这项登记代办或查看任何信息。您可以在“代办与授权”中查看是谁。

      如果您是监护人，请带监护关系证明原件到任一政务大厅复核。如果登记有误，请带身份证件到政务大厅撤销。
  account.guardianship-countersigned:
    subject: "您的监护人登记已通过复核"
    body: |
      您的监护人登记已通过复核，现在可以在“代办与授权”中替被监护人办事。请查看其申请是否需要补正。
  account.guardianship-ended:
    subject: "一项监护人登记已撤销"
    body: |
      政务大厅撤销了您或您监护的人的一项监护人登记，该监护人不能再代办。您可以在“代办与授权”中查看自己仍然有效的登记。

      如有错误，请带身份证和监护关系证明到政务大厅核实。
  account.look-answered:
    subject: "您反映的数据使用问题已有答复"
    body: |
      审计人员已核查您反映的数据使用记录并作出答复。请在“谁查看过我的信息”中查看该条记录下的答复。

security:
  factors:
    totp: 验证器应用
    passkey: 通行密钥
    sms: 短信验证码
    mail: 邮件验证码
  changes:
    password-changed:
      subject: "您的密码已更改"
      body: "您账号的密码已更改，其他浏览器和应用均已退出登录。"
    factor-added:
      subject: "已添加登录验证方式：{{ factor }}"
      body: "您的账号添加了一种登录验证方式：{{ factor }}。"
    factor-removed:
      subject: "已移除登录验证方式：{{ factor }}"
      body: "您的账号移除了一种登录验证方式：{{ factor }}。"
    factor-copied:
      subject: "已拒绝一次登录：您的{{ factor }}可能被人复制"
      body: "有人用{{ factor }}尝试登录您的账号，这个{{ factor }}可能是复制的，我们拒绝了登录。请在安全设置中移除原来的{{ factor }}，再重新设置。"
    recovery-renewed:
      subject: "已生成新的恢复码"
      body: "您的账号生成了新的恢复码，旧的恢复码已全部失效。"
    chat-added:
      subject: "您的账号关联了新的聊天账号"
      body: "有人把一个聊天账号（例如微信）关联到了您的账号，您办事的消息也会发到那里。"
    upstream-added:
      subject: "您的账号关联了其他登录方式"
      body: "有人把其他网站的登录（例如省级平台）关联到了您的账号。以后用那个登录就能进入您的账号。"
    upstream-removed:
      subject: "您的账号移除了一种登录方式"
      body: "有人从您的账号移除了其他网站的登录，以后不能再用它登录您的账号。"
    upstream-refused:
      subject: "已拒绝一次登录您账号的请求"
      body: "其他网站提供的证件号码与您的账号不符，所以我们没有让对方登录。请用密码登录，或到窗口咨询。"
    email-changed:
      subject: "您的电子邮箱已更改"
      body: "您账号的电子邮箱已更改。原来的邮箱如已验证，也会收到本通知。"
    name-corrected:
      subject: "您账号的姓名已更正"
      body: "运维人员更正了您工作账号的姓名。由您提出的更正，视为本人操作。"
    phone-changed:
      subject: "您的手机号已更改"
      body: "您账号的手机号已更改。原来的号码如已验证，也会收到本通知。"
    new-device:
      subject: "有新的浏览器登录了您的账号"
      body: "有人用一个以前没有登录过您账号的浏览器登录了您的账号。"
    kiosk-sign-in:
      subject: "有人在自助机上登录了您的账号"
      body: "有人在自助机上用您手机收到的验证码和证件号码末尾几位登录了您的账号。"
    mandate-given:
      subject: "您的账号授权了他人为您代办"
      body: "您的账号授权了他人为您代办。您可以在“代办与授权”页面查看是谁，并终止授权。"
    recovery-begun:
      subject: "有人正在找回您的账号"
      body: "有人能收到您某个手机或邮箱的信息，并称忘记了您账号的密码。等待期过后，对方可以设置新密码；在此之前您随时可以制止。"
    recovery-ready:
      subject: "现在可以设置新密码"
      body: "您的账号正在找回，从现在起可以设置新密码。您仍可以制止。"
    recovery-link:
      subject: "请设置新密码"
      body: "等待期已过，您可以为账号设置新密码了。"
    invitation:
      subject: "您的工作账号已开通，请设置密码"
      body: "{{ platform }}已为您开通工作账号，用户名是 {{ username }}。\n\n请在{{ days }}天内打开下面的页面设置密码（或在 {{ base_url }}/join 输入邀请码 {{ code }}）。链接只能使用一次。切勿转给他人：拿到链接的人都能使用您的账号。"
      sms: "{{ platform }}已为您开通工作账号，用户名是 {{ username }}。请在{{ days }}天内设置密码：{{ link }} 切勿将此链接告诉任何人。"
    recovery-cancelled:
      subject: "账号找回已停止"
      body: "您账号的找回已停止，密码和其他设置均未改变。"
    password-recovered:
      subject: "您的账号已找回"
      body: "您的账号已通过找回设置了新密码，所有浏览器和应用均已退出登录。"
    refused:
      subject: "为保护您的账号，密码已停用"
      body: "有人表示您账号的一次变动不是本人操作。所有浏览器和应用均已退出登录，原密码已失效。请在登录页面选择“忘记密码”设置新密码，或到大厅窗口办理。工作人员请联系运维人员。"
    other:
      subject: "您的账号有一条安全提醒"
      body: "您的账号有一项涉及安全的操作。"
  more:
    none: ""
    inbox: "如果是您本人操作，无需理会。如果不是，请立即在这里说明：所有浏览器和应用都会退出登录，能撤销的变动会撤销。"
    refuse: "如果是您本人操作，无需理会。如果不是，请打开下面的页面并确认（或在 {{ base_url }}/not-me 输入 {{ code }}）。确认后所有浏览器和应用都会退出登录，能撤销的变动会撤销，密码停用，直到您设置新密码。"
    stop: "如果是您本人操作，无需理会。如果不是，请打开下面的页面制止（或在 {{ base_url }}/not-me 输入 {{ code }}），也可以直接登录。"
    object: "如果是您本人操作，无需理会。如果不是，请打开下面的页面，确认不是您本人（或在 {{ base_url }}/not-me 输入 {{ code }}）。之后，任何人都不能再凭邮件或短信设置新密码，只有查验过您身份证件的窗口人员才能帮您找回账号。"
    link: "请在三天内打开下面的页面（或在 {{ base_url }}/recover/link 输入 {{ code }}）。切勿告诉任何人：工作人员绝不会向您索要。"

# 短信，供接受任意文本的服务商使用。变量：code、minutes；subject（变动内容）、link
sms:
  counter: "详情请带身份证到政务大厅窗口查询。"
  code: "您的验证码是{{ code }}，{{ minutes }}分钟内有效。请勿告诉任何人。"
  notice: "{{ subject }}。如非本人操作，请打开 {{ link }}"
  recovery: "{{ subject }}：{{ link }} 切勿将此链接告诉任何人。"
  taken: "此号码已有账号，我们没有发送验证码。您的账号？请直接登录。不是您的？请改用邮箱，或到大厅窗口办理。"
  request: "有人请您同意由其代您办事。请打开 {{ link }} 看看是谁、办什么事。不认识的人，请不要同意。"
  mandate-offer: "有人想请您代办事项。请在十四天内用本号码登录或注册后查看：{{ link }} 不认识的人，请不要接受。"
  closed: "您的账号已注销，已有的证照仍然有效。如需找回证照，或非本人操作，请带身份证到政务大厅。"
  rate: "也可直接回复数字评价：5 非常满意，4 满意，3 基本满意，2 不满意，1 非常不满意。回复不匿名。"

# 汇总多条通知的邮件。变量：count、news（标题和链接）
digest:
  subject: "您有 {{ count }} 条新进展"
  body: |
    上次给您写信以来，有以下新进展：

    {{ news }}

    您的站内消息：

# 每个工作日发给工作人员的一封邮件，列出上次以来督办的全部事项。标题的变量：count。`parts` 说明其下各项应如何处理。各项的变量：kind（case、
# message、rectification）、item（事项名称）、days（超期的工作日数）、officer（办理人；无人办理时为 none）。给运维人员的还有 department 和 number。
work-digest:
  subject: "超期督办：今天有 {{ count }} 项需要您处理"
  body: |
    {{ parts }}

    {{ "在这里为人员指定角色：" if is_for_operators else "您的待办：" }}
  entry: >-
    {% if department %}{{ department }}：{% endif %}
    {%- if kind == "message" %}留言{% elif kind == "rectification" %}差评{{ "（" ~ item ~ "）" if item }}{% else %}{{ item }}{% endif %}
    {%- if number %}（{{ number }}）{% endif %}
    {%- if days %}，已超期 {{ days }} 个工作日{% endif %}
    {%- if officer %}，办理人：{{ officer }}{% elif officer is none %}，无人办理{% endif %}
  parts:
    case.escalated: 贵部门的以下办件已经超期。请向办理人了解拖延的原因。您可以在办件页面改派。
    work.escalated: 以下办件由您办理，超期已久，已报告主管人员。请优先办理；如有困难，请向主管人员说明原因。
    work.escalating: 以下办件由您办理，请优先处理：今天仍未作出决定的，将报告主管人员；尚未受理的，今天受理即可。
    work.escalating-department: 贵部门的以下办件还没有人认领。请打开其中一件并认领：今天仍未作出决定的，将报告主管人员；尚未受理的，今天受理即可。
    message.escalated: 以下给贵部门的留言未能按时答复。请了解拖延的原因，您也可以直接答复。
    rectification.escalated: 以下差评等待贵部门处理的时间过长。请看看由谁负责，并了解拖延的原因。
    escalated-further: 有关部门已获提醒，以下事项至今仍未办完。请联系这些部门。具体内容不向运维人员显示。
    escalated-unattended: 以下事项已超期，但有关部门无人担任应接收提醒的角色。请联系该部门，并指定人员担任这一角色。

# 可以关闭的邮件的最后一行。变量：link
choices: "选择接收哪些通知、多久接收一次：{{ link }}"

# 服务事项变更时向公众发布的条目。变量：item（事项名称）、what（changes 中的若干项）
item-change:
  title: "{item}：办事指南有变化"
  text: "这项服务有以下变化：{what}。最新内容请看服务页面。"
  separator: "、"
  changes:
    procedure: 办理流程
    documents: 所需材料
    limits: 办理时限
    fee: 收费
    other: 服务说明

# the last line of a bulletin that is also posted to WeChat
bulletin-post:
  more: 全文、附件、视频及后续更正，请点击“阅读原文”查看。

agent:
  subject: 代办
  body: 这是您可以代办的事项，申请人本人也会收到这条消息。

closed:
  subject: "您的账号已注销"
  body: |
    您的账号已注销，身份信息已经删除。

    已有的证照仍然有效。如需转入新账号，请重新注册，再带身份证件到政务大厅办理。如非本人注销，也请到政务大厅。

    {{ platform }}
    本邮件由系统自动发送，请勿回复。

booking:
  agent: 这是您为他人办理的预约。
  visit: |
    {% if address %}
    地址：{{ address }}

    {% endif %}
    预约码：{{ code }}

    请带上身份证，以及工作人员要求补交的材料。下面如列有材料，请一并带上原件。

    {% for name, status in documents if status == "bring" %}
    - {{ name }}
    {% endfor %}
    {% for name, status in documents if status == "if-needed" %}
    {% if loop.first %}

    符合情形时才需要：

    {% endif %}
    - {{ name }}
    {% endfor %}
  other-times: |
    发信时以下时间还可以预约：

    {% for time in times %}
    - {{ time }}
    {% endfor %}
