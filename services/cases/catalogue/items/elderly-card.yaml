code: elderly-card
version: 17
online: true
official_code: 512B0357300000-511602000000-000-11511301008778490F-1-00
name: {zh-Hans: 老年人优待证申领, zh-Hant: 老年人優待證申領, en: Elderly concession card}
summary:
  zh-Hans: 年满60周岁就可以办。坐公交、逛公园、看病，都能享受优待。
  zh-Hant: 年滿60周歲就可以辦。坐公交、逛公園、看病，都能享受優待。
  en: >-
    Everybody aged 60 or over can get this card. With the card, public transport, parks and health care are cheaper or
    free.
keywords:
  zh-Hans: [老年证, 老人证, 老年卡, 敬老卡, 免费乘车, 六十岁]
  zh-Hant: [老年證, 老人證, 老年卡, 敬老卡, 免費乘車, 六十歲]
  en: [senior card, old age, pensioner, free bus]
kind: public-service
themes: [old-age, benefits]
offered: {from_age: 60}
department: civil-affairs
department_name: {zh-Hans: 民政局, zh-Hant: 民政局, en: Civil Affairs Bureau}
region: "511602"
level: county
audience: individual
relations: [self, adult]
promised_days: 3
statutory_days: 20
day_unit: working
fee:
  amount: "0"
  text: {zh-Hans: 不收费, zh-Hant: 不收費, en: No fee}
legal_basis:
  zh-Hans: 《中华人民共和国老年人权益保障法》第五十三条；《四川省老年人权益保障条例》
  zh-Hant: 《中華人民共和國老年人權益保障法》第五十三條；《四川省老年人權益保障條例》
  en: >-
    Law of the People's Republic of China on the Protection of the Rights and Interests of the Elderly, article 53;
    Regulation of Sichuan Province on the same
documents:
  - code: identity
    name: {zh-Hans: 身份证件或者户口簿, zh-Hant: 身份證件或者戶口簿, en: Identity document or household register}
    required: true
    source: applicant
    electronic: true
    proofs: [resident-identity-card, household-register, border-document]
    accept: [pdf, jpeg, png]
    files: 4
    megabytes: 10
    needed: acceptance
  - code: photo
    name: {zh-Hans: 本人近期照片（不戴帽子）, zh-Hant: 本人近期相片（不戴帽子）, en: "Recent photo of yourself, without a hat"}
    required: true
    source: applicant
    electronic: true
    proofs: [photograph]
    may_follow: true
    accept: [jpeg, png]
    files: 1
    megabytes: 5
    needed: acceptance
  - code: residence-permit
    name: {zh-Hans: 居住证（户口在外地的才需要）, zh-Hant: 居住證（戶口在外地的才需要）, en: Residence permit (only if you are registered elsewhere)}
    required: false
    source: platform
    electronic: true
    proofs: [residence-permit-card]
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
    name: {zh-Hans: 核对年龄和身份, zh-Hant: 核對年齡和身份, en: Checking age and identity}
    role: officer
    days: 1
    next: [issue, refuse]
  - code: issue
    name: {zh-Hans: 制发优待证, zh-Hant: 制發優待證, en: Issuing the card}
    role: platform
    days: 0
    next: []
  - code: refuse
    name: {zh-Hans: 不予办理，说明理由, zh-Hant: 不予辦理，說明理由, en: "Refusal, with the reasons"}
    role: officer
    days: 0
    next: []
result:
  code: elderly-concession-card
  name: {zh-Hans: 老年人优待证, zh-Hant: 老年人優待證, en: Elderly concession card}
  form: certificate
  electronic: true
  fields: [full_name, id_document, id_number, birth_date]
  photo: photo
channels: [hall, web, app, kiosk]
conditions:
  - field: birth_date
    age: {from: 60}
    otherwise: {zh-Hans: 年满60周岁才能申领优待证。, zh-Hant: 年滿60周歲才能申領優待證。, en: You can get this card when you are 60 or older.}
  - lacks: elderly-concession-card
    otherwise: {zh-Hans: 优待证长期有效，您不需要再次申领。, zh-Hant: 優待證長期有效，您不需要再次申領。, en: "Your card does not expire, so you do not need a new one."}
counts_once:
  - answers: [id_number]
questions:
  - question: {zh-Hans: 可以由子女代办吗？, zh-Hant: 可以由子女代辦嗎？, en: "Can my children apply for me?"}
    answer:
      zh-Hans: 可以。请先授权子女代办，或者到政务大厅请窗口人员协助。
      zh-Hant: 可以。請先授權子女代辦，或者到政務大廳請窗口人員協助。
      en: Yes. Give them permission to act for you, or ask a clerk at the hall for help.
  - question: {zh-Hans: 外地户籍的老人可以申领吗？, zh-Hant: 外地戶籍的老人可以申領嗎？, en: "Can I apply if I am registered elsewhere?"}
    answer: {zh-Hans: 可以。您在本地居住，并且有居住证就行。, zh-Hant: 可以。您在本地居住，並且有居住證就行。, en: "Yes, if you live here and have a residence permit."}
cross_region:
  scope: province
  text:
    zh-Hans: 在省内任何一个政务大厅都可以申请，由居住地民政部门决定。
    zh-Hant: 在省內任何一個政務大廳都可以申請，由居住地民政部門決定。
    en: You can apply at any hall in the province. The Civil Affairs Bureau of the place where you live decides.
provisional_acceptance: {open: true, days: 10}
commitment: {open: false}
form:
  $schema: https://json-schema.org/draft/2020-12/schema
  type: object
  additionalProperties: false
  required: [full_name, id_number, birth_date, address, delivery]
  properties:
    full_name:
      x-title: {zh-Hans: 姓名, zh-Hant: 姓名, en: Full name}
      type: string
      x-known: name
      minLength: 1
      maxLength: 100
    id_document:
      x-title: {zh-Hans: 证件类型, zh-Hant: 證件類型, en: Identity document}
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
      type: string
      x-known: identity-document
      enum: [id_number, home_return_permit, taiwan_permit, permanent_resident_card]
      default: id_number
      maxLength: 40
    id_number:
      x-title: {zh-Hans: 证件号码, zh-Hant: 證件號碼, en: ID number}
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
    birth_date:
      x-title: {zh-Hans: 出生日期, zh-Hant: 出生日期, en: Date of birth}
      type: string
      x-known: birth-date
      format: date
      x-not-after: [today]
      maxLength: 10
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
      pattern: "^([0-9][0-9-]{5,24}|[+](?!86)[1-9][0-9]{6,14}( ext[.] [0-9]{1,6})?)$"
      maxLength: 28
    address:
      x-title: {zh-Hans: 现居住地址, zh-Hant: 現居住地址, en: Current address}
      type: string
      x-known: address
      minLength: 4
      maxLength: 200
    delivery:
      x-title: {zh-Hans: 领取方式, zh-Hant: 領取方式, en: How you get the card}
      x-labels:
        hall: {zh-Hans: 到政务大厅领取, zh-Hant: 到政務大廳領取, en: Collect it at the hall}
        post: {zh-Hans: 邮寄, zh-Hant: 郵寄, en: By post}
      type: string
      enum: [hall, post]
      maxLength: 10
    postal_code:
      x-title: {zh-Hans: 邮政编码, zh-Hant: 郵政編碼, en: Postal code}
      x-show-if: {delivery: [post]}
      type: string
      x-known: postal-code
      pattern: "^[0-9]{6}$"
      maxLength: 6
    lives_alone:
      x-title: {zh-Hans: 是否独居, zh-Hant: 是否獨居, en: I live alone}
      type: boolean
    emergency_contact:
      x-title: {zh-Hans: 紧急联系人, zh-Hant: 緊急聯絡人, en: Person to call in an emergency}
      x-unlike: [full_name]
      type: string
      maxLength: 60
  if:
    required: [delivery]
    properties:
      delivery: {const: post}
  then:
    required: [postal_code]
layout:
  - title: {zh-Hans: 申请人, zh-Hant: 申請人, en: About you}
    fields: [full_name, id_document, id_number, birth_date, telephone, address, lives_alone, emergency_contact]
  - title: {zh-Hans: 领证, zh-Hant: 領證, en: Getting the card}
    fields: [delivery, postal_code]
example:
  full_name: 李桂芳
  id_number: 11010519491231002X
  birth_date: "1949-12-31"
  telephone: 0826-2222222
  address: 四川省广安市广安区北街5号
  lives_alone: false
  emergency_contact: 李明
  delivery: post
  postal_code: "638000"
