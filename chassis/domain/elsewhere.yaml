# What people look for here and others do, in the whole country. `name` says what it is, `office` who does it, `how` what
# to do, `words` what people type for it, in any language. `phone`, `hours`, `address` and `site` say how to reach who does it.
# `page` leads to one of ours instead. A city adds to it, changes it or leaves it out in its own
# directory, where its phone numbers and hours stand.
complaint:
  name: {zh-Hans: 投诉、举报或者提建议, zh-Hant: 投訴、舉報或者提建議, en: "Complain, report a problem or make a suggestion"}
  how:
    zh-Hans: 写下来发给我们。您不用知道归哪个部门管，我们会转交并回复您。
    zh-Hant: 寫下來發給我們。您不用知道歸哪個部門管，我們會轉交並回覆您。
    en: >-
      Write to us. You do not need to know which department is responsible: we pass your message on, and you get an
      answer.
  words: [投诉, 举报, 意见, 建议, 表扬, 噪音, 扰民, 太吵, 狗叫, 态度差, 态度不好, 路灯, 垃圾, 大件垃圾, 旧家具, 污水, 异味, 违建, 违章建筑, 私搭乱建, 路面坏了,
    马路有坑, 井盖, 积水, 乱停车, 占道, 流浪狗, complaint, report a problem, suggestion, noise, rude staff, street light, pothole, rubbish,
    garbage, barking dog, illegal building, bulky waste]
  page: message
progress:
  name: {zh-Hans: 查询办理进度, zh-Hant: 查詢辦理進度, en: Check the progress of an application}
  how:
    zh-Hans: 登录后在“我的申请”查看；不登录的，用回执上的查询码查询。
    zh-Hant: 登入後在「我的申請」查看；不登入的，用回執上的查詢碼查詢。
    en: Sign in and open "My applications". If you do not want to sign in, use the progress code on your receipt.
  words: [进度, 查进度, 办理进度, 到哪一步, 办好了吗, 审核, 批下来, progress, status, my application, how far]
  page: progress
identity-card:
  name: {zh-Hans: 补领、换领身份证, zh-Hant: 補領、換領身份證, en: Replace or renew an identity card}
  office: {zh-Hans: 派出所户籍窗口, zh-Hant: 派出所戶籍窗口, en: Household registration counter of a police station}
  how:
    zh-Hans: 就近去派出所办理，不用回户籍地。到期前三个月内就可以换领。
    zh-Hant: 就近去派出所辦理，不用回戶籍地。到期前三個月內就可以換領。
    en: >-
      Go to any police station near you, even if you are registered elsewhere. You can renew your card in the last
      three months before it expires.
  words: [身份证, 补身份证, 换身份证, 临时身份证, 身份证到期, identity card, id card]
household-register:
  name: {zh-Hans: 迁户口、改名字、注销户口, zh-Hant: 遷戶口、改名字、註銷戶口, en: "Household register: move, change a name or report a death"}
  office: {zh-Hans: 派出所户籍窗口, zh-Hant: 派出所戶籍窗口, en: Household registration counter of a police station}
  how:
    zh-Hans: 带上身份证和户口簿去派出所办理。
    zh-Hant: 帶上身份證和戶口簿去派出所辦理。
    en: Take your identity card and the household register to a police station.
  words: [迁户口, 户口迁移, 改名, 改名字, 户口本丢了, 销户口, 注销户口, 去世, 过世, 离世, 死亡, 人不在了, 分户, change my name, moving household register, death, died]
criminal-record:
  name: {zh-Hans: 无犯罪记录证明, zh-Hant: 無犯罪記錄證明, en: Certificate of no criminal record}
  office: {zh-Hans: 派出所, zh-Hant: 派出所, en: Police station}
  how:
    zh-Hans: 带上身份证去户籍地或者居住地的派出所办理。
    zh-Hant: 帶上身份證去戶籍地或者居住地的派出所辦理。
    en: Take your identity card to the police station of the place where you are registered or where you live.
  words: [无犯罪记录, 无犯罪证明, 政审, criminal record, police certificate]
passport:
  name:
    zh-Hans: 护照、港澳台通行证
    zh-Hant: 護照、港澳台通行證
    en: "Passport, and permits for Hong Kong, Macao and Taiwan"
  office: {zh-Hans: 公安机关出入境管理部门, zh-Hant: 公安機關出入境管理部門, en: Exit and entry administration of the police}
  how: {zh-Hans: 可以在全国任何一个出入境窗口办理。, zh-Hant: 可以在全國任何一個出入境窗口辦理。, en: You can apply at any exit and entry counter in the country.}
  words: [护照, 出国, 出境, 港澳通行证, 台湾通行证, 签注, 签证, 回乡证, 去香港, 去澳门, 去台湾, 出国旅游, passport, visa, travel permit,
    hong kong permit]
  phone: "12367"
  hours: {zh-Hans: 全天24小时, zh-Hant: 全天24小時, en: Day and night}
  site: https://s.nia.gov.cn
driving-licence:
  name: {zh-Hans: 驾驶证、行驶证和违章, zh-Hant: 駕駛證、行駛證和違章, en: "Driving licences, vehicles and traffic fines"}
  office:
    zh-Hans: 公安交通管理部门（车管所）
    zh-Hant: 公安交通管理部門（車管所）
    en: Traffic police (vehicle administration office)
  how: {zh-Hans: 大部分业务可以在“交管12123”手机应用上办理。, zh-Hant: 大部分業務可以在「交管12123」手機應用程式上辦理。, en: You can do most of this in the app “交管12123”.}
  words: [驾照, 驾驶证, 换驾照, 行驶证, 车牌, 违章, 罚单, 年检, 车管所, 考驾照, 上牌, 电动车上牌, 电瓶车, 摩托车, driving licence, driver
    license, number plate, traffic fine]
  site: https://www.122.gov.cn
social-card:
  name: {zh-Hans: 挂失、补办社保卡, zh-Hant: 掛失、補辦社保卡, en: Report and replace a lost social security card}
  office:
    zh-Hans: 社会保险经办机构，或者发卡银行
    zh-Hant: 社會保險經辦機構，或者發卡銀行
    en: "Social insurance office, or the bank that issued the card"
  how:
    zh-Hans: 先打电话挂失，再带身份证去窗口补办。
    zh-Hant: 先打電話掛失，再帶身份證去窗口補辦。
    en: >-
      First report the loss by phone. Then take your identity card to the counter and ask for a new social security
      card.
  words: [社保卡, 社会保障卡, 社保卡丢了, 社保卡挂失, 补社保卡, social security card, lost social card]
  phone: "12333"
  site: https://si.12333.gov.cn
pension:
  name: {zh-Hans: 养老金和退休, zh-Hant: 養老金和退休, en: Pensions and retirement}
  office: {zh-Hans: 社会保险经办机构, zh-Hant: 社會保險經辦機構, en: Social insurance office}
  how:
    zh-Hans: 可以打电话或者在网上查询养老金、缴费记录和退休时间。
    zh-Hant: 可以打電話或者在網上查詢養老金、繳費記錄和退休時間。
    en: "You can ask by phone or check online: your pension, your contributions and when you can retire."
  words: [养老金, 退休金, 退休, 养老保险, 社保断缴, 补缴社保, 社保转移, pension, retirement, retire, social insurance]
  phone: "12333"
  site: https://si.12333.gov.cn
unemployment:
  name: {zh-Hans: 失业金和找工作, zh-Hant: 失業金和找工作, en: Unemployment benefit and finding work}
  office:
    zh-Hans: 社会保险经办机构、公共就业服务机构
    zh-Hant: 社會保險經辦機構、公共就業服務機構
    en: Social insurance office and public job centre
  how:
    zh-Hans: 失业后可以在网上申领失业保险金，不用原单位开证明。
    zh-Hant: 失業後可以在網上申領失業保險金，不用原單位開證明。
    en: You can claim unemployment benefit online. You do not need a letter from your employer.
  words: [失业, 失业金, 失业保险金, 下岗, 被裁员, 找工作, 招聘, 拖欠工资, 讨薪, 劳动仲裁, unemployment, unemployed, lost my job, find a job,
    unpaid wages]
  phone: "12333"
  site: https://si.12333.gov.cn
school:
  name: {zh-Hans: 孩子上学、转学和随迁子女入学, zh-Hant: 孩子上學、轉學和隨遷子女入學, en: "School places, changing school, and children who have moved here"}
  office: {zh-Hans: 教育局和学校, zh-Hant: 教育局和學校, en: Education bureau and the schools}
  how:
    zh-Hans: 招生时间和需要的材料以当地教育局每年的通知为准。孩子随父母来本地生活的，也可以在这里上学。
    zh-Hant: 招生時間和需要的材料以當地教育局每年的通知為準。孩子隨父母來本地生活的，也可以在這裏上學。
    en: "The education bureau announces each year when to enrol and what to bring. Children who have moved here with their parents can go to school here, too."
  words: [上学, 入学, 转学, 随迁子女, 上小学, 上初中, 幼儿园, 小学报名, 学位, 学区, 入园, school, kindergarten, enrol a child, school place]
marriage:
  name: {zh-Hans: 结婚、离婚登记, zh-Hant: 結婚、離婚登記, en: Marriage and divorce}
  office: {zh-Hans: 民政局婚姻登记处, zh-Hant: 民政局婚姻登記處, en: Marriage registry of Civil Affairs}
  how:
    zh-Hans: 全国任何一个婚姻登记处都可以办理，带上身份证。
    zh-Hant: 全國任何一個婚姻登記處都可以辦理，帶上身份證。
    en: You can go to any marriage registry in the country. Take your identity cards.
  words: [结婚, 离婚, 结婚证, 离婚证, 婚姻登记, 领结婚证, 扯结婚证, 扯证, 补结婚证, 离婚协议, marriage, marry, divorce, wedding]
birth-certificate:
  name: {zh-Hans: 出生医学证明, zh-Hant: 出生醫學證明, en: Medical certificate of birth}
  office: {zh-Hans: 孩子出生的医院, zh-Hant: 孩子出生的醫院, en: The hospital where the child was born}
  how:
    zh-Hans: 医院在孩子出生后开具。丢失的，向这家医院问怎样补发。
    zh-Hant: 醫院在孩子出生後開具。丟失的，向這家醫院問怎樣補發。
    en: >-
      The hospital gives you the certificate after the birth. If you have lost it, ask the same hospital for a new
      one.
  words: [出生证, 出生证明, 出生医学证明, 准生证, birth certificate]
housing-fund:
  name: {zh-Hans: 住房公积金提取和贷款, zh-Hant: 住房公積金提取和貸款, en: "Housing fund: withdrawals and loans"}
  office: {zh-Hans: 住房公积金管理中心, zh-Hant: 住房公積金管理中心, en: Housing fund centre}
  how:
    zh-Hans: 可以打电话咨询，或者在微信、支付宝的“全国住房公积金”小程序查询。
    zh-Hant: 可以打電話諮詢，或者在微信、支付寶的「全國住房公積金」小程序查詢。
    en: Ask by phone, or use the mini program “全国住房公积金” in WeChat or Alipay.
  words: [公积金, 住房公积金, 提公积金, 公积金贷款, housing fund, provident fund]
  phone: "12329"
home:
  name:
    zh-Hans: 公租房、买房过户和不动产证
    zh-Hant: 公租房、買房過戶和不動產證
    en: "Public housing, buying a home, property certificates"
  office:
    zh-Hans: 住房和城乡建设局、不动产登记中心
    zh-Hant: 住房和城鄉建設局、不動產登記中心
    en: Housing bureau and property registration centre
  how:
    zh-Hans: 公租房向住房和城乡建设局申请，过户和不动产证到不动产登记中心办理。
    zh-Hant: 公租房向住房和城鄉建設局申請，過戶和不動產證到不動產登記中心辦理。
    en: >-
      Apply to the housing bureau for public rental housing. To transfer a home or get a property certificate, go to
      the property registration centre.
  words: [公租房, 廉租房, 经济适用房, 买房, 二手房, 房子过户, 过户, 房产证, 不动产, 租房补贴, 租屋补助, 房子, public housing, buy a house, property certificate, rent subsidy]
allowance:
  name: {zh-Hans: 低保、临时救助, zh-Hant: 低保、臨時救助, en: Basic living allowance and emergency aid}
  office: {zh-Hans: 街道办事处或者乡镇政府, zh-Hant: 街道辦事處或者鄉鎮政府, en: Subdistrict or township office}
  how:
    zh-Hans: 向居住地的街道办事处或者乡镇政府提出，工作人员会告诉您需要什么。
    zh-Hant: 向居住地的街道辦事處或者鄉鎮政府提出，工作人員會告訴您需要甚麼。
    en: Ask at the subdistrict or township office of the place where you live. The staff tell you what you need.
  words: [低保, 低保户, 困难补助, 救助, 特困, 五保, 没钱吃饭, living allowance, poverty, emergency aid, welfare]
disability:
  name: {zh-Hans: 残疾人证和补贴, zh-Hant: 殘疾人證和補貼, en: Disability card and allowances}
  office: {zh-Hans: 残疾人联合会, zh-Hant: 殘疾人聯合會, en: "Disabled Persons' Federation"}
  how:
    zh-Hans: 可以在全国任何一个县级残联申请残疾人证。
    zh-Hant: 可以在全國任何一個縣級殘聯申請殘疾人證。
    en: You can apply for the card at the Disabled Persons' Federation of any county in the country.
  words: [残疾证, 残疾人证, 残疾补贴, 轮椅, 残联, disability card, disabled, wheelchair]
  phone: "12385"
medical-insurance:
  name: {zh-Hans: 医保参保、转移和查询, zh-Hant: 醫保參保、轉移和查詢, en: "Medical insurance: join, transfer or check your record"}
  office: {zh-Hans: 医疗保障局, zh-Hant: 醫療保障局, en: Medical Insurance Bureau}
  how:
    zh-Hans: 可以打电话咨询，或者在“国家医保服务平台”手机应用上办理。
    zh-Hant: 可以打電話諮詢，或者在「國家醫保服務平台」手機應用程式上辦理。
    en: Ask by phone, or use the app “国家医保服务平台”.
  words: [医保转移, 医保断缴, 医保余额, 大人医保, 成人医保, 异地就医备案, 医保电子凭证, medical insurance record, insurance transfer]
  phone: "12393"
  site: https://fuwu.nhsa.gov.cn
tax:
  name: {zh-Hans: 税务和发票, zh-Hant: 稅務和發票, en: Taxes and invoices}
  office: {zh-Hans: 税务局, zh-Hant: 稅務局, en: Taxation Bureau}
  how: {zh-Hans: 个人所得税可以在“个人所得税”手机应用上办理。, zh-Hant: 個人所得稅可以在「個人所得稅」手機應用程式上辦理。, en: Use the app “个人所得税” for income tax.}
  words: [税, 个税, 退税, 报税, 交税, 开发票, 个人所得税, tax, income tax, tax refund]
  phone: "12366"
legal-aid:
  name: {zh-Hans: 法律咨询、法律援助和公证, zh-Hant: 法律諮詢、法律援助和公證, en: "Legal advice, legal aid and notaries"}
  office:
    zh-Hans: 司法局公共法律服务中心
    zh-Hant: 司法局公共法律服務中心
    en: Public legal service centre of the Justice Bureau
  how: {zh-Hans: 电话咨询不收费。, zh-Hant: 電話諮詢不收費。, en: Advice by phone is free.}
  words: [法律, 律师, 打官司, 公证, 法律援助, 遗嘱, 遗产, 继承, 纠纷, 调解, 赔偿, 欠钱不还, 借钱不还, 退押金, 房东, 起诉, lawyer, legal aid, notary, will,
    inheritance, dispute, landlord, deposit]
  phone: "12348"
  site: https://www.12348.gov.cn
foreigners:
  name:
    zh-Hans: 外国人的签证、居留许可和住宿登记
    zh-Hant: 外國人的簽證、居留許可和住宿登記
    en: "Foreigners: visas, residence permits and registration where you stay"
  office: {zh-Hans: 公安机关出入境管理部门, zh-Hant: 公安機關出入境管理部門, en: Exit and entry administration of the police}
  how:
    zh-Hans: 住在自己家或者朋友家的外国人，要在入住后24小时内到派出所登记。工作许可由用人单位申请。
    zh-Hant: 住在自己家或者朋友家的外國人，要在入住後24小時內到派出所登記。工作許可由用人單位申請。
    en: >-
      If you stay in a private home, register at the police station within 24 hours after you arrive. Your employer
      applies for a work permit.
  words: [外国人, 老外, 外籍, 外国朋友, 居留许可, 居留证, 住宿登记, 工作签证, 外国人工作许可, 工作许可, 永久居留, 绿卡, foreigner, foreign, work permit, work visa,
    visa extension, foreigner residence permit, permanent residence]
  phone: "12367"
  hours: {zh-Hans: 全天24小时, zh-Hant: 全天24小時, en: Day and night}
  site: https://s.nia.gov.cn
police:
  name: {zh-Hans: 报警求助, zh-Hant: 報警求助, en: Call the police}
  office: {zh-Hans: 公安机关, zh-Hant: 公安機關, en: Police}
  how:
    zh-Hans: 有人伤害您，或者您被偷、被骗，请马上拨打110。遭到家庭暴力，也可以拨打妇联的12338。
    zh-Hant: 有人傷害您，或者您被偷、被騙，請馬上撥打110。遭到家庭暴力，也可以撥打婦聯的12338。
    en: >-
      If somebody hurts you, or if you were robbed or cheated, call 110 at once. For help with violence at home you can
      also call the Women's Federation on 12338.
  words: [报警, 家暴, 家庭暴力, 打我, 被打, 打人, 被偷, 小偷, 被抢, 被骗, 诈骗, 骚扰, 跟踪, 走失, 失踪, police, stolen, robbed, scam, fraud,
    domestic violence, beats me, hits me, missing person]
  phone: "110"
  hours: {zh-Hans: 全天24小时, zh-Hant: 全天24小時, en: Day and night}
distress:
  name: {zh-Hans: 心理援助, zh-Hant: 心理援助, en: Somebody to talk to in distress}
  office: {zh-Hans: 全国统一心理援助热线, zh-Hant: 全國統一心理援助熱線, en: National helpline}
  how:
    zh-Hans: 心里难受的时候，可以打电话找人说说。有生命危险，请马上拨打120或者110。
    zh-Hant: 心裏難受的時候，可以打電話找人說說。有生命危險，請馬上撥打120或者110。
    en: Call and talk to somebody. If a life is in danger, call 120 or 110 at once.
  words: [不想活, 自杀, 轻生, 抑郁, 抑郁症, 心理咨询, 心理医生, 焦虑, suicide, depressed, depression, anxiety, mental health]
  phone: "12356"
utilities:
  name: {zh-Hans: 水、电、燃气和暖气, zh-Hant: 水、電、燃氣和暖氣, en: "Water, electricity, gas and heating"}
  office: {zh-Hans: 供水、供电、燃气和供热公司, zh-Hant: 供水、供電、燃氣和供熱公司, en: "Water, power, gas and heating companies"}
  how:
    zh-Hans: 闻到燃气味，请马上开窗，不要开关电器，到屋外再拨打燃气公司或者119。停电拨打95598。其他的事请联系缴费单上的公司。
    zh-Hant: 聞到燃氣味，請馬上開窗，不要開關電器，到屋外再撥打燃氣公司或者119。停電撥打95598。其他的事請聯絡繳費單上的公司。
    en: >-
      If you smell gas, open the windows and touch no switch. Go outside, then call the gas company or 119. For a power
      cut call 95598. For anything else contact the company on your bill.
  words: [停水, 停电, 没水, 没电, 断电, 自来水, 水费, 电费, 燃气, 煤气, 天然气, 煤气味, 暖气, 供暖, 水表, 电表, power cut, electricity, no water, water bill,
    gas, heating]
business:
  name:
    zh-Hans: 注册公司，变更、注销营业执照，食品经营许可
    zh-Hant: 註冊公司，變更、註銷營業執照，食品經營許可
    en: "Companies, changing or closing a business, food licences"
  office: {zh-Hans: 市场监督管理局, zh-Hant: 市場監督管理局, en: Market Regulation Bureau}
  how:
    zh-Hans: 带上营业执照和身份证去窗口办理。注销以前，先到税务局结清税款。
    zh-Hant: 帶上營業執照和身份證去窗口辦理。註銷以前，先到稅務局結清稅款。
    en: >-
      Take your business licence and your identity card to the counter. Before you close a business, settle its taxes at
      the Taxation Bureau.
  words: [开公司, 办公司, 成立公司,
    注册公司, 公司注册, 有限公司, 公司变更, 公司注销, 注销公司, 注销营业执照, 个体户注销, 注销个体户, 变更营业执照, 营业执照丢了, 补营业执照, 关店, 店不开了, 食品经营许可证, 食品许可证,
    卫生许可证, 小餐饮, company, close my business, closing a business, food licence]
consumers:
  name: {zh-Hans: 消费纠纷、假货和退款, zh-Hant: 消費糾紛、假貨和退款, en: "Problems with a purchase, fakes and refunds"}
  office: {zh-Hans: 市场监督管理局, zh-Hant: 市場監督管理局, en: Market Regulation Bureau}
  how: {zh-Hans: 保留付款凭证和聊天记录，打电话或者在网上投诉。, zh-Hant: 保留付款憑證和聊天記錄，打電話或者在網上投訴。, en: "Keep receipts and messages, and complain by phone or online."}
  words: [假货, 商家不退款, 不给退款, 网购, 质量问题, 消费者, 宰客, 乱收费, 预付卡, 健身卡, 老板跑路, 过期食品, consumer, fake goods, shop refund]
  phone: "12315"
  site: https://www.12315.cn
funeral:
  name: {zh-Hans: 火化、安葬和丧葬补贴, zh-Hant: 火化、安葬和喪葬補貼, en: "Cremation, burial and funeral grants"}
  office: {zh-Hans: 殡仪馆和民政局, zh-Hant: 殯儀館和民政局, en: Funeral home and Civil Affairs}
  how:
    zh-Hans: 先由医院或者社区开具死亡证明，再联系殡仪馆。去世的人有社保的，丧葬补助向社会保险经办机构申请。
    zh-Hant: 先由醫院或者社區開具死亡證明，再聯絡殯儀館。去世的人有社保的，喪葬補助向社會保險經辦機構申請。
    en: >-
      First get the death certificate from the hospital or the community. Then contact a funeral home. If the deceased
      had social insurance, ask the social insurance office for a funeral grant.
  words: [火化, 火葬, 殡葬, 殡仪馆, 安葬, 下葬, 墓地, 公墓, 骨灰, 丧葬费, 丧葬补贴, 死亡证明, 办后事, funeral, cremation, burial, cemetery, grave, death certificate]
pets:
  name: {zh-Hans: 养狗登记, zh-Hant: 養狗登記, en: Register a dog}
  office: {zh-Hans: 公安机关或者城市管理部门, zh-Hant: 公安機關或者城市管理部門, en: Police or urban management}
  how:
    zh-Hans: 先给狗打狂犬病疫苗，再带免疫证明和身份证登记。
    zh-Hant: 先給狗打狂犬病疫苗，再帶免疫證明和身份證登記。
    en: Have your dog vaccinated against rabies. Then take the proof and your identity card to register it.
  words: [养狗, 狗证, 养犬, 犬证, 遛狗, 宠物, 宠物狗, 狂犬疫苗, dog, dog licence, dog license, pet, pets]
care:
  name: {zh-Hans: 养老院、上门照顾和高龄津贴, zh-Hant: 養老院、上門照顧和高齡津貼, en: "Care homes, care at home and allowances for the very old"}
  office: {zh-Hans: 民政局、街道办事处或者乡镇政府, zh-Hant: 民政局、街道辦事處或者鄉鎮政府, en: "Civil Affairs, subdistrict or township office"}
  how:
    zh-Hans: 向老人居住地的街道办事处或者乡镇政府咨询。
    zh-Hant: 向老人居住地的街道辦事處或者鄉鎮政府查詢。
    en: Ask at the subdistrict or township office of the place where the old person lives.
  words: [养老院, 敬老院, 护理院, 居家养老, 上门照顾, 照顾老人, 老人没人照顾, 老人照顾, 护理补贴, 高龄津贴, 高龄补贴, 老人补贴, 老年补贴, 独居老人, 老人饭堂, nursing home, care home,
    home care, carer, old age allowance]
health:
  name: {zh-Hans: 打疫苗、体检和健康证, zh-Hant: 打疫苗、體檢和健康證, en: "Vaccinations, check-ups and health certificates"}
  office: {zh-Hans: 社区卫生服务中心或者乡镇卫生院, zh-Hant: 社區衞生服務中心或者鄉鎮衞生院, en: Community health centre}
  how:
    zh-Hans: 先打电话预约。孩子打疫苗要带预防接种证。
    zh-Hant: 先打電話預約。孩子打疫苗要帶預防接種證。
    en: Call and make an appointment. For a child, take the vaccination record with you.
  words: [疫苗, 打疫苗, 预防针, 接种, 健康证, 体检, 家庭医生, vaccination, vaccine, health certificate, check-up]
building:
  name: {zh-Hans: 建房、加建和施工许可, zh-Hant: 建房、加建和施工許可, en: Permission to build or extend}
  office:
    zh-Hans: 自然资源和规划局、住房和城乡建设局
    zh-Hant: 自然資源和規劃局、住房和城鄉建設局
    en: "Planning bureau, housing bureau"
  how:
    zh-Hans: 动工以前先问清楚，没有许可的建筑可能要拆除。农村建房向村委会提出。
    zh-Hant: 動工以前先問清楚，沒有許可的建築可能要拆除。農村建房向村委會提出。
    en: Ask before you begin, because what is built without permission may have to be removed. In a village, ask the village committee.
  words: [建房, 盖房, 盖房子, 自建房, 宅基地, 加建, 加盖, 搭建, 搭棚, 封阳台, 车库, 规划许可, 施工许可, 拆迁, building permit, planning permission, extend my
    house, garage]
army:
  name: {zh-Hans: 参军和退役军人, zh-Hant: 參軍和退役軍人, en: Joining the army and veterans}
  office: {zh-Hans: 人民武装部、退役军人事务局, zh-Hant: 人民武裝部、退役軍人事務局, en: "Recruitment office, Veterans' Affairs Bureau"}
  how: {zh-Hans: 参军先在“全国征兵网”报名。, zh-Hant: 參軍先在「全國徵兵網」報名。, en: "To join, first sign up at “全国征兵网”."}
  words: [参军, 当兵, 征兵, 兵役, 退伍, 退役, 退役军人, 优待证, army, veteran, military service]
