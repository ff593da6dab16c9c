code: medical-reimbursement
version: 19
online: true
name: {zh-Hans: 医疗费用手工（零星）报销, zh-Hant: 醫療費用手工（零星）報銷, en: Refund of medical costs}
summary:
  zh-Hans: 参加了基本医疗保险，看病时自己先付了钱、没有当场结算的，凭票据在这里把钱报回来。门诊、住院都可以。
  zh-Hant: 參加了基本醫療保險，看病時自己先付了錢、沒有當場結算的，憑票據在這裏把錢報回來。門診、住院都可以。
  en: >-
    If you have basic medical insurance and paid a doctor or hospital yourself, you can get your money back here
    (reimbursement). You need the receipts. This is for treatment with or without a stay in hospital.
keywords:
  zh-Hans: [报销医药费, 看病报销, 住院报销, 医保报销, 医药费, 医疗费]
  zh-Hant: [報銷醫藥費, 看病報銷, 住院報銷, 醫保報銷, 醫藥費, 醫療費]
  en: [hospital bill, health insurance, refund, medical costs]
kind: public-service
themes: [health]
department: market-regulation
department_name: {zh-Hans: 市场监督管理局, zh-Hant: 市場監督管理局, en: Market Regulation Bureau}
authority: medical-insurance
region: "511602"
level: county
audience: individual
assurance: 2
promised_days: 15
statutory_days: 30
day_unit: working
fee:
  amount: "0"
  text: {zh-Hans: 不收费, zh-Hant: 不收費, en: No fee}
legal_basis:
  zh-Hans: 《中华人民共和国社会保险法》第二十八条、第九十七条；《香港澳门台湾居民在内地（大陆）参加社会保险暂行办法》；《医疗保障基金使用监督管理条例》（国务院令第735号）
  zh-Hant: 《中華人民共和國社會保險法》第二十八條、第九十七條；《香港澳門台灣居民在內地（大陸）參加社會保險暫行辦法》；《醫療保障基金使用監督管理條例》（國務院令第735號）
  en: >-
    Social Insurance Law of the People's Republic of China, articles 28 and 97; Interim Measures for Social Insurance
    of Residents from Hong Kong, Macao and Taiwan; Regulation on the Supervision of the Use of
    Medical Security Funds (State Council Order No. 735)
documents:
  - code: insurance-identity
    name:
      zh-Hans: 医保电子凭证或者有效身份证件或者社会保障卡
      zh-Hant: 醫保電子憑證或者有效身份證件或者社會保障卡
      en: Electronic medical insurance certificate, identity document or social security card
    required: true
    source: applicant
    electronic: true
    proofs: [insurance-certificate, resident-identity-card, border-document, social-security-card]
    accept: [pdf, jpeg, png]
    files: 2
    megabytes: 10
    needed: acceptance
  - code: invoices
    name: {zh-Hans: 医院收费票据, zh-Hant: 醫院收費票據, en: Hospital invoices}
    required: true
    source: applicant
    electronic: true
    proofs: [hospital-invoice]
    accept: [pdf, ofd, jpeg, png]
    files: 10
    megabytes: 20
    needed: acceptance
  - code: itemised-bill
    name: {zh-Hans: 费用清单, zh-Hant: 費用清單, en: Bill that lists all costs}
    required: true
    source: applicant
    electronic: true
    proofs: [itemised-bill]
    may_follow: true
    accept: [pdf, ofd, jpeg, png]
    files: 10
    megabytes: 20
    needed: acceptance
  - code: diagnosis
    name: {zh-Hans: 诊断证明, zh-Hant: 診斷證明, en: Doctor's certificate of the diagnosis}
    required: true
    source: applicant
    electronic: true
    proofs: [diagnosis-certificate]
    may_follow: true
    accept: [pdf, jpeg, png]
    files: 5
    megabytes: 10
    needed: acceptance
steps:
  - code: apply
    name: {zh-Hans: 申请, zh-Hant: 申請, en: Application}
    role: applicant
    next: [accept]
  - code: accept
    name: {zh-Hans: 核对材料, zh-Hant: 核對材料, en: Checking the documents}
    role: clerk
    days: 2
    next: [correct, decide]
  - code: correct
    name: {zh-Hans: 补充材料（一次说清）, zh-Hant: 補充材料（一次說清）, en: Adding what is missing (we name everything at once)}
    role: applicant
    next: [accept]
  - code: decide
    name: {zh-Hans: 审核费用, zh-Hant: 審核費用, en: Checking the costs}
    role: officer
    days: 10
    next: [issue, refuse]
  - code: issue
    name: {zh-Hans: 拨付报销款, zh-Hant: 撥付報銷款, en: Payment}
    role: platform
    days: 0
    next: []
  - code: refuse
    name: {zh-Hans: 不予办理，说明理由, zh-Hant: 不予辦理，說明理由, en: "Refusal, with the reasons"}
    role: officer
    days: 0
    next: []
result:
  code: reimbursement-notice
  name: {zh-Hans: 医疗费用报销结算单, zh-Hant: 醫療費用報銷結算單, en: Statement of the refund}
  form: payment
  concerns: applicant
  once_per: invoice
  benefit: medical-costs
  electronic: true
  fields: [insured_name, id_document, id_number, hospital, treated_on, discharged_on, total_amount, invoice_number]
  labels:
    treated_on: {zh-Hans: 就诊（入院）日期, zh-Hant: 就診（入院）日期, en: Date of treatment or admission}
    discharged_on: {zh-Hans: 出院日期, zh-Hant: 出院日期, en: Date of discharge}
    hospital: {zh-Hans: 医疗机构名称, zh-Hant: 醫療機構名稱, en: Medical institution}
  granted:
    required: [amount]
    properties:
      amount:
        x-title: {zh-Hans: 报销金额（元）, zh-Hant: 報銷金額（元）, en: Refunded amount (yuan)}
        x-at-most: total_amount
        type: string
        pattern: "^[0-9]{1,8}([.][0-9]{1,2})?$"
        maxLength: 11
        examples: ["6123.40"]
      notice_number:
        x-title: {zh-Hans: 结算单号, zh-Hant: 結算單號, en: Number of the statement}
        x-number: YB{year}-{count:6}
        type: string
        maxLength: 20
channels: [hall, web, app]
counts_once:
  - answers: [invoice_number]
questions:
  - question: {zh-Hans: 多久以内可以报销？, zh-Hant: 多久以內可以報銷？, en: "Until when can I apply?"}
    answer:
      zh-Hans: 一般在看病后的第二年年底以前申请，具体以参保地的规定为准。
      zh-Hant: 一般在看病後的第二年年底以前申請，具體以參保地的規定為準。
      en: Usually until the end of the year after the treatment. The place where you are insured may have other rules.
  - question: {zh-Hans: 电子票据可以用吗？, zh-Hant: 電子票據可以用嗎？, en: "Can I use electronic invoices?"}
    answer: {zh-Hans: 可以，电子票据和纸质票据一样有效。, zh-Hant: 可以，電子票據和紙本票據一樣有效。, en: Yes. Electronic invoices count the same as paper invoices.}
cross_region:
  scope: nation
  text:
    zh-Hans: 在全国任何一个政务大厅都可以申请，由参保地医疗保障经办机构决定。
    zh-Hant: 在全國任何一個政務大廳都可以申請，由參保地醫療保障經辦機構決定。
    en: >-
      You can apply at any hall in the country. The medical insurance office of the place where you are insured
      decides.
provisional_acceptance: {open: true, days: 10}
commitment: {open: false}
form:
  $schema: https://json-schema.org/draft/2020-12/schema
  type: object
  additionalProperties: false
  required:
    - insured_name
    - id_number
    - insurance
    - treatment
    - hospital
    - treated_on
    - total_amount
    - invoice_number
    - bank
    - account_number
  properties:
    insured_name:
      x-title: {zh-Hans: 参保人姓名, zh-Hant: 參保人姓名, en: Name of the insured person}
      type: string
      x-known: name
      minLength: 1
      maxLength: 100
    id_document:
      x-title: {zh-Hans: 参保人证件类型, zh-Hant: 參保人證件類型, en: Insured person's identity document}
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
        permanent_resident_card: {zh-Hans: 外国人永久居留身份证, zh-Hant: 外國人永久居留身份證, en: Foreign Permanent Resident ID Card}
        passport: {zh-Hans: 护照, zh-Hant: 護照, en: Passport}
      type: string
      x-known: identity-document
      enum: [id_number, home_return_permit, taiwan_permit, permanent_resident_card, passport]
      default: id_number
      maxLength: 40
    id_number:
      x-title: {zh-Hans: 参保人证件号码, zh-Hant: 參保人證件號碼, en: Insured person's ID number}
      x-hint:
        zh-Hans: 按证件填写；护照先写国家代码，如 DEU C01X00T47
        zh-Hant: 按證件填寫；護照先寫國家代碼，如 DEU C01X00T47
        en: >-
          Enter the number as it is on the document. For a passport such as DEU C01X00T47, begin with the letters of
          its country.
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
    insurance:
      x-title: {zh-Hans: 参保险种, zh-Hant: 參保險種, en: Type of insurance}
      x-labels:
        employee: {zh-Hans: 职工基本医疗保险, zh-Hant: 職工基本醫療保險, en: Basic medical insurance for employees}
        resident: {zh-Hans: 城乡居民基本医疗保险, zh-Hant: 城鄉居民基本醫療保險, en: Basic medical insurance for residents}
      type: string
      enum: [employee, resident]
      maxLength: 10
    treatment:
      x-title: {zh-Hans: 就医类别, zh-Hant: 就醫類別, en: Type of treatment}
      x-labels:
        outpatient: {zh-Hans: 门诊, zh-Hant: 門診, en: Outpatient (without a stay in hospital)}
        inpatient: {zh-Hans: 住院, zh-Hant: 住院, en: Inpatient (with a stay in hospital)}
        emergency: {zh-Hans: 急诊抢救, zh-Hant: 急診搶救, en: Emergency}
      type: string
      enum: [outpatient, inpatient, emergency]
      maxLength: 10
    hospital:
      x-title: {zh-Hans: 医疗机构名称, zh-Hant: 醫療機構名稱, en: Hospital or clinic}
      type: string
      minLength: 2
      maxLength: 100
    treated_on:
      x-title: {zh-Hans: 就诊或者入院日期, zh-Hant: 就診或者入院日期, en: "Date of the treatment, or first day in hospital"}
      type: string
      format: date
      x-not-after: [today, discharged_on]
      maxLength: 10
    discharged_on:
      x-title: {zh-Hans: 出院日期, zh-Hant: 出院日期, en: Last day in hospital}
      x-show-if: {treatment: [inpatient]}
      type: string
      format: date
      x-not-after: [today]
      maxLength: 10
    total_amount:
      x-title: {zh-Hans: 医疗费用总额（元）, zh-Hant: 醫療費用總額（元）, en: Total medical costs (yuan)}
      type: string
      pattern: "^[0-9]{1,8}([.][0-9]{1,2})?$"
      maxLength: 11
    invoice_number:
      x-title: {zh-Hans: 收费票据号码, zh-Hant: 收費票據號碼, en: Invoice number}
      type: string
      pattern: "^[0-9A-Z]{8,20}$"
      maxLength: 20
    invoice_code:
      x-title: {zh-Hans: 收费票据代码, zh-Hant: 收費票據代碼, en: Invoice code}
      x-hint:
        zh-Hans: 印在票据号码旁边。票据上没有的，可以不填
        zh-Hant: 印在票據號碼旁邊。票據上沒有的，可以不填
        en: It is printed near the invoice number. If your invoice has no code, leave this empty.
      x-code-of: invoice_number
      type: string
      pattern: "^[0-9]{8,12}$"
      maxLength: 12
    bank:
      x-title: {zh-Hans: 开户银行, zh-Hant: 開戶銀行, en: Name of the bank}
      type: string
      x-known: bank
      minLength: 2
      maxLength: 100
    account_number:
      x-title: {zh-Hans: 银行账号, zh-Hant: 銀行帳號, en: Bank account number}
      type: string
      x-known: bank-account
      pattern: "^[0-9]{10,25}$"
      maxLength: 25
  if:
    required: [treatment]
    properties:
      treatment: {const: inpatient}
  then:
    required: [discharged_on]
layout:
  - title: {zh-Hans: 参保人, zh-Hant: 參保人, en: The insured person}
    fields: [insured_name, id_document, id_number, telephone, insurance]
  - title: {zh-Hans: 就医, zh-Hant: 就醫, en: The treatment}
    fields: [treatment, hospital, treated_on, discharged_on, total_amount, invoice_number, invoice_code]
  - title: {zh-Hans: 收款账户, zh-Hant: 收款帳戶, en: Bank account for the refund}
    fields: [bank, account_number]
example:
  insured_name: 赵丽华
  id_number: 11010519491231002X
  telephone: "13800000000"
  insurance: resident
  treatment: inpatient
  hospital: 广安市人民医院
  treated_on: "2026-09-01"
  discharged_on: "2026-09-08"
  total_amount: "8642.50"
  invoice_number: "0123456789"
  invoice_code: "51060126"
  bank: 中国农业银行广安支行
  account_number: "6228480000000000000"
