code: sole-trader
version: 19
online: true
official_code: 511A0074300005-511602000000-000-115113016823646795-1-00
name: {zh-Hans: 个体工商户设立登记, zh-Hant: 個體工商戶設立登記, en: Registration of a sole trader}
summary:
  zh-Hans: 想开店、摆摊、做小生意，在这里登记，领取营业执照。港澳永久性居民中的中国公民和台湾居民也可以申请。
  zh-Hant: 想開店、擺攤、做小生意，在這裏登記，領取營業執照。港澳永久性居民中的中國公民和台灣居民也可以申請。
  en: >-
    If you want to open a shop, a stall or another small business of your own, register it here. You then get your
    business licence. Chinese citizens who are permanent residents of Hong Kong or Macao can apply, too, and so can
    residents of Taiwan.
keywords:
  zh-Hans: [开店, 营业执照, 个体户, 做生意, 摆摊, 开饭馆]
  zh-Hant: [開店, 營業執照, 個體戶, 做生意, 擺攤, 開飯館]
  en: [open a shop, business licence, self-employed, start a business, restaurant]
kind: licence
themes: [business, companies]
department: market-regulation
department_name: {zh-Hans: 市场监督管理局, zh-Hant: 市場監督管理局, en: Market Regulation Bureau}
region: "511602"
level: county
audience: individual
relations: [self, adult]
promised_days: 1
statutory_days: 3
day_unit: working
extension_days: 3
extension_rule:
  zh-Hans: 《中华人民共和国市场主体登记管理条例》第十九条
  zh-Hant: 《中華人民共和國市場主體登記管理條例》第十九條
  en: Regulation on the Registration of Market Entities, article 19
fee:
  amount: "0"
  text: {zh-Hans: 不收费, zh-Hant: 不收費, en: No fee}
legal_basis:
  zh-Hans: 《中华人民共和国市场主体登记管理条例》（国务院令第746号）第十九条；《促进个体工商户发展条例》（国务院令第755号）
  zh-Hant: 《中華人民共和國市場主體登記管理條例》（國務院令第746號）第十九條；《促進個體工商戶發展條例》（國務院令第755號）
  en: >-
    Regulation on the Registration of Market Entities (State Council Order No. 746), article 19; Regulation on Promoting
    the Development of Sole Traders (State Council Order No. 755)
documents:
  - code: application
    name: {zh-Hans: 个体工商户登记（备案）申请书, zh-Hant: 個體工商戶登記（備案）申請書, en: Application for registration}
    required: true
    source: platform
    electronic: true
    proofs: [registration-application]
  - code: operator-identity
    name: {zh-Hans: 经营者身份证件, zh-Hant: 經營者身份證件, en: Owner's identity document}
    required: true
    source: applicant
    electronic: true
    proofs: [resident-identity-card, border-document]
    accept: [pdf, jpeg, png]
    files: 2
    megabytes: 10
    needed: acceptance
  - code: residence-permit
    name: {zh-Hans: 经营者居住证（户口在外地的才需要）, zh-Hant: 經營者居住證（戶口在外地的才需要）, en: Owner's residence permit (only if registered elsewhere)}
    required: false
    source: department
    electronic: true
    proofs: [residence-permit-card]
    keys: {full_name: operator_name, id_number: id_number}
  - code: premises
    name: {zh-Hans: 经营场所使用相关文件, zh-Hant: 經營場所使用相關文件, en: Documents that show that you may use the business premises}
    required: true
    source: applicant
    electronic: true
    proofs: [premises-documents]
    may_be_declared: true
    accept: [pdf, docx, jpeg, png]
    files: 6
    megabytes: 20
    needed: acceptance
steps:
  - code: apply
    name: {zh-Hans: 申请, zh-Hant: 申請, en: Application}
    role: applicant
    next: [accept]
  - code: accept
    name: {zh-Hans: 核对材料, zh-Hant: 核對材料, en: Checking the documents}
    role: clerk
    days: 0
    next: [correct, decide]
  - code: correct
    name: {zh-Hans: 补充材料（一次说清）, zh-Hant: 補充材料（一次說清）, en: Adding what is missing (we name everything at once)}
    role: applicant
    next: [accept]
  - code: decide
    name: {zh-Hans: 审查并登记, zh-Hant: 審查並登記, en: Checking and registering the business}
    role: officer
    days: 1
    next: [issue, refuse]
  - code: issue
    name: {zh-Hans: 发放营业执照, zh-Hant: 發放營業執照, en: Issuing the business licence}
    role: platform
    days: 0
    next: []
  - code: refuse
    name: {zh-Hans: 不予办理，说明理由, zh-Hant: 不予辦理，說明理由, en: "Refusal, with the reasons"}
    role: officer
    days: 0
    next: []
result:
  code: business-licence
  name: {zh-Hans: 营业执照, zh-Hant: 營業執照, en: Business licence}
  form: certificate
  electronic: true
  fields: [operator_name, trade_name, composition, business_scope, premises_address, capital]
  labels:
    operator_name: {zh-Hans: 经营者, zh-Hant: 經營者, en: Proprietor}
    trade_name: {zh-Hans: 名称, zh-Hant: 名稱, en: Business name}
    composition: {zh-Hans: 组成形式, zh-Hant: 組成形式, en: Form of operation}
    business_scope: {zh-Hans: 经营范围, zh-Hant: 經營範圍, en: Scope of business}
    premises_address: {zh-Hans: 经营场所, zh-Hant: 經營場所, en: Place of business}
  granted:
    required: [credit_code]
    properties:
      credit_code:
        x-title: {zh-Hans: 统一社会信用代码, zh-Hant: 統一社會信用代碼, en: Unified social credit code}
        x-public: true
        x-unique: true
        type: string
        format: credit-code
        maxLength: 18
        examples: [92511602MA6B12345X]
channels: [hall, web, app]
counts_once:
  - answers: [id_number, trade_name]
questions:
  - question: {zh-Hans: 必须给个体工商户起名称吗？, zh-Hant: 必須為個體工商戶起名稱嗎？, en: "Does my business need a name?"}
    answer: {zh-Hans: 不必，个体工商户可以不使用名称。, zh-Hant: 不必，個體工商戶可以不使用名稱。, en: No. You can run your business without a name.}
  - question: {zh-Hans: 住宅可以作为经营场所吗？, zh-Hant: 住宅可以作為經營場所嗎？, en: "Can I run the business from my home?"}
    answer:
      zh-Hans: 可以，但要遵守法律、法规和管理规约，并经有利害关系的业主同意。
      zh-Hant: 可以，但要遵守法律、法規和管理規約，並經有利害關係的業主同意。
      en: Yes, if the law and the rules of the building allow it, and the other owners who are affected agree.
cross_region:
  scope: nation
  text:
    zh-Hans: 在全国任何一个政务大厅都可以申请，由经营场所所在地登记机关决定。
    zh-Hant: 在全國任何一個政務大廳都可以申請，由經營場所所在地登記機關決定。
    en: You can apply at any hall in the country. The registration office of the place where your business is decides.
provisional_acceptance: {open: false}
commitment:
  open: true
  text:
    zh-Hans: 经营场所实行告知承诺，以承诺代替使用证明，事后核查。
    zh-Hant: 經營場所實行告知承諾，以承諾代替使用證明，事後核查。
    en: A declaration may stand in for the documents on the premises; it is checked afterwards.
form:
  $schema: https://json-schema.org/draft/2020-12/schema
  type: object
  additionalProperties: false
  required: [operator_name, id_number, composition, business_scope, premises_address, employees]
  properties:
    operator_name:
      x-title: {zh-Hans: 经营者姓名, zh-Hant: 經營者姓名, en: Owner's name}
      type: string
      x-known: name
      minLength: 1
      maxLength: 100
    id_document:
      x-title: {zh-Hans: 经营者证件类型, zh-Hant: 經營者證件類型, en: Owner's identity document}
      x-labels:
        id_number:
          zh-Hans: 居民身份证、港澳台居民居住证
          zh-Hant: 居民身份證、港澳台居民居住證
          en: Resident identity card, or residence permit for Hong Kong, Macao and Taiwan residents
        home_return_permit:
          zh-Hans: 港澳居民来往内地通行证
          zh-Hant: 港澳居民來往內地通行證
          en: Mainland Travel Permit for Hong Kong and Macao Residents
        taiwan_permit: {zh-Hans: 台湾居民来往大陆通行证, zh-Hant: 台灣居民來往大陸通行證, en: Mainland Travel Permit for Taiwan Residents}
      type: string
      x-known: identity-document
      enum: [id_number, home_return_permit, taiwan_permit]
      default: id_number
      maxLength: 40
    id_number:
      x-title: {zh-Hans: 经营者证件号码, zh-Hant: 經營者證件號碼, en: Owner's ID number}
      x-hint:
        zh-Hans: 身份证号码18位，末位可能是X；通行证请按证件填写
        zh-Hant: 身份證號碼18位，末位可能是X；通行證請按證件填寫
        en: >-
          An identity card number has 18 characters, and the last one may be X. For a permit, enter the number as it
          is on the document.
      type: string
      x-known: id-number
      x-document: id_document
      format: identity-document
      maxLength: 18
    telephone:
      x-title: {zh-Hans: 联系电话, zh-Hant: 聯絡電話, en: Phone number}
      x-hint:
        zh-Hans: 手机、座机都可以，座机请加区号；内地以外的号码请加国家或地区代码，如 +852 6123 4567。没有电话可以不填
        zh-Hant: 手機、座機都可以，座機請加區號；內地以外的號碼請加國家或地區代碼，如 +852 6123 4567。沒有電話可以不填
        en: >-
          A mobile number, or a landline with its area code. If your number is not from the mainland, begin with the
          country or region code, such as +852 6123 4567. If you have no phone, leave this empty.
      type: string
      x-known: phone
      format: telephone
      maxLength: 28
    email:
      x-title: {zh-Hans: 电子邮箱, zh-Hant: 電郵地址, en: Email address}
      type: string
      x-known: mail
      format: email
      maxLength: 254
    trade_name:
      x-title: {zh-Hans: 个体工商户名称, zh-Hant: 個體工商戶名稱, en: Name of the business}
      x-hint: {zh-Hans: 可以不填, zh-Hant: 可以不填, en: You can leave this empty}
      type: string
      minLength: 2
      maxLength: 100
    composition:
      x-title: {zh-Hans: 组成形式, zh-Hant: 組成形式, en: Run by}
      x-labels:
        individual: {zh-Hans: 个人经营, zh-Hant: 個人經營, en: One person}
        family: {zh-Hans: 家庭经营, zh-Hant: 家庭經營, en: A family}
      type: string
      enum: [individual, family]
      maxLength: 10
    family_members:
      x-title: {zh-Hans: 参加经营的家庭成员姓名, zh-Hant: 參加經營的家庭成員姓名, en: Names of the family members who take part}
      x-show-if: {composition: [family]}
      x-unlike: [operator_name]
      type: string
      minLength: 1
      maxLength: 300
    business_scope:
      x-title: {zh-Hans: 经营范围, zh-Hant: 經營範圍, en: What the business does}
      type: string
      minLength: 2
      maxLength: 1000
    premises_address:
      x-title: {zh-Hans: 经营场所, zh-Hant: 經營場所, en: Address of the business}
      type: string
      minLength: 4
      maxLength: 200
    employees:
      x-title: {zh-Hans: 从业人数, zh-Hant: 從業人數, en: Number of people who work there}
      type: integer
      minimum: 1
      maximum: 1000
    capital:
      x-title: {zh-Hans: 资金数额（元）, zh-Hant: 資金數額（元）, en: Capital (yuan)}
      type: string
      pattern: "^[0-9]{1,9}([.][0-9]{1,2})?$"
      maxLength: 12
  if:
    required: [composition]
    properties:
      composition: {const: family}
  then:
    required: [family_members]
layout:
  - title: {zh-Hans: 经营者, zh-Hant: 經營者, en: The owner}
    fields: [operator_name, id_document, id_number, telephone, email]
  - title: {zh-Hans: 个体工商户, zh-Hant: 個體工商戶, en: The business}
    fields: [trade_name, composition, family_members, business_scope, premises_address, employees, capital]
example:
  operator_name: 刘建国
  id_number: 11010519491231002X
  telephone: "13800000000"
  email: liu@example.org
  trade_name: 广安区老街面馆
  composition: individual
  business_scope: 餐饮服务（依法须经批准的项目，经相关部门批准后方可开展经营活动）
  premises_address: 四川省广安市广安区老街12号
  employees: 3
  capital: "50000"
