code: newborn-insurance
version: 15
online: true
name: {zh-Hans: 新生儿参加居民基本医疗保险, zh-Hant: 新生兒參加居民基本醫療保險, en: Medical insurance for a newborn}
summary:
  zh-Hans: 请在孩子出生后九十天以内办理参保并缴费，孩子从出生当天起就能享受居民基本医疗保险待遇。
  zh-Hant: 請在孩子出生後九十天以內辦理參保並繳費，孩子從出生當天起就能享受居民基本醫療保險待遇。
  en: >-
    Insure your child and pay within 90 days of the birth. The basic medical insurance for residents then covers the
    child from the day of birth.
keywords:
  zh-Hans: [新生儿医保, 宝宝医保, 新生儿参保]
  zh-Hant: [新生兒醫保, 寶寶醫保, 新生兒參保]
  en: [newborn, baby, health insurance of a child]
kind: confirmation
themes: [child, health]
offered:
  after: {items: [birth-registration], days: 90}
department: medical-insurance
department_name: {zh-Hans: 医疗保障局, zh-Hant: 醫療保障局, en: Medical Insurance Bureau}
region: "511602"
level: county
audience: individual
promised_days: 3
statutory_days: 10
day_unit: working
fee:
  amount: "400"
  text:
    zh-Hans: 每年400元，在办好以后缴纳
    zh-Hant: 每年400元，在辦好以後繳納
    en: 400 yuan a year, paid once it is decided
legal_basis:
  zh-Hans: 《中华人民共和国社会保险法》第二十五条
  zh-Hant: 《中華人民共和國社會保險法》第二十五條
  en: Social Insurance Law of the People's Republic of China, article 25
documents:
  - code: birth-certificate
    name: {zh-Hans: 出生医学证明, zh-Hant: 出生醫學證明, en: Medical certificate of birth}
    required: true
    source: department
    electronic: true
    proofs: [birth-medical-certificate]
    keys: {certificate_number: birth_certificate_number, mother_id_number: mother_id_number}
    answer_days: 2
    compare:
      insured_name: child_name
      insured_birth_date: child_birth_date
  # the certificate of birth names both parents, so only somebody without it has to show who they are
  - code: parents-identity-cards
    name: {zh-Hans: 父母身份证件, zh-Hant: 父母身份證件, en: "Parents' identity documents"}
    required: false
    source: applicant
    electronic: true
    proofs: [resident-identity-card, border-document]
    accept: [pdf, jpeg, png]
    files: 4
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
    days: 1
    next: [correct, decide]
  - code: correct
    name: {zh-Hans: 补充材料（一次说清）, zh-Hant: 補充材料（一次說清）, en: Adding what is missing (we name everything at once)}
    role: applicant
    next: [accept]
  - code: decide
    name: {zh-Hans: 核对参保信息, zh-Hant: 核對參保資料, en: Checking the child's details}
    role: officer
    days: 2
    next: [issue, refuse]
  - code: issue
    name: {zh-Hans: 登记参保, zh-Hant: 登記參保, en: Registering the insurance}
    role: platform
    days: 0
    next: []
  - code: refuse
    name: {zh-Hans: 不予办理，说明理由, zh-Hant: 不予辦理，說明理由, en: "Refusal, with the reasons"}
    role: officer
    days: 0
    next: []
result:
  code: newborn-insurance-record
  name: {zh-Hans: 参保登记凭证, zh-Hant: 參保登記憑證, en: Proof of insurance}
  form: record
  electronic: true
  fields: [insured_name, insured_birth_date]
  labels:
    insured_name: {zh-Hans: 参保人姓名, zh-Hant: 參保人姓名, en: Name of the insured person}
    insured_birth_date: {zh-Hans: 出生日期, zh-Hant: 出生日期, en: Date of birth}
channels: [hall, web, app]
counts_once:
  - answers: [birth_certificate_number]
questions:
  - question: {zh-Hans: 孩子刚出生那几天的医药费可以报销吗？, zh-Hant: 孩子剛出生那幾天的醫藥費可以報銷嗎？, en: "Does the insurance pay for the first days after the birth?"}
    answer:
      zh-Hans: 可以。九十天以内参保的，从出生当天起计算。
      zh-Hant: 可以。九十天以內參保的，從出生當天起計算。
      en: Yes, if you insure the child within 90 days. The insurance then pays from the day of birth.
cross_region:
  scope: city
  text:
    zh-Hans: 在市内任何一个政务大厅都可以申请，由落户地医疗保障经办机构决定。
    zh-Hant: 在市內任何一個政務大廳都可以申請，由落戶地醫療保障經辦機構決定。
    en: >-
      You can apply at any hall in the city. The medical insurance office of the place where the child is registered
      decides.
provisional_acceptance: {open: false}
commitment: {open: false}
persons:
  child: {name: insured_name, birth_date: insured_birth_date}
  mother: {id_number: mother_id_number, is: female, older_than: child}
  parent: {name: parent_name, id_number: parent_id_number, older_than: child}
form:
  $schema: https://json-schema.org/draft/2020-12/schema
  type: object
  additionalProperties: false
  required:
    - insured_name
    - insured_birth_date
    - birth_certificate_number
    - mother_id_number
    - parent_name
    - parent_id_number
  properties:
    insured_name:
      x-title: {zh-Hans: 孩子姓名, zh-Hant: 孩子姓名, en: Child's name}
      type: string
      minLength: 1
      maxLength: 100
    insured_birth_date:
      x-title: {zh-Hans: 孩子出生日期, zh-Hant: 孩子出生日期, en: Child's date of birth}
      type: string
      format: date
      x-not-after: [today]
      maxLength: 10
    birth_certificate_number:
      x-title: {zh-Hans: 出生医学证明编号, zh-Hant: 出生醫學證明編號, en: Number of the medical certificate of birth}
      x-hint: {zh-Hans: 1个字母和9位数字, zh-Hant: 1個字母和9位數字, en: One letter and nine digits}
      type: string
      pattern: "^[A-Z][0-9]{9}$"
      maxLength: 10
    mother_id_document:
      x-title: {zh-Hans: 母亲证件类型, zh-Hant: 母親證件類型, en: "Mother's identity document"}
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
      enum: [id_number, home_return_permit, taiwan_permit, permanent_resident_card, passport]
      default: id_number
      maxLength: 40
    mother_id_number:
      x-title: {zh-Hans: 母亲证件号码, zh-Hant: 母親證件號碼, en: Mother's ID number}
      x-hint:
        zh-Hans: 填写出生医学证明上的号码；护照先写国家代码，如 DEU C01X00T47
        zh-Hant: 填寫出生醫學證明上的號碼；護照先寫國家代碼，如 DEU C01X00T47
        en: >-
          Enter the number that is on the medical certificate of birth. For a passport such as DEU C01X00T47, begin
          with the letters of its country.
      type: string
      x-document: mother_id_document
      format: identity-document
      maxLength: 18
    parent_name:
      x-title: {zh-Hans: 办理人（父亲或者母亲）姓名, zh-Hant: 辦理人（父親或者母親）姓名, en: Name of the parent who applies}
      type: string
      x-known: name
      minLength: 1
      maxLength: 100
    parent_id_document:
      x-title: {zh-Hans: 办理人证件类型, zh-Hant: 辦理人證件類型, en: Identity document of the parent who applies}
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
    parent_id_number:
      x-title: {zh-Hans: 办理人证件号码, zh-Hant: 辦理人證件號碼, en: ID number of the parent who applies}
      x-hint:
        zh-Hans: 按证件填写；护照先写国家代码，如 DEU C01X00T47
        zh-Hant: 按證件填寫；護照先寫國家代碼，如 DEU C01X00T47
        en: >-
          Enter the number as it is on the document. For a passport such as DEU C01X00T47, begin with the letters of
          its country.
      type: string
      x-known: id-number
      x-document: parent_id_document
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
layout:
  - title: {zh-Hans: 孩子, zh-Hant: 孩子, en: The child}
    fields: [insured_name, insured_birth_date, birth_certificate_number, mother_id_document, mother_id_number]
  - title: {zh-Hans: 办理人, zh-Hant: 辦理人, en: Who applies}
    fields: [parent_name, parent_id_document, parent_id_number, telephone]
example:
  insured_name: 陈安安
  insured_birth_date: "2026-10-20"
  birth_certificate_number: Z510000001
  mother_id_number: 11010519491231002X
  parent_name: 陈小梅
  parent_id_number: 11010519491231002X
  telephone: "13800000000"
