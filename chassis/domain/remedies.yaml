# Issued decisions are printed from the first eight texts again at each download, so changing those changes documents.
zh-Hans:
  either: 如不服本决定，可以自知道本决定之日起六十日内{to_authority}申请行政复议（《中华人民共和国行政复议法》第二十条），也可以自知道本决定之日起六个月内向人民法院提起行政诉讼（《中华人民共和国行政诉讼法》第四十六条）。法律另有规定的，从其规定。
  review-first: 如不服本决定，应当先自知道本决定之日起六十日内{to_authority}申请行政复议（《中华人民共和国行政复议法》第二十条、第二十三条）；对复议决定不服的，可以自收到复议决定书之日起十五日内向人民法院提起行政诉讼（《中华人民共和国行政诉讼法》第四十五条）。法律另有规定的，从其规定。
  by-ground: 如不服本决定，可以自知道本决定之日起六十日内{to_authority}申请行政复议。本决定依据《中华人民共和国政府信息公开条例》第十四条至第十六条不予公开全部或者部分信息的，应当先申请行政复议（《中华人民共和国行政复议法》第二十三条），对复议决定不服的，可以自收到复议决定书之日起十五日内提起行政诉讼；其他情形，也可以自知道本决定之日起六个月内直接向人民法院提起行政诉讼。法律另有规定的，从其规定。
  silence: 复议机关逾期不作决定的，可以自复议期满之日起十五日内向人民法院提起行政诉讼（《中华人民共和国行政诉讼法》第四十五条）。
  to-authority: 向{authority}
  address: 当面或邮寄申请复议：{address}
  url: 网上申请复议：{url}
  phone: 不清楚该找哪个机关，请致电 {phone} 询问。
  review-period: 60日内
  review: "{to_authority}申请行政复议"
  either-introduction: 有两种办法可选，从您知道本决定之日算起。
  either-suit-period: 6个月内
  either-suit: 向人民法院起诉
  review-first-introduction: 要先申请行政复议，才能起诉。60日从您知道本决定之日算起。
  review-first-suit-period: 15日内
  review-first-suit: 对复议决定不服，可向人民法院起诉，从收到复议决定书之日算起。复议机关逾期不作决定的，从复议期满之日算起
  by-ground-introduction: 因涉及国家秘密、商业秘密、个人隐私或内部信息而不予公开的，要先申请行政复议，才能起诉。期限从您知道本决定之日算起。
  by-ground-suit: 不属于上述情形的，也可直接向人民法院起诉
zh-Hant:
  either: 如不服本決定，可以自知道本決定之日起六十日內{to_authority}申請行政複議（《中華人民共和國行政複議法》第二十條），也可以自知道本決定之日起六個月內向人民法院提起行政訴訟（《中華人民共和國行政訴訟法》第四十六條）。法律另有規定的，從其規定。
  review-first: 如不服本決定，應當先自知道本決定之日起六十日內{to_authority}申請行政複議（《中華人民共和國行政複議法》第二十條、第二十三條）；對複議決定不服的，可以自收到複議決定書之日起十五日內向人民法院提起行政訴訟（《中華人民共和國行政訴訟法》第四十五條）。法律另有規定的，從其規定。
  by-ground: 如不服本決定，可以自知道本決定之日起六十日內{to_authority}申請行政複議。本決定依據《中華人民共和國政府信息公開條例》第十四條至第十六條不予公開全部或者部分信息的，應當先申請行政複議（《中華人民共和國行政複議法》第二十三條），對複議決定不服的，可以自收到複議決定書之日起十五日內提起行政訴訟；其他情形，也可以自知道本決定之日起六個月內直接向人民法院提起行政訴訟。法律另有規定的，從其規定。
  silence: 複議機關逾期不作決定的，可以自複議期滿之日起十五日內向人民法院提起行政訴訟（《中華人民共和國行政訴訟法》第四十五條）。
  to-authority: 向{authority}
  address: 當面或郵寄申請複議：{address}
  url: 網上申請複議：{url}
  phone: 不清楚該找哪個機關，請致電 {phone} 詢問。
  review-period: 60日內
  review: "{to_authority}申請行政複議"
  either-introduction: 有兩種辦法可選，從您知道本決定之日算起。
  either-suit-period: 6個月內
  either-suit: 向人民法院起訴
  review-first-introduction: 要先申請行政複議，才能起訴。60日從您知道本決定之日算起。
  review-first-suit-period: 15日內
  review-first-suit: 對複議決定不服，可向人民法院起訴，從收到複議決定書之日算起。複議機關逾期不作決定的，從複議期滿之日算起
  by-ground-introduction: 因涉及國家秘密、商業秘密、個人隱私或內部信息而不予公開的，要先申請行政複議，才能起訴。期限從您知道本決定之日算起。
  by-ground-suit: 不屬於上述情形的，也可直接向人民法院起訴
en:
  either: >-
    Within 60 days of learning of this decision you may apply{to_authority} for administrative reconsideration (Administrative
    Reconsideration Law, article 20), or within six months bring an action before the people's court (Administrative Litigation Law,
    article 46). Other terms that a law sets take precedence.
  review-first: >-
    To challenge this decision, you must first apply{to_authority} for administrative reconsideration, within 60 days of learning of it
    (Administrative Reconsideration Law, articles 20 and 23). Within 15 days of receiving the outcome, you may bring an action before
    the people's court (Administrative Litigation Law, article 45). Other terms that a law sets take precedence.
  by-ground: >-
    Within 60 days of learning of this decision you may apply{to_authority} for administrative reconsideration. If it withholds any
    information under articles 14 to 16 of the Regulations on Open Government Information, you must do so first (Administrative
    Reconsideration Law, article 23), and may bring an action within 15 days of receiving the outcome. Otherwise you may also bring an
    action before the people's court directly, within six months. Other terms that a law sets take precedence.
  silence: >-
    If the reviewing authority does not decide in time, you may bring an action within 15 days of the end of its period (Administrative
    Litigation Law, article 45).
  to-authority: " to {authority}"
  address: "Apply for reconsideration in person or by post: {address}"
  url: "Apply for reconsideration online: {url}"
  phone: Call {phone} to ask which authority reconsiders this decision.
  review-period: Within 60 days
  review: Apply{to_authority} for administrative reconsideration
  either-introduction: You have two options. Both periods begin when you learn of this decision.
  either-suit-period: Within 6 months
  either-suit: Go to the people's court
  review-first-introduction: You must apply for reconsideration before you can go to court. The 60 days begin when you learn of this decision.
  review-first-suit-period: Within 15 days
  review-first-suit: >-
    Go to the people's court if you disagree with the outcome. This period begins when you receive it, or when it is overdue
  by-ground-introduction: >-
    If information is withheld as a state secret, a trade secret, private or internal, you must apply for reconsideration before you can
    go to court. The periods begin when you learn of this decision.
  by-ground-suit: In any other case, you may also go to the people's court directly
