# 每種事件一則：標題與內文，站內訊息與郵件共用。可用變數：number 辦件編號、item 事項名稱、link 辦件頁面。傳送時才知道、站內訊息中為空的變數：
# missing 需補交內容的清單，每行一項，until 截止日期，by 同一日期的月和日（用於標題），due 承諾辦結日期，checked_by 材料核對截止日期，delivery 領取方式（download、counter、post），valid_until 證照有效期。
# 郵件在內文前後加上稱呼與說明（mail），另有變數 name（稱呼，可為空）與 body（內文）。
mail: |
  {{ name ~ "，您好：" if name else "您好：" }}

  {{ body }}

  {{ link }}
  {% if progress %}

  不用登入，看看辦到哪一步：{{ progress }}
  {% endif %}

  {{ platform }}
  本電郵由系統自動發出，請勿直接回覆。

# a one-time code, by mail. Variables: code, minutes
code:
  subject: "驗證碼：{{ code }}"
  body: |
    您的驗證碼是 {{ code }}，{{ minutes }} 分鐘內有效，只能使用一次。

    請在您索取驗證碼的頁面上輸入，切勿告訴任何人：工作人員絕不會向您索取驗證碼。如果您沒有索取驗證碼，毋須理會本電郵。

    {{ platform }}
    本電郵由系統自動發出，請勿回覆。

# 地址已有帳號時，代替驗證碼發出的電郵
taken:
  subject: "此電郵地址已有帳號"
  body: |
    有人想用這個電郵地址開立或綁定自己的帳號，並索取了驗證碼。此地址已有帳號，所以沒有發出驗證碼。

    如果是您本人：請返回原來的頁面直接登入。忘記密碼時，請在登入頁面選擇「忘記密碼」。

    如果這是別人的帳號：請改用其他電郵地址或手機號碼，也可以到大廳窗口辦理。

    如果您沒有索取驗證碼，毋須理會本電郵。您帳號中的資料沒有被查看，也沒有被更改。

    {{ platform }}
    本電郵由系統自動發出，請勿回覆。

# 每封郵件的 HTML 部分：頂部的平台名稱，以及連結按鈕上的文字
html:
  platform: OneHall
  button: 開啟頁面

# 有人替申請人辦理時，放在正文第一段之後的一句。變數：name 代辦人的姓名
helped:
  case.submitted: "{{ name }}代您提交了這份申請。"
  case.corrected: "{{ name }}代您補充了這份申請。"
  case.supplied: "{{ name }}代您補交了材料。"
  case.withdrawn: "{{ name }}代您撤回了這份申請。"
  other: "這件事由{{ name }}代您辦理。"

# added to the reminder of a licence whose legal deadline is known. Variables: until, by
renewal:
  ahead-subject: "請最遲於{{ by }}申請續期"
  ahead: "依照規定，續期申請最遲應於{{ until }}提交。"
  passed-subject: "續期申請期限（{{ by }}）已過"
  passed: "申請續期的法定期限是{{ until }}，現已過期。如果還沒有申請，請立即申請。辦理部門可能要求您重新申請許可。"

# for WeChat, which shows 20 characters: replaces each subject that needs more to say what has happened
short-subjects:
  case.correction-requested: "請{% if by %}在{{ by }}前{% endif %}補充材料：{{ item }}"
  case.provisionally-accepted: "已開始辦理，請{% if by %}在{{ by }}前{% endif %}補材料：{{ item }}"
  reminder.answer-due: "還缺材料，請{% if by %}在{{ by }}前{% endif %}補交：{{ item }}"
  reminder.certificate-ending: "您的證照即將到期：{{ item }}"
  ticket.unavailable: 預約已取消，請另選時間
  ticket.withdrawn: 事項停辦，預約已取消
  ticket.relocated: 大廳地址有變，預約仍有效
  ticket.hall-closed: "大廳關閉，已取消{{ starts_at }}"

events:
  case.submitted:
    subject: "已收到您的申請：{{ item }}"
    body: |
      我們已收到您「{{ item }}」的申請，申請編號 {{ number }}。

      工作人員會先核對申請：齊全就開始辦理；如果還缺甚麼，會{% if checked_by %}在{{ checked_by }}前{% endif %}一次告訴您全部內容。材料還沒有交齊的，請在申請頁面補交，齊全後才開始辦理。

      進度隨時可在申請頁面查看，有消息我們也會告訴您。

  case.accepted:
    subject: "您的申請材料齊全，已開始辦理：{{ item }}"
    body: |
      您「{{ item }}」的申請（申請編號 {{ number }}）材料齊全，已經開始辦理。

      {% if step %}
      下一步需要您完成：{{ step }}。怎樣做，請見申請頁面。
      {% elif later_step %}
      {% if due %}
      我們承諾在{{ due }}前給您結果。

      {% endif %}
      之後還有一步需要您完成：{{ later_step }}。到時我們會通知您，等您的時間不計入辦理期限。
      {% elif due %}
      我們承諾在{{ due }}前給您結果，在此之前您不用再做甚麼。
      {% else %}
      需要您配合或者有了結果，我們都會馬上告訴您。
      {% endif %}

  case.correction-requested:
    subject: "您的申請需要補充材料{% if by %}，請在{{ by }}前補交{% endif %}：{{ item }}"
    body: |
      您「{{ item }}」的申請（申請編號 {{ number }}）還缺一些內容，需要您補充或更正。

      {{ missing }}

      {% if until %}
      請在{{ until }}前在申請頁面或到窗口補充。如果到期沒有收到，申請會終止，您需要重新申請。
      {% else %}
      請開啟申請頁面，那裏一次列出了需要補充或更正的全部內容。您提交後，我們繼續辦理，不用重新申請。
      {% endif %}

  case.photo-requested:
    subject: "證照上需要您的相片：{{ item }}"
    body: |
      您「{{ item }}」的申請（申請編號 {{ number }}）只差一張相片，相片會印在證照上。

      您可以到窗口拍照，也可以在申請頁面上載相片。申請不會因此終止，也不用重新申請。

  question.asked:
    subject: "工作人員有個問題想問您：{{ item }}"
    body: |
      關於您「{{ item }}」的申請（申請編號 {{ number }}），工作人員有個問題想問您。

      請打開申請查看並回覆，也可以打電話或到窗口回覆。申請照常辦理。

  question.answered:
    subject: "已收到您的回覆：{{ item }}"
    body: |
      已收到您對「{{ item }}」申請（申請編號 {{ number }}）的回覆，您可以在申請頁面查看。

  case.corrected:
    subject: "已收到您補充的內容：{{ item }}"
    body: |
      您為「{{ item }}」（申請編號 {{ number }}）補充的內容我們收到了，會繼續辦理。

      {% if step %}
      下一步需要您完成：{{ step }}。怎樣做，請見申請頁面。
      {% else %}
      您現在不用再做甚麼，有新的進展我們會告訴您。
      {% endif %}

  case.approved:
    subject: "您的申請批准了：{{ item }}"
    body: |
      您「{{ item }}」的申請（申請編號 {{ number }}）已經批准。

      {% if collection == "payment" %}
      款項由辦理部門發放，您不用到窗口領取證件。決定書可以在申請頁面下載。
      {% elif collection == "to-send" %}
      紙本證照將送到您提交申請的大廳。現在不用去，送到後我們會另行通知您。
      {% elif collection == "post" %}
      結果將郵寄給您，不用來大廳。
      {% elif collection == "unannounced" %}
      辦理結果可以在申請頁面下載。如有證件需要領取，辦好後我們會另行通知您。
      {% elif "download" in delivery and "counter" in delivery %}
      您現在就可以在申請頁面下載結果，也可以帶上身份證明文件到窗口領取。
      {% elif "download" in delivery %}
      您現在就可以在申請頁面下載結果。
      {% elif "counter" in delivery %}
      請帶上身份證明文件到窗口領取結果。
      {% elif "post" in delivery %}
      結果將郵寄給您，您不用再做甚麼。
      {% else %}
      結果和接下來要做的，請見申請頁面。
      {% endif %}
      {% if collect_at and "counter" in delivery %}

      領取地點：{{ collect_at }}
      {% endif %}

  case.answered:
    subject: "您的查詢已有答覆：{{ item }}"
    body: |
      您「{{ item }}」的查詢（申請編號 {{ number }}）已有答覆。

      能否在網上查看，請見申請頁面。也可以帶上身份證明文件到窗口領取。

  case.acknowledged:
    subject: "您的回執已出具：{{ item }}"
    body: |
      您提交的「{{ item }}」（申請編號 {{ number }}）已由辦理部門登記。

      回執可以在申請頁面下載，不用到窗口領取。

  collection.announced:
    subject: "可以來領取了：{{ item }}"
    body: |
      您「{{ item }}」（申請編號 {{ number }}）的辦理結果已經可以領取。

      請帶上身份證明文件到窗口領取，地點和時間見申請頁面。
      {% if collect_at %}

      領取地點：{{ collect_at }}
      {% endif %}

  case.refused:
    subject: "您的申請沒有批准：{{ item }}"
    body: |
      很遺憾，您「{{ item }}」的申請（申請編號 {{ number }}）沒有批准。

      理由寫在申請頁面上，也可以帶身份證件到窗口查詢。條件具備後，您可以再次申請。

      如果您不同意，申請頁面上寫明了可以怎麼辦。

  case.withdrawn:
    subject: "您的申請已撤回：{{ item }}"
    body: |
      「{{ item }}」的申請（申請編號 {{ number }}）已經撤回，不再辦理。

      日後需要時，歡迎隨時再次申請。

  case.escalated:
    subject: "辦件逾期，請督辦：{{ item }}（{{ number }}）"
    body: |
      貴部門的辦件 {{ number }}（「{{ item }}」）已超過承諾辦結時限，審批人員在寬限的幾天內也沒有辦結。

      請開啟辦件頁面，看看由誰辦理，並了解延誤的原因。您也可以在該頁面改派。需要您督辦的全部辦件，見「待辦」頁面的「督辦」一欄。

  case.escalated-further:
    subject: "辦件逾期，已督辦至運維人員：{{ item }}（{{ number }}）"
    body: |
      {{ department }}的辦件 {{ number }}（「{{ item }}」）已超過承諾辦結時限；部門已獲提醒，至今仍未辦結。

      請聯絡該部門。辦件內容不向運維人員顯示。

  case.escalated-unattended:
    subject: "辦件逾期，{{ department }}無人可督辦：{{ item }}（{{ number }}）"
    body: |
      {{ department }}的辦件 {{ number }}（「{{ item }}」）已超過承諾辦結時限，應由該部門的主管人員督辦，但該部門沒有人擔任這一角色。

      請聯絡該部門，並指定人員擔任這一角色。

  # to the officer who has the case in hand, on the last working day before others are told
  work.escalating:
    subject: "請在今天辦理：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 由您辦理。如果今天仍未作出決定，將報告主管人員；尚未受理的，今天受理即可。

      請優先辦理。如果無法辦理，請在辦件頁面指派給同事。

  # to the officers of the department if nobody has the case in hand: not in the inbox
  work.escalating-department:
    subject: "還沒有人認領，不能再等：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 還沒有人認領。如果今天仍未作出決定，將報告主管人員；尚未受理的，今天受理即可。

      請打開辦件並認領。

  # to the officer who has the case in hand
  work.escalated:
    subject: "辦件逾期，已報告主管人員：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 由您辦理，逾期已久，已報告主管人員。

      請優先辦理；如有困難，請向主管人員說明原因。

  # to the officer that a case was assigned to
  work.given:
    subject: "有一件辦件交給您辦理：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 已交給您辦理。

      辦理期限和已提交的材料在辦件頁面上。如果不應由您辦理，請在該頁面退回或者轉交同事。

  # to the officer that several cases were assigned to at once. `number` is how many
  work.webhook-failed:
    subject: "本部門的系統有事件未送達：{{ number }}"
    body: |
      訂閱 {{ number }} 的部分事件推送了一天仍未成功，平台已停止重試。本部門的系統可能缺少辦件，或者狀態沒有更新。

      請告知系統的負責人。修復後，請開啟該訂閱，重新傳送全部失敗事件。本次故障不再逐條通知。

  work.copies-remain:
    subject: "請清除本部門系統中的副本：{{ item }}（{{ number }}）"
    body: |
      兩名審批人員已清除「{{ item }}」辦件 {{ number }} 中的檔案或文字。

      本部門的業務系統或檔案系統如取得過該辦件，仍會留有副本。請在辦件的「清除檔案或文字」頁面查看清除了哪些內容，並通知系統的負責人一併清除。

  work.staff-added:
    subject: "本部門人員帳戶有變動"
    body: |
      有人獲得了本部門的角色，或運維人員更正或重設了帳戶、重新發放了邀請。

      請核對名單。如發現不是本部門人員，或本人並未申請變更，請告知審計人員，並要求停用該帳戶。

  work.offer-list-to-sign:
    subject: "請審核免申即享名單：{{ item }}"
    body: |
      一位同事上載了「{{ item }}」的免申即享名單，須經簽發人批准後才會生效。

      有多名簽發人的，一人批准即可。

  work.signing-rule-eased:
    subject: "本單位的簽發規則有變更"
    body: |
      有主管減少了部分決定的經手人數、將事項交由本部門業務系統辦理、恢復了自動審批、不再指定您為簽發人，或將本人指定為審核人或簽發人。

      請查看簽發規則。此前申報的辦件仍須經過原有的環節。

  work.unstaffed:
    subject: "「{{ item }}」沒有審批人員"
    body: |
      {{ department }}的「{{ item }}」沒有審批人員，同一區劃的其他事項也可能如此。辦理時限仍在計算。

      請聯繫平台運維人員指定審批人員。

  work.unstaffed-further:
    subject: "「{{ item }}」沒有審批人員"
    body: |
      {{ department }}的「{{ item }}」沒有審批人員，同一區劃的其他事項也可能如此。辦理時限仍在計算。

      請指定審批人員，或為該辦理單位指定承接部門。運行 onehall doctor 可查看涉及的事項。

  work.inherited:
    subject: "本部門有辦件需要接手"
    body: |
      有辦件劃轉到了本部門，或者原來的審批人員已不能繼續辦理。辦理期限不變。

      請打開待辦，認領還沒有人辦理的辦件，或者指派給同事。

  work.shared:
    subject: "有 {{ number }} 件辦件交由您辦理"
    body: |
      有 {{ number }} 件辦件已交由您辦理。待辦中列出了這些辦件，最先到期的排在最前。

      如果不應由您辦理，請在辦件頁面退回或者轉交同事。

  # to the officers of the department that a case was passed to
  work.given-department:
    subject: "有一件辦件轉到您的部門：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 已轉到您的部門，還沒有人認領。

      辦理期限不變。請在辦件頁面認領，或者指派給同事。

  work.review-wanted:
    subject: "請審核：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 已由承辦人提交審核。

      請查看後報送簽發，或退回承辦人。有多名審核人的，一人審核即可。

  work.signature-wanted:
    subject: "請簽發：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 等待您簽發。

      請查看後簽發，或退回承辦人。有多名簽發人的，一人簽發即可。

  work.proposal-urgent:
    subject: "請在今天審核或簽發：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 仍在等待您審核或簽發，辦理期限即將屆滿或已經屆滿。

      請在今天處理。簽發之前，辦理時限照常計算。

  work.proposal-returned:
    subject: "擬辦決定被退回：{{ item }}（{{ number }}）"
    body: |
      您就「{{ item }}」的辦件 {{ number }} 提交的擬辦決定已被退回。

      退回意見在辦件頁面上，請修改後重新提交。辦理時限照常計算。

  work.proposal-void:
    subject: "擬辦決定已失效：{{ item }}（{{ number }}）"
    body: |
      您就「{{ item }}」的辦件 {{ number }} 提交擬辦決定後，情況發生了變化，該決定已無法簽發。

      請核對辦件。仍需作出決定的，請重新提交。

  work.confirmation-wanted:
    subject: "請確認是否收回決定：{{ item }}（{{ number }}）"
    body: |
      一位同事提請收回「{{ item }}」的辦件 {{ number }} 的決定，需要簽發人確認。

      請在辦件頁面查看理由，再決定是否同意。有多名簽發人的，一人確認即可。

  work.proposal-returned-department:
    subject: "擬辦決定被退回，待認領：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 的擬辦決定已被退回。

      該辦件目前沒有承辦人，請認領後重新提交。辦理時限照常計算。

  work.proposal-void-department:
    subject: "擬辦決定已失效，待認領：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 情況有變，擬辦決定已無法簽發。

      該辦件目前沒有承辦人，請認領後重新提交。辦理時限照常計算。

  work.signer-lacking:
    subject: "無人可以審核或簽發：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 正在等待審核或簽發，但沒有人能處理：尚未指定人員，或者指定的人員已經離崗、經辦過其他環節或與辦件有關。

      請增加審核人或簽發人。辦理時限照常計算。

  # to the officer who is asked for an opinion on a case
  work.opinion-wanted:
    subject: "有同事徵求您的意見：{{ item }}（{{ number }}）"
    body: |
      同事就「{{ item }}」的辦件 {{ number }} 徵求您的意見。

      問題和答覆期限在辦件頁面上。辦件仍由同事辦理。

  # to the officers of the department that is asked
  work.opinion-wanted-department:
    subject: "有部門徵求您部門的意見：{{ item }}（{{ number }}）"
    body: |
      其他部門就「{{ item }}」的辦件 {{ number }} 徵求您部門的意見。

      問題和答覆期限在辦件頁面上，由部門中任何一人答覆即可。辦件仍由對方部門辦理。

  work.item-review-wanted:
    subject: "事項的修改等待審核：{{ item }}"
    body: |
      同事提交了「{{ item }}」的修改。

      請查看改了甚麼，同意發佈或者退回。有一位同事審核即可。

  work.item-published:
    subject: "事項的修改已發佈：{{ item }}"
    body: |
      「{{ item }}」的修改已通過審核並發佈。

      在辦的辦件仍按原來的版本辦理。

  work.bulletin-submitted:
    subject: "有一則公告待審核"
    body: |
      同事起草了一則公告，須由其他人審核後才能發佈。

      請閱讀公告，審核通過，或寫明原因後退回。

  work.bulletin-returned:
    subject: "您撰寫的公告被退回"
    body: |
      同事退回了您撰寫的公告，這一稿沒有發佈。

      請開啟公告查看退回原因，改好後重新提交。

  work.item-returned:
    subject: "事項的修改被退回：{{ item }}"
    body: |
      同事退回了「{{ item }}」的修改。

      請查看退回原因，改好後重新提交。

  work.item-failed:
    subject: "事項的修改未能發佈：{{ item }}"
    body: |
      「{{ item }}」的修改沒有通過發佈前的再次檢查，因此沒有發佈。

      草稿還在。請查看原因，改好後重新提交。

  work.opinion-given:
    subject: "徵求的意見已有答覆：{{ item }}（{{ number }}）"
    body: |
      就「{{ item }}」的辦件 {{ number }} 徵求的意見，對方已經答覆。

      請在辦件頁面查看答覆。

  work.opinion-missed:
    subject: "徵求的意見沒有如期答覆：{{ item }}（{{ number }}）"
    body: |
      就「{{ item }}」的辦件 {{ number }} 徵求的意見，到期仍沒有答覆。

      請打開辦件，直接作出決定，或者重新徵求意見。

  # to whoever was asked
  work.opinion-ended:
    subject: "徵求意見已結束，無需答覆：{{ item }}（{{ number }}）"
    body: |
      此前就「{{ item }}」的辦件 {{ number }} 向您徵求意見。現在問題已撤回、已過答覆期限，或者辦件已經結束。

      您不用再答覆。

  work.opinion-ended-department:
    subject: "向本部門徵求意見已結束：{{ item }}（{{ number }}）"
    body: |
      此前就「{{ item }}」的辦件 {{ number }} 向本部門徵求意見。現在本部門已有人答覆、問題已撤回、已過答覆期限，或者辦件已經結束。

      不用再答覆。

  # the applicant has withdrawn the case, so nobody has to go there
  work.call-wanted:
    subject: "請聯絡申請人：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 有重要通知沒有送達申請人。

      請按辦件頁面的提示告知申請人，並記錄通話或多次聯絡不果的情況。需要補交材料的，記錄之前不計算補交期限。

  work.call-wanted-department:
    subject: "請聯絡申請人：{{ item }}（{{ number }}）"
    body: |
      您部門「{{ item }}」的辦件 {{ number }} 有重要通知沒有送達申請人。

      請按辦件頁面的提示告知申請人，並記錄通話或多次聯絡不果的情況。需要補交材料的，記錄之前不計算補交期限。

  work.appointment-off:
    subject: "辦件已撤回，約定的見面取消：{{ item }}（{{ number }}）"
    body: |
      申請人已撤回「{{ item }}」的辦件 {{ number }}，原來約定的見面取消。

      請轉告準備參加的人員。

  work.appointment-off-department:
    subject: "辦件已撤回，約定的見面取消：{{ item }}（{{ number }}）"
    body: |
      申請人已撤回您部門「{{ item }}」的辦件 {{ number }}，原來約定的見面取消。

      請轉告準備參加的人員。

  work.renewal-due:
    subject: "請在證照到期前作出決定：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 由您辦理。該延續申請已按期提出，原證照將在十個工作天內到期。屆時仍待部門決定的，視為准予延續（《行政許可法》第五十條）。

      請打開辦件查看到期日。辦件本身的辦理時限不影響這一日期。

  work.renewal-due-department:
    subject: "您部門有一件延續申請須盡快決定：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 是按期提出的延續申請，原證照將在十個工作天內到期。屆時仍待部門決定的，視為准予延續（《行政許可法》第五十條）。

      請打開辦件，查看到期日和承辦人。

  work.seal-refused:
    subject: "辦理結果未能蓋章：{{ item }}（{{ number }}）"
    body: |
      電子印章系統拒絕為「{{ item }}」的辦件 {{ number }} 的辦理結果蓋章，申請人目前只能下載未蓋章的文書。

      請打開辦理結果查看原因，排除後按「立即重試」。申請人急需的，請提供加蓋實體印章的紙本。

  work.seal-refused-department:
    subject: "辦理結果未能蓋章：{{ item }}（{{ number }}）"
    body: |
      電子印章系統拒絕為「{{ item }}」的辦件 {{ number }} 的辦理結果蓋章，申請人目前只能下載未蓋章的文書。

      請打開辦理結果查看原因，排除後按「立即重試」。申請人急需的，請提供加蓋實體印章的紙本。

  work.seals-refused:
    subject: "電子印章系統拒絕蓋章"
    body: |
      電子印章系統拒絕為文書蓋章或撤銷印章。受影響的數量和原因見平台運行頁面。

      請聯絡該系統的運維單位排除原因（如證書過期），再在該頁面按「立即重試」。否則平台第一天每小時至少重試一次，之後每天重試一次。

  work.payment-unconfirmed:
    subject: "請先核實再支付：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 已通過介面批准，但有提示未經確認，可能重複給付。

      請在支付前打開辦件，查看這些提示。

  work.basis-lost:
    subject: "辦件所依據的批准已失效：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 屬於「一件事」聯辦。它所依據的另一事項原已批准，現在這項批准已不再有效。

      請打開辦件，查看是哪一事項，以及您可以怎樣處理。

  work.basis-lost-department:
    subject: "您部門有一件辦件所依據的批准已失效：{{ item }}（{{ number }}）"
    body: |
      「{{ item }}」的辦件 {{ number }} 屬於「一件事」聯辦。它所依據的另一事項原已批准，現在這項批准已不再有效。該辦件目前沒有人認領。

      請打開辦件，查看是哪一事項，以及部門可以怎樣處理。

  ticket.booked:
    subject: "已預約{{ starts_at }}：{{ item }}"
    body: |
      請於 {{ starts_at }} 到{{ hall }}辦理「{{ item }}」。

      請在「我的預約」中查看要帶的材料，也可以改期或取消。

  ticket.moved:
    subject: "預約已改到{{ starts_at }}：{{ item }}"
    body: |
      請於 {{ starts_at }} 到{{ hall }}辦理「{{ item }}」。

      請在「我的預約」中查看要帶的材料，也可以改期或取消。

  ticket.tomorrow:
    subject: "預約提醒，{{ starts_at }}：{{ item }}"
    body: |
      請於 {{ starts_at }} 到{{ hall }}辦理「{{ item }}」。

      請在「我的預約」中查看要帶的材料，也可以改期或取消。

  ticket.cancelled:
    subject: "已取消{{ starts_at }}的預約：{{ item }}"
    body: |
      您 {{ starts_at }} 在{{ hall }}辦理「{{ item }}」的預約已取消。

      您可以重新預約，也可以直接到大廳取號。

  ticket.hall-closed:
    subject: "大廳關閉，已取消{{ starts_at }}的預約，請另選時間：{{ item }}"
    body: |
      很抱歉，{{ hall }}當天臨時關閉，您 {{ starts_at }} 辦理「{{ item }}」的預約已取消。

      請在「我的預約」中另選時間。

  ticket.unavailable:
    subject: "已取消{{ starts_at }}的預約，請另選時間：{{ item }}"
    body: |
      很抱歉，{{ hall }}調整了辦公時間或窗口，您 {{ starts_at }} 辦理「{{ item }}」的預約已取消。

      請在「我的預約」中另選時間。

  ticket.withdrawn:
    subject: "事項停辦，已取消{{ starts_at }}的預約：{{ item }}"
    body: |
      很抱歉，「{{ item }}」已停止辦理，您 {{ starts_at }} 在{{ hall }}的預約已取消。

      如有替代事項，可在原事項頁面查看。

  ticket.relocated:
    subject: "大廳地址有變，{{ starts_at }}的預約仍有效：{{ item }}"
    body: |
      {{ hall }}的地址有變。您 {{ starts_at }} 辦理「{{ item }}」的預約仍然有效。

      出發前請在「我的預約」中查看新地址。

  ticket.near:
    subject: "快輪到您了，{{ queue_number }}：{{ item }}"
    body: |
      您辦理「{{ item }}」的號碼是 {{ queue_number }}。

      請回到等候區，留意叫號。

  ticket.called:
    subject: "請 {{ queue_number }} 到 {{ counter }} 號窗口：{{ item }}"
    body: |
      請 {{ queue_number }} 到 {{ counter }} 號窗口辦理「{{ item }}」。

      請準備好證件。

  reminder.apply-now:
    subject: "今天起可以申請了：{{ item }}"
    body: |
      您請我們提醒您：從今天起，您可以申請「{{ item }}」了。

      我們已經知道的內容會替您填好。準備好材料，幾分鐘就能辦完。

  offer.made:
    subject: "免申即享，請您確認：{{ item }}"
    body: |
      「{{ item }}」的名單上有您，不用申請。請登入查看內容和截止日期，並確認領取；也可以帶身份證件到任一窗口確認。

      確認不收費。我們不會索取銀行密碼，也不會要求您付款。

  draft.expiring:
    subject: "草稿將於三天後刪除：{{ item }}"
    body: |
      您有一份「{{ item }}」的申請尚未填妥，已有一段時間沒有更改。草稿仍未提交，也沒有人看過。

      草稿將於三天後刪除。如需保留，請在「我的申請」頁面開啟並儲存，或者直接提交。如果同一件事已經另外申請過，就不需要這份草稿了。

  draft.item-withdrawn:
    subject: "這項服務已下線，草稿不能再提交：{{ item }}"
    body: |
      「{{ item }}」已經下線，您還沒有提交的草稿不能再提交。已經提交的申請照常辦理。

      {% if successor %}
      如果還需要辦理，請改為申請新的服務「{{ successor }}」。
      {% else %}
      如果還需要辦理，請向政務大廳查詢。
      {% endif %}

      草稿到期後會自動刪除，您不需要處理。

  draft.expired:
    subject: "草稿已刪除：{{ item }}"
    body: |
      您的一份「{{ item }}」申請草稿30天沒有更改，一直未有提交，現已連同附件一併刪除。

      您可隨時重新申請。
  case.provisionally-accepted:
    subject: "您的申請已開始辦理，還有材料{% if by %}請在{{ by }}前補交{% else %}需要補交{% endif %}：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）主要材料齊全，已經開始辦理，其餘材料可以以後補交。

      {{ missing }}

      {% if until %}
      請在{{ until }}前在申請頁面或到窗口補交。如果到期沒有收到，申請會終止。
      {% else %}
      還缺哪些材料、最遲哪天補交，請見申請頁面。如果到期沒有收到，申請會終止。
      {% endif %}

  case.supplied:
    subject: "您補交的材料已收到：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）所缺材料我們收到了，會繼續辦理。

      {% if step %}
      下一步需要您完成：{{ step }}。怎樣做，請見申請頁面。
      {% else %}
      現在您不用再做甚麼。有新進展我們會通知您。
      {% endif %}

  case.not-accepted:
    subject: "您的申請不能辦理：{{ item }}"
    body: |
      很抱歉，您申請的「{{ item }}」（申請編號 {{ number }}）不能辦理。

      理由請見申請頁面，也可以帶身份證件到窗口查詢。條件具備後，您可以再次申請。

      如果您不同意，申請頁面上寫明了可以怎麼辦。

  case.suspended:
    subject: "您的申請已暫停辦理：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）因法律規定的原因暫停辦理，暫停的時間不計入辦理期限。

      原因請見申請頁面。恢復辦理時我們會通知您。

  # the case is suspended for a site visit, a hearing or the like. `place` and `who` are what the office has written
  case.appointment-made:
    subject: "與您約定了{% if by %}{{ by }}{% endif %}見面：{{ item }}"
    body: |
      辦理您的「{{ item }}」申請（{{ number }}），需要與您約定時間見面。

      時間：{{ until }}{% if time %} {{ time }}{% endif %}

      {% if place %}
      地點：{{ place }}
      {% if who %}

      參加人員：{{ who }}
      {% endif %}
      {% else %}
      地點和參加人員請在申請頁面查看。
      {% endif %}

      如果您來不了，請盡早致電我們。恢復辦理之前，這段時間不計入辦理期限。

  case.appointment-moved:
    subject: "約定的見面有變化{% if by %}，現為{{ by }}{% endif %}：{{ item }}"
    body: |
      您的「{{ item }}」申請（{{ number }}）約定的見面有變化，以這次通知為準：

      時間：{{ until }}{% if time %} {{ time }}{% endif %}

      {% if place %}
      地點：{{ place }}
      {% if who %}

      參加人員：{{ who }}
      {% endif %}
      {% else %}
      地點和參加人員請在申請頁面查看。
      {% endif %}

      需要帶甚麼等說明，請打開申請查看。

      如果您來不了，請盡早致電我們。

  case.appointment-off:
    subject: "約定的見面已取消：{{ item }}"
    body: |
      您的「{{ item }}」申請（{{ number }}）{% if until %}原定{{ until }}的{% endif %}見面已取消，您不用來了。

      後續辦理情況請打開申請查看。

  case.resumed:
    subject: "您的申請已恢復辦理：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）已恢復辦理，期限從剩餘時間繼續計算。

      {% if step %}
      下一步需要您完成：{{ step }}。怎樣做，請見申請頁面。
      {% else %}
      現在您不用做甚麼。有結果我們會通知您。
      {% endif %}

  case.delegated:
    subject: "您的申請已轉給其他部門：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）已轉由另一部門辦理，原期限不變。

      是哪個部門、由誰轉出，請見申請頁面。您不用再跑一趟。
      {% if office %}

      現在的辦理部門：{{ office }}
      {% endif %}

  case.passed-on:
    subject: "您的材料正在轉送：{{ item }}"
    body: |
      您的「{{ item }}」（申請編號 {{ number }}）的材料或者辦理結果正在大廳與辦理部門之間轉送。

      申請頁面寫明送的是甚麼、從哪裏送到哪裏。{% if not step %}您現在不需要做甚麼。{% endif %}

  case.papers-returned:
    subject: "您的材料已退回大廳：{{ item }}"
    body: |
      辦理部門把您的「{{ item }}」（申請編號 {{ number }}）的材料退回了大廳。

      申請頁面寫明原因。大廳會繼續處理，需要您補充時會告訴您。

  case.transferred:
    subject: "您的申請已轉到負責的部門：{{ item }}"
    body: |
      您的「{{ item }}」（申請編號 {{ number }}）已經轉到負責的部門辦理，承諾的期限不變。

      申請頁面寫明轉到哪裏以及原因。您不需要重新申請。
      {% if office %}

      現在的辦理部門：{{ office }}
      {% endif %}

  case.delivered:
    subject: "辦理結果已下載、領取或寄出：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）的辦理結果已經下載、領取或寄出。

      具體方式請見申請頁面。如果是郵寄，需要幾天。如果您一直沒有收到，請聯絡辦理部門。

  work.delivery-undone:
    subject: "您的辦理結果仍可領取：{{ item }}"
    body: |
      窗口曾誤記您已經領取「{{ item }}」（申請編號 {{ number }}）的辦理結果，現在已經更正。

      辦理結果仍然有效。請按申請頁面上的說明領取。如果您其實已經領到，請聯絡辦理部門。

  case.result-revoked:
    subject: "您的證照或決定書已失效：{{ item }}"
    body: |
      辦理部門已宣佈您申請的「{{ item }}」（申請編號 {{ number }}）的證照或決定書失效。

      原因請見申請頁面。即日起，任何人查驗都會得知其已失效。

      如果您不同意，申請頁面上寫明了可以怎麼辦。

  case.evidence-answered:
    subject: "請查看調取證明的結果：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）所需的一份證明，簽發機構已經答覆。

      請在申請頁面查看。調取到的證明，您確認之後我們才會使用；沒有調取到的，頁面上寫明了怎麼辦。

  case.evidence-overdue:
    subject: "為您調取的證明沒有按時收到：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）所需的一份證明，簽發機構沒有按時答覆。

      您可以在申請頁面自行提交，也可以繼續等待。

  case.limit-extended:
    subject: "您的申請延期辦理：{{ item }}"
    body: |
      您申請的「{{ item }}」（{{ number }}）不能在規定期限內作出決定，已依法延長辦理期限。

      延期理由和新的辦結日期，請查看申請頁面上的告知書。您無需辦理任何手續。

  case.limit-moved:
    subject: "您的申請日期有變：{{ item }}"
    body: |
      我們重新計算了工作天，您申請的「{{ item }}」（申請編號 {{ number }}）的日期有變。例如，公布了新的放假安排，或者我們的通知沒有及時送達您，就會重新計算。

      {% if until %}
      請在{{ until }}前（含當日）提交我們要求補充的內容。
      {% endif %}

      {% if checked_by %}
      我們會在{{ checked_by }}前告訴您材料是否齊全。
      {% elif due %}
      我們承諾在{{ due }}前作出決定。
      {% endif %}

      最新日期請見申請頁面。

  case.lapsed:
    subject: "沒有按時收到材料，您的申請已終止：{{ item }}"
    body: |
      您申請的「{{ item }}」（申請編號 {{ number }}）在規定日期前沒有收到您的材料，辦理已終止。

      您可以隨時重新申請。如果您有正當理由，也可以請部門覆查。

  case.reopened:
    subject: "您的申請已重新辦理：{{ item }}"
    body: |
      經覆查，您申請的「{{ item }}」（申請編號 {{ number }}）原決定已撤回，我們正在重新辦理。

      {% if step %}
      下一步需要您完成：{{ step }}。怎樣做，請見申請頁面。
      {% else %}
      現在您不用做甚麼。有新的決定我們會通知您。
      {% endif %}

  case.reopened-revoked:
    subject: "經覆查，您的證照或決定書已失效：{{ item }}"
    body: |
      經覆查，您申請的「{{ item }}」（申請編號 {{ number }}）原決定已撤回，申請將重新辦理。

      覆查前發給您的證照或決定書已失效，請不要再使用。沒有以前的證照因此恢復有效。

      原因請見申請頁面。新的決定我們會另行通知您。

  case.reopened-restored:
    subject: "您的新證照已失效，原證照恢復有效：{{ item }}"
    body: |
      經覆查，您申請的「{{ item }}」（申請編號 {{ number }}）原准予決定已撤回，申請將重新辦理。

      覆查前發給您的證照或決定書已失效，請不要再使用。您的上一份證照恢復有效，可以在「我的證照」中查看它和它的有效期。

      原因請見申請頁面。新的決定我們會另行通知您。

  case.result-revoked-restored:
    subject: "您的新證照已失效，原證照恢復有效：{{ item }}"
    body: |
      辦理部門已宣佈您申請的「{{ item }}」（申請編號 {{ number }}）的證照失效，請不要再使用。

      您的上一份證照恢復有效，可以在「我的證照」中查看它和它的有效期。

      原因請見申請頁面。如果您不同意，申請頁面上寫明了可以怎麼辦。

  reminder.answer-due:
    subject: "您的申請還缺材料，請{% if by %}在{{ by }}前{% else %}盡快{% endif %}補交：{{ item }}"
    body: |
      您的申請「{{ item }}」（{{ number }}）還在等您補交材料。

      {{ missing }}

      {% if until %}
      請在{{ until }}前在申請頁面或到窗口補交。如果到期沒有收到，申請會終止，您需要重新申請。
      {% else %}
      請在這幾天內在申請頁面或到窗口補交，否則申請會終止。
      {% endif %}

  reminder.appointment:
    subject: "提醒：{% if by %}{{ by }}{% endif %}與您約好見面：{{ item }}"
    body: |
      請不要忘記您的「{{ item }}」申請（{{ number }}）約定的見面。

      時間：{{ until }}{% if time %} {{ time }}{% endif %}

      {% if place %}
      地點：{{ place }}
      {% if who %}

      參加人員：{{ who }}
      {% endif %}
      {% else %}
      地點和參加人員請在申請頁面查看。
      {% endif %}

      如果您來不了，請今天致電我們。

  # step: its name, only in what is sent
  reminder.step-due:
    subject: "您的申請正在等您辦理下一步：{{ item }}"
    body: |
      您「{{ item }}」的申請（申請編號 {{ number }}），下一步需要您來完成{% if step %}：{{ step }}{% endif %}。

      請打開申請，按頁面提示辦理。這一步確認完成後，我們繼續辦理。等待期間，辦理期限暫停計算。

  joint.part-not-begun:
    subject: "這個事項不會開始辦理：{{ item }}"
    body: |
      「{{ item }}」是您的申請（申請編號 {{ number }}）中的一個事項。它以另一個事項獲得批准為前提，而那個事項沒有獲得批准，所以不會開始辦理。

      原因和其他事項的情況，請在申請頁面查看。只有那個事項經覆核獲得批准，這個事項才會開始辦理。否則，請在具備條件後重新申請。

  reminder.result-waiting:
    subject: "您的辦理結果還未領取：{{ item }}"
    body: |
      「{{ item }}」（申請編號 {{ number }}）的結果已經辦好一個星期了。

      {% if "download" in delivery %}
      請在申請頁面下載，或者帶上身份證明文件到窗口領取。
      {% else %}
      請帶上身份證明文件到窗口領取。
      {% endif %}
      {% if collect_at %}

      領取地點：{{ collect_at }}
      {% endif %}

  reminder.certificate-ending:
    subject: "您的證照{% if valid_until %}將於{{ valid_until }}到期{% else %}即將到期{% endif %}：{{ item }}"
    body: |
      「{{ item }}」（申請編號 {{ number }}）發給您的證照{% if valid_until %}有效期到{{ valid_until }}為止{% else %}即將到期，現在可以續期{% endif %}。

      如果您還需要這份證照，請及時辦理新證：開啟申請頁面，從那裏開始辦理。

  external-case.submitted:
    subject: "其他網站已收到申請：{{ item }}"
    body: |
      據{{ office or "承辦網站" }}報送，您的申請「{{ item }}」（申請編號 {{ number }}）已提交。

      您可以在「我的申請」中查看進度。

  external-case.changed:
    subject: "其他網站的申請有新進展：{{ item }}"
    body: |
      據{{ office or "承辦網站" }}報送，您的申請「{{ item }}」（申請編號 {{ number }}）有了新進展。

      請在申請頁面查看最新狀態。

  external-case.needs-applicant:
    subject: "請到其他網站補充材料：{{ item }}"
    body: |
      據{{ office or "承辦網站" }}報送，您的申請「{{ item }}」（申請編號 {{ number }}）還需要補充材料。

      請從申請頁面前往該網站，查看缺甚麼、何時之前補交。

  external-case.approved:
    subject: "其他網站已批准申請：{{ item }}"
    body: |
      據{{ office or "承辦網站" }}報送，您的申請「{{ item }}」（申請編號 {{ number }}）已獲批准。

      辦理結果在該網站上，可以從申請頁面前往查看。

  external-case.refused:
    subject: "其他網站的申請未通過：{{ item }}"
    body: |
      據{{ office or "承辦網站" }}報送，您的申請「{{ item }}」（申請編號 {{ number }}）未獲批准或未被受理。

      原因和提出異議的途徑在該網站上，可以從申請頁面前往查看。

  external-case.ended:
    subject: "其他網站的申請已終止：{{ item }}"
    body: |
      據{{ office or "承辦網站" }}報送，您的申請「{{ item }}」（申請編號 {{ number }}）已終止，沒有作出決定。

      申請已撤回或已超過期限，詳情見申請頁面。

  rating.invited:
    subject: "請評價這次服務：{{ item }}"
    body: |
      您的申請「{{ item }}」（申請編號 {{ number }}）已經辦完。這次服務您滿意嗎？

      請在申請頁面為我們評分，從「非常滿意」到「非常不滿意」共五級，一分鐘就好。您的意見會幫助我們改進。

      {% if rate_5 %}
      😀 非常滿意：{{ rate_5 }}
      🙂 滿意：{{ rate_4 }}
      😐 基本滿意：{{ rate_3 }}
      🙁 不滿意：{{ rate_2 }}
      😠 非常不滿意：{{ rate_1 }}
      {% endif %}

  rating.reply-not-counted:
    subject: "您的回覆未計入評價，請打開連結評價或留言"
    body: |
      回覆 1 至 5 中的一個數字才計為評價，每件申請只計一次。

      您可以在申請頁面評價、修改評價或給辦理部門留言。

  rating.reminded:
    subject: "還想聽聽您的評價：{{ item }}"
    body: |
      您的申請「{{ item }}」（申請編號 {{ number }}）已經辦完。如果您還沒有評價，現在仍可在申請頁面評分，一分鐘就好。

      如果您已經匿名評價過，就不用再做甚麼：我們不知道是誰評價的。這件事我們不會再提醒您。

  # 給部門的留言（number 是留言編號）
  message.received:
    subject: "我們已收到您的留言"
    body: |
      您的留言 {{ number }} 已交給負責答覆的部門。

      留言頁面寫明了最遲哪天答覆，在此之前您不用做任何事。如需補充，請在該頁面寫下。

  message.handed-on:
    subject: "您的留言已轉交負責的部門"
    body: |
      您的留言 {{ number }} 已轉交負責此事的另一個部門。

      留言頁面寫明了部門名稱和轉交原因。答覆期限不變，您不用做任何事。

  message.prolonged:
    subject: "您的留言需要更長時間答覆"
    body: |
      部門需要更多時間處理您的留言 {{ number }}。

      留言頁面寫明了原因和新的答覆期限，在此之前您不用做任何事。

  message.merged:
    subject: "還有人反映了同一件事"
    body: |
      還有人反映了與您的留言 {{ number }} 相同的事。部門將統一答覆，屆時也會通知您。

      如果您說的是另一件事，請在留言頁面說明，我們會另行答覆。

  message.answered:
    subject: "部門答覆了您的留言"
    body: |
      部門已答覆您的留言 {{ number }}。

      請在留言頁面告訴我們問題是否解決；如果還有疑問，可以繼續提問。如果您一直沒有回覆，過了頁面上寫明的日期，留言會自動結束。

  message.corrected:
    subject: "部門更正了對您留言的答覆"
    body: |
      部門更正了對您的留言 {{ number }} 的答覆。

      請在留言頁面查看新的答覆；如果還有疑問，可以繼續提問。

  message.referred:
    subject: "您反映的事由其他單位負責，請看該找哪裏"
    body: |
      您在留言 {{ number }} 中反映的事，我們無權處理。留言頁面寫明了由誰負責。

      請向該單位提出。如果我們理解有誤，請在留言頁面說明，留言會重新處理。

  message.closed:
    subject: "您的留言已結束"
    body: |
      您的留言 {{ number }} 已答覆，此後我們沒有再收到您的消息，因此已經結束。

      如果問題仍未解決，您可以隨時在留言頁面繼續提問。

  message.published:
    subject: "您的提問和答覆已公開"
    body: |
      按照您的意願，您的留言 {{ number }} 和答覆已經公開，不顯示您的姓名。

      如果您不想再公開，可以在留言頁面改為不公開。

  message.publication-refused:
    subject: "您的留言不予公開"
    body: |
      您希望公開留言 {{ number }}。工作人員審核後決定不予公開。

      原因寫在留言頁面上。給您的答覆不受影響，您不用做任何事。

  # to who has the role in the department
  work.messages-inherited:
    subject: "本部門有留言需要接手"
    body: |
      有留言劃轉到了本部門，或者原來的審批人員已不能繼續辦理。答覆期限不變。

      請打開留言列表，查看並答覆。

  message.waiting:
    subject: "有一則留言待答覆（{{ number }}）"
    body: |
      留言 {{ number }} 正等待本部門答覆。

      請打開留言查看期限並答覆；如果應由其他部門答覆，請轉交。

  message.dissatisfied:
    subject: "留言人認為答覆沒有幫助（{{ number }}）"
    body: |
      留言 {{ number }} 的留言人表示問題沒有解決，或對答覆不滿意。

      請開啟留言頁面查看評價。如果還能提供幫助，請在該頁面更正答覆。

  message.escalated:
    subject: "留言逾期未答覆，請督辦（{{ number }}）"
    body: |
      貴部門的留言 {{ number }} 超過期限仍未答覆，工作人員在寬限的幾天內也沒有答覆。

      請開啟留言頁面，看看由誰辦理，並了解延誤的原因。您也可以在該頁面直接答覆。

  message.escalated-further:
    subject: "留言逾期未答覆，已督辦至運維人員（{{ number }}）"
    body: |
      {{ department }}的留言 {{ number }} 超過期限仍未答覆；部門已獲提醒，至今沒有答覆。

      請聯絡該部門。留言內容不向運維人員顯示。

  message.escalated-unattended:
    subject: "留言逾期未答覆，{{ department }}無人可督辦（{{ number }}）"
    body: |
      {{ department }}的留言 {{ number }} 超過期限仍未答覆，應由該部門的主管人員督辦，但該部門沒有人擔任這一角色。

      請聯絡該部門，並指定人員擔任這一角色。

  rectification.answered:
    subject: "您的評價已有答覆：{{ item }}"
    body: |
      您對「{{ item }}」（申請編號 {{ number }}）表示不滿意。部門已核實情況，並答覆了您。

      請在「您的評價處理情況」頁面查看答覆。部門正在整改，整改後我們會請您確認。

  rectification.settled:
    subject: "問題解決了嗎？{{ item }}"
    body: |
      您對「{{ item }}」（申請編號 {{ number }}）表示不滿意。部門稱已完成整改。

      請在「您的評價處理情況」頁面告訴我們是否屬實：選擇兩個按鈕之一，也可以補充說明。過了頁面上寫明的日期沒有答覆，處理就會結束。

  rectification.closed:
    subject: "您的評價已經覆核：{{ item }}"
    body: |
      其他部門覆核了您對「{{ item }}」（申請編號 {{ number }}）的評價處理情況，並已結束處理。

      理由見「您的評價處理情況」頁面。您不用做甚麼。

  # to the officers of the rated department. If the rating is anonymous, there is no item
  rectification.to-confirm:
    subject: "評價疑似投訴，請確認{% if item %}：{{ item }}{% endif %}"
    body: |
      貴部門收到新的評價{% if item %}（「{{ item }}」）{% endif %}，分數不是差評，但文字可能是投訴。

      請今天閱讀，並確認是否按投訴處理。待處理的評價都在「差評整改」頁面。

  rectification.to-verify:
    subject: "收到新的差評，請核實{% if item %}：{{ item }}{% endif %}"
    body: |
      貴部門收到新的差評{% if item %}（「{{ item }}」）{% endif %}，核實期限已經開始計算。

      請今天核實情況，然後答覆評價人。待處理的評價都在「差評整改」頁面。

  # to the supervisors of the reviewing department
  rectification.to-review:
    subject: "其他部門的差評等待您覆核"
    body: |
      有部門對差評提出申訴，或者評價人對整改不滿意。覆核期限已經開始計算。

      請閱讀雙方的意見，並作出決定。待處理的評價都在「差評整改」頁面。

  rectification.to-take-over:
    subject: "本部門有差評整改需要接手"
    body: |
      有差評整改任務劃轉到了本部門，或者原來的審批人員已不能繼續處理。整改期限不變。

      請打開「差評整改」，繼續處理。

  rectification.to-continue:
    subject: "差評已退回，請繼續處理{% if item %}：{{ item }}{% endif %}"
    body: |
      有差評{% if item %}（「{{ item }}」）{% endif %}退回貴部門，新的期限已經開始計算。

      請查看退回的原因，並繼續處理。待處理的評價都在「差評整改」頁面。

  # to a supervisor of the department whose turn it is
  rectification.escalated:
    subject: "差評整改逾期，請督辦{% if item %}：{{ item }}{% endif %}"
    body: |
      有一條差評{% if item %}（「{{ item }}」）{% endif %}等待貴部門處理，期限已過。

      請開啟「待辦」頁面的「差評整改」，最緊急的排在最前。請看看由誰負責，並了解延誤的原因。

  # to operators: it is their level
  rectification.escalated-further:
    subject: "{{ department }}差評整改逾期{% if item %}：{{ item }}{% endif %}"
    body: |
      有一條差評{% if item %}（「{{ item }}」）{% endif %}等待{{ department }}處理；部門已獲提醒，至今仍未處理。

      請聯絡該部門。評價內容不向運維人員顯示。

  # to operators: nobody in the department has the role
  rectification.escalated-unattended:
    subject: "差評整改逾期，{{ department }}無人可督辦{% if item %}：{{ item }}{% endif %}"
    body: |
      有一條差評{% if item %}（「{{ item }}」）{% endif %}等待{{ department }}處理，期限已過，但該部門沒有人擔任負責督辦的角色。

      請聯絡該部門，並指定人員擔任這一角色。

  # to whoever has rated without a case: it does not say what was rated
  rater.answered:
    subject: "您的一條評價已有答覆"
    body: |
      您評價過大廳的一項服務，現在有給您的答覆。

      請輸入評價時得到的代碼，查看答覆。

  rater.asked:
    subject: "您匿名評價過服務嗎？"
    body: |
      有部門答覆了匿名評價，並稱已完成整改。我們不知道是誰評價的，所以那段時間在該部門辦過事的人都會收到這條訊息。

      如果您匿名評價過，請輸入當時得到的代碼，告訴我們是否屬實。如果沒有，就不用做甚麼。

  account.registered:
    subject: "歡迎來到政務大廳"
    body: |
      您的帳號已經開通。同一個帳號可在網頁、手機、自助機和大廳窗口使用，無論在哪裏，看到的申請和進度都一樣。

      您可以從首頁查找服務，開始第一次申請。

  account.details-claimed:
    subject: "有人試圖使用您的資料"
    body: |
      有人試圖以您的身份證號碼、手機號碼或電郵地址辦理另一個帳號。操作已被拒絕，對方沒有看到、也沒有更改您帳號內的任何資料。

      如果是您本人：您已經有帳號，請直接登入；忘記密碼可以找回。如果不是您本人，您不用做任何事。

  account.renamed:
    subject: "您帳號的姓名已更改"
    body: |
      窗口人員核對您的證件後，已將帳號的姓名改為證件上的姓名。已提交的申請不變。

      請核對姓名。如果有誤，或者您沒有去過窗口，請帶同證件到政務大廳。

  record.read-at-counter:
    subject: "窗口人員查詢了您的個人記錄"
    body: |
      政務大廳的窗口人員查詢了您的社保等個人記錄，或開啟了相關證明、查詢結果。

      如果是您要求查詢的，無需處理。如果不是，請在「資料使用記錄」中反映，或告知政務大廳。
  company.stated:
    subject: "有人在申請中填寫了您的企業：{{ item }}"
    body: |
      有人以個人名義申請「{{ item }}」，填寫了您企業的統一社會信用代碼。此人不是企業成員。

      我們已提示辦理部門。如果此事未經企業同意，請聯絡政務大廳，並告知本訊息的日期。
  company.invited:
    subject: "有企業邀請您為其辦事"
    body: |
      請在14天內到「我的企業」中接受或拒絕。
  company.representative-replaced:
    subject: "您已不再是該企業的法定代表人"
    body: |
      平台已確認他人為該企業的法定代表人。您不能再為該企業辦事，也不能查看它的申請。

      如有錯誤，請帶身份證和營業執照到政務大廳核實。
  company.member-removed:
    subject: "您已不能再為該企業辦事"
    body: |
      您已被移出企業成員，不能再查看該企業的申請。您本人的申請不受影響。

      如有錯誤，請聯絡法定代表人重新邀請您。
  company.rights-changed:
    subject: "您為該企業辦事的權限已變更"
    body: |
      法定代表人或管理人員調整了您的角色或可辦事項。您現在的權限可在「我的企業」查看。
  company.representative-changed:
    subject: "您所在企業的法定代表人資料已更新"
    body: |
      您可以在「我的企業」中查看所在的企業和自己的身份。如有錯誤，請帶身份證和營業執照到政務大廳核實。
  certificate.revoked:
    subject: "您的證照已失效：{{ item }}"
    body: |
      辦理部門已撤銷您透過「{{ item }}」取得的證照，請不要再使用。

      如需了解原因和提出異議的辦法，請帶身份證件到政務大廳查詢。
  mandate.agreed:
    subject: "對方已同意由您代辦"
    body: |
      對方已同意您的代辦請求。請開啟首頁，查看是誰、下一步怎麼辦。

      如果請求代辦全部事項，且還沒有到窗口核驗過證件，需要先到窗口核驗。
  mandate.offered:
    subject: "有人想請您代辦事項"
    body: |
      請開啟「代辦與授權」，看看是誰、辦甚麼事。十四天內可以在那裏接受或拒絕。

      不認識的人，請不要接受。
  work.guardianship-to-check:
    subject: "有一項監護人登記等待覆核"
    body: |
      另一位窗口人員登記了一項監護關係，須經第二位窗口人員覆核後才生效。

      監護人出示證明原件後，請在窗口開啟待覆核的監護人登記，予以確認或撤銷。
  account.guardian-added:
    subject: "已為您登記監護人"
    body: |
      政務大廳已為您登記一位監護人。監護人可以替您申請，並查看您的申請。您可以在「代辦與授權」中查看是誰。

      如有錯誤，請帶身份證件到政務大廳核實。
  account.co-guardian-added:
    subject: "您監護的人新增了一位監護人"
    body: |
      政務大廳為您監護的人登記了另一位監護人。您的監護人身份不變。有關其申請的通知，今後可能發給新登記的監護人。

      如果您不知情，請帶身份證到政務大廳。窗口可以查到是誰，並更正錯誤的登記。
  account.guardianship-waiting:
    subject: "一項監護人登記等待覆核"
    body: |
      您被登記為他人的監護人，或有人被登記為您的監護人。另一位窗口人員覆核之前，監護人不能憑這項登記代辦或查看任何資訊。您可以在「代辦與授權」中查看是誰。

      如果您是監護人，請帶監護關係證明原件到任一政務大廳覆核。如果登記有誤，請帶身份證件到政務大廳撤銷。
  account.guardianship-countersigned:
    subject: "您的監護人登記已通過覆核"
    body: |
      您的監護人登記已通過覆核，現在可以在「代辦與授權」中替被監護人辦事。請查看其申請是否需要補正。
  account.guardianship-ended:
    subject: "一項監護人登記已撤銷"
    body: |
      政務大廳撤銷了您或您監護的人的一項監護人登記，該監護人不能再代辦。您可以在「代辦與授權」中查看自己仍然有效的登記。

      如有錯誤，請帶身份證和監護關係證明到政務大廳核實。
  account.look-answered:
    subject: "您反映的資料使用問題已有答覆"
    body: |
      審計人員已查核您反映的資料使用記錄並作出答覆。請在「誰查看過我的資料」中查看該筆記錄下的答覆。

security:
  factors:
    totp: 驗證器應用程式
    passkey: 通行密鑰
    sms: 短訊驗證碼
    mail: 電郵驗證碼
  changes:
    password-changed:
      subject: "您的密碼已更改"
      body: "您帳號的密碼已更改，其他瀏覽器和應用程式均已登出。"
    factor-added:
      subject: "已新增登入驗證方式：{{ factor }}"
      body: "您的帳號新增了一種登入驗證方式：{{ factor }}。"
    factor-removed:
      subject: "已移除登入驗證方式：{{ factor }}"
      body: "您的帳號移除了一種登入驗證方式：{{ factor }}。"
    factor-copied:
      subject: "已拒絕一次登入：您的{{ factor }}可能被人複製"
      body: "有人以{{ factor }}嘗試登入您的帳號，這個{{ factor }}可能是複製的，我們拒絕了登入。請在安全設定中移除原來的{{ factor }}，再重新設定。"
    recovery-renewed:
      subject: "已產生新的復原碼"
      body: "您的帳號產生了新的復原碼，舊的復原碼已全部失效。"
    chat-added:
      subject: "您的帳號連結了新的聊天帳號"
      body: "有人把一個聊天帳號（例如微信）連結到您的帳號，您辦事的訊息也會傳送到那裏。"
    upstream-added:
      subject: "您的帳號連結了其他登入方式"
      body: "有人把其他網站的登入（例如省級平台）連結到了您的帳號。以後用那個登入就能進入您的帳號。"
    upstream-removed:
      subject: "您的帳號移除了一種登入方式"
      body: "有人從您的帳號移除了其他網站的登入，以後不能再用它登入您的帳號。"
    upstream-refused:
      subject: "已拒絕一次登入您帳號的要求"
      body: "其他網站提供的證件號碼與您的帳號不符，所以我們沒有讓對方登入。請以密碼登入，或到窗口查詢。"
    email-changed:
      subject: "您的電郵地址已更改"
      body: "您帳號的電郵地址已更改。原來的電郵如已驗證，也會收到本通知。"
    name-corrected:
      subject: "您帳號的姓名已更正"
      body: "運維人員更正了您工作帳號的姓名。由您提出的更正，視為本人操作。"
    phone-changed:
      subject: "您的手機號碼已更改"
      body: "您帳號的手機號碼已更改。原來的號碼如已驗證，也會收到本通知。"
    new-device:
      subject: "有新的瀏覽器登入了您的帳號"
      body: "有人使用一個從未登入過您帳號的瀏覽器登入了您的帳號。"
    kiosk-sign-in:
      subject: "有人在自助機上登入了您的帳號"
      body: "有人在自助機上用您手機收到的驗證碼和證件號碼末尾幾位登入了您的帳號。"
    mandate-given:
      subject: "您的帳號授權了他人為您代辦"
      body: "您的帳號授權了他人為您代辦。您可以在「代辦與授權」頁面查看是誰，並終止授權。"
    recovery-begun:
      subject: "有人正在找回您的帳號"
      body: "有人能收到您某個手機或電郵的訊息，並稱忘記了您帳號的密碼。等候期過後，對方可以設定新密碼；在此之前您隨時可以制止。"
    recovery-ready:
      subject: "現在可以設定新密碼"
      body: "您的帳號正在找回，由現在起可以設定新密碼。您仍可以制止。"
    recovery-link:
      subject: "請設定新密碼"
      body: "等候期已過，您可以為帳號設定新密碼了。"
    invitation:
      subject: "您的工作帳號已開通，請設定密碼"
      body: "{{ platform }}已為您開通工作帳號，用戶名稱是 {{ username }}。\n\n請在{{ days }}天內開啟下面的頁面設定密碼（或在 {{ base_url }}/join 輸入邀請碼 {{ code }}）。連結只能使用一次。切勿轉給他人：取得連結的人都能使用您的帳號。"
      sms: "{{ platform }}已為您開通工作帳號，用戶名稱是 {{ username }}。請在{{ days }}天內設定密碼：{{ link }} 切勿將此連結告訴任何人。"
    recovery-cancelled:
      subject: "帳號找回已停止"
      body: "您帳號的找回已停止，密碼和其他設定均沒有改變。"
    password-recovered:
      subject: "您的帳號已找回"
      body: "您的帳號已透過找回設定了新密碼，所有瀏覽器和應用程式均已登出。"
    refused:
      subject: "為保護您的帳號，密碼已停用"
      body: "有人表示您帳號的一次變動並非本人操作。所有瀏覽器和應用程式均已登出，原密碼已失效。請在登入頁面選擇「忘記密碼」設定新密碼，或到大廳窗口辦理。工作人員請聯絡運維人員。"
    other:
      subject: "您的帳號有一則安全提醒"
      body: "您的帳號有一項涉及安全的操作。"
  more:
    none: ""
    inbox: "如果是您本人操作，毋須理會。如果不是，請立即在這裏說明：所有瀏覽器和應用程式都會登出，可以撤銷的變動會撤銷。"
    refuse: "如果是您本人操作，毋須理會。如果不是，請開啟下面的頁面並確認（或在 {{ base_url }}/not-me 輸入 {{ code }}）。確認後所有瀏覽器和應用程式都會登出，可以撤銷的變動會撤銷，密碼停用，直至您設定新密碼。"
    stop: "如果是您本人操作，毋須理會。如果不是，請開啟下面的頁面制止（或在 {{ base_url }}/not-me 輸入 {{ code }}），也可以直接登入。"
    object: "如果是您本人操作，毋須理會。如果不是，請開啟下面的頁面，確認不是您本人（或在 {{ base_url }}/not-me 輸入 {{ code }}）。之後，任何人都不能再憑電郵或短訊設定新密碼，只有查驗過您身份證件的窗口人員才能幫您找回帳號。"
    link: "請在三天內開啟下面的頁面（或在 {{ base_url }}/recover/link 輸入 {{ code }}）。切勿告訴任何人：工作人員絕不會向您索取。"

# 短訊，供接受任意文字的服務商使用。變數：code、minutes；subject（變動內容）、link
sms:
  counter: "詳情請帶身份證到政務大廳窗口查詢。"
  code: "您的驗證碼是{{ code }}，{{ minutes }}分鐘內有效。切勿告訴任何人。"
  notice: "{{ subject }}。如非本人操作，請開啟 {{ link }}"
  recovery: "{{ subject }}：{{ link }} 切勿將此連結告訴任何人。"
  taken: "此號碼已有帳號，我們沒有發出驗證碼。您的帳號？請直接登入。不是您的？請改用電郵，或到大廳窗口辦理。"
  request: "有人請您同意由其代您辦事。請開啟 {{ link }} 看看是誰、辦甚麼事。不認識的人，請不要同意。"
  mandate-offer: "有人想請您代辦事項。請在十四天內用本號碼登入或註冊後查看：{{ link }} 不認識的人，請不要接受。"
  closed: "您的帳號已註銷，已有的證照仍然有效。如需找回證照，或非本人操作，請帶身份證到政務大廳。"
  rate: "也可直接回覆數字評價：5 非常滿意，4 滿意，3 基本滿意，2 不滿意，1 非常不滿意。回覆不匿名。"

# 彙總多則通知的電郵。變數：count、news（標題和連結）
digest:
  subject: "您有 {{ count }} 項新進展"
  body: |
    上次給您寫信以來，有以下新進展：

    {{ news }}

    您的站內訊息：

# 每個工作天發給工作人員的一封電郵，列出上次以來督辦的全部事項。標題的變數：count。`parts` 說明其下各項應如何處理。各項的變數：kind（case、
# message、rectification）、item（事項名稱）、days（逾期的工作天數）、officer（辦理人；無人辦理時為 none）。給運維人員的還有 department 和 number。
work-digest:
  subject: "逾期督辦：今天有 {{ count }} 項需要您處理"
  body: |
    {{ parts }}

    {{ "在這裏為人員指定角色：" if is_for_operators else "您的待辦：" }}
  entry: >-
    {% if department %}{{ department }}：{% endif %}
    {%- if kind == "message" %}留言{% elif kind == "rectification" %}差評{{ "（" ~ item ~ "）" if item }}{% else %}{{ item }}{% endif %}
    {%- if number %}（{{ number }}）{% endif %}
    {%- if days %}，已逾期 {{ days }} 個工作天{% endif %}
    {%- if officer %}，辦理人：{{ officer }}{% elif officer is none %}，無人辦理{% endif %}
  parts:
    case.escalated: 貴部門的以下辦件已經逾期。請向辦理人了解延誤的原因。您可以在辦件頁面改派。
    work.escalated: 以下辦件由您辦理，逾期已久，已報告主管人員。請優先辦理；如有困難，請向主管人員說明原因。
    work.escalating: 以下辦件由您辦理，請優先處理：今天仍未作出決定的，將報告主管人員；尚未受理的，今天受理即可。
    work.escalating-department: 貴部門的以下辦件還沒有人認領。請打開其中一件並認領：今天仍未作出決定的，將報告主管人員；尚未受理的，今天受理即可。
    message.escalated: 以下給貴部門的留言未能按時答覆。請了解延誤的原因，您也可以直接答覆。
    rectification.escalated: 以下差評等待貴部門處理的時間過長。請看看由誰負責，並了解延誤的原因。
    escalated-further: 有關部門已獲提醒，以下事項至今仍未辦完。請聯絡這些部門。具體內容不向運維人員顯示。
    escalated-unattended: 以下事項已逾期，但有關部門無人擔任應接收提醒的角色。請聯絡該部門，並指定人員擔任這一角色。

# 可以關閉的電郵的最後一行。變數：link
choices: "選擇接收哪些通知、多久接收一次：{{ link }}"

# 服務事項變更時向公眾發佈的條目。變數：item（事項名稱）、what（changes 中的若干項）
item-change:
  title: "{item}：辦事指南有變化"
  text: "這項服務有以下變化：{what}。最新內容請看服務頁面。"
  separator: "、"
  changes:
    procedure: 辦理流程
    documents: 所需材料
    limits: 辦理時限
    fee: 收費
    other: 服務說明

# the last line of a bulletin that is also posted to WeChat
bulletin-post:
  more: 全文、附件、影片及後續更正，請點選「閱讀原文」查看。

agent:
  subject: 代辦
  body: 這是您可以代辦的事項，申請人本人也會收到這條訊息。

closed:
  subject: "您的帳號已註銷"
  body: |
    您的帳號已註銷，身份資料已經刪除。

    已有的證照仍然有效。如需轉入新帳號，請重新註冊，再帶身份證件到政務大廳辦理。如非本人註銷，也請到政務大廳。

    {{ platform }}
    本電郵由系統自動發出，請勿回覆。

booking:
  agent: 這是您為他人辦理的預約。
  visit: |
    {% if address %}
    地址：{{ address }}

    {% endif %}
    預約碼：{{ code }}

    請帶上身份證，以及工作人員要求補交的材料。下面如列有材料，請一併帶上原件。

    {% for name, status in documents if status == "bring" %}
    - {{ name }}
    {% endfor %}
    {% for name, status in documents if status == "if-needed" %}
    {% if loop.first %}

    符合情形時才需要：

    {% endif %}
    - {{ name }}
    {% endfor %}
  other-times: |
    發信時以下時間還可以預約：

    {% for time in times %}
    - {{ time }}
    {% endfor %}
