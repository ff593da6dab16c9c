code: newborn-social-card
version: 14
online: true
name: {zh-Hans: 新生儿社保卡申领, zh-Hant: 新生兒社保卡申領, en: Social security card for a newborn}
summary:
  zh-Hans: 孩子登记户口后，父母可以为孩子申领第一张社会保障卡。
  zh-Hant: 孩子登記戶口後，父母可以為孩子申領第一張社會保障卡。
  en: When your child is in the household register, you can apply for the child's first social security card.
keywords:
  zh-Hans: [宝宝社保卡, 婴儿社保卡, 儿童社保卡]
  zh-Hant: [寶寶社保卡, 嬰兒社保卡, 兒童社保卡]
  en: [newborn, baby]
kind: public-service
themes: [child, benefits]
offered:
  after: {items: [birth-registration], days: 365}
department: human-resources
department_name: {zh-Hans: 人力资源和社会保障局, zh-Hant: 人力資源和社會保障局, en: Human Resources and Social Security Bureau}
region: "511602"
level: county
audience: individual
promised_days: 5
statutory_days: 20
day_unit: working
fee:
  amount: "0"
  text: {zh-Hans: 不收费, zh-Hant: 不收費, en: No fee}
legal_basis:
  zh-Hans: 《中华人民共和国社会保险法》第五十八条
  zh-Hant: 《中華人民共和國社會保險法》第五十八條
  en: Social Insurance Law of the People's Republic of China, article 58
documents:
  - code: household-register-page
    name: {zh-Hans: 孩子的户口簿内页, zh-Hant: 孩子的戶口簿內頁, en: The child's page in the household register}
    required: true
    source: department
    electronic: true
    proofs: [household-register-page]
  - code: photograph
    name: {zh-Hans: 孩子的照片, zh-Hant: 孩子的相片, en: Photo of the child}
    required: false
    source: applicant
    electronic: true
    proofs: [photograph]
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
    name: {zh-Hans: 核对信息并制卡, zh-Hant: 核對資料並製卡, en: Checking the details and making the card}
    role: officer
    days: 4
    next: [issue, refuse]
  - code: issue
    name: {zh-Hans: 发卡, zh-Hant: 發卡, en: Issuing the card}
    role: platform
    days: 0
    next: []
  - code: refuse
    name: {zh-Hans: 不予办理，说明理由, zh-Hant: 不予辦理，說明理由, en: "Refusal, with the reasons"}
    role: officer
    days: 0
    next: []
result:
  code: newborn-social-security-card
  name: {zh-Hans: 社会保障卡, zh-Hant: 社會保障卡, en: Social security card}
  form: certificate
  electronic: false
  fields: [holder_name, holder_birth_date]
  labels:
    holder_name: {zh-Hans: 持卡人姓名, zh-Hant: 持卡人姓名, en: Name of the cardholder}
    holder_birth_date: {zh-Hans: 出生日期, zh-Hant: 出生日期, en: Date of birth}
channels: [hall, web, app]
counts_once:
  - answers: [holder_name, holder_birth_date]
questions:
  - question:
      zh-Hans: 没有登记户口可以申领吗？
      zh-Hant: 沒有登記戶口可以申領嗎？
      en: Can I apply before the child is registered?
    answer:
      zh-Hans: 还不可以。社保卡上有孩子的身份证号码，请先办理出生登记。
      zh-Hant: 還不可以。社保卡上有孩子的身份證號碼，請先辦理出生登記。
      en: No. The card shows the child's ID number, and the child gets this number when you register the birth.
cross_region:
  scope: nation
  text:
    zh-Hans: 在全国任何一个政务大厅都可以申请，由落户地经办机构决定。
    zh-Hant: 在全國任何一個政務大廳都可以申請，由落戶地經辦機構決定。
    en: >-
      You can apply at any hall in the country. The social security office of the place where the child is registered
      decides.
provisional_acceptance: {open: false}
commitment: {open: false}
persons:
  child: {name: holder_name, birth_date: holder_birth_date}
  guardian: {name: guardian_name, id_number: guardian_id_number, older_than: child}
form:
  $schema: https://json-schema.org/draft/2020-12/schema
  type: object
  additionalProperties: false
  required: [holder_name, holder_birth_date, guardian_name, guardian_id_number, delivery]
  properties:
    holder_name:
      x-title: {zh-Hans: 孩子姓名, zh-Hant: 孩子姓名, en: Child's name}
      type: string
      minLength: 1
      maxLength: 100
    holder_birth_date:
      x-title: {zh-Hans: 孩子出生日期, zh-Hant: 孩子出生日期, en: Child's date of birth}
      type: string
      format: date
      x-not-after: [today]
      maxLength: 10
    guardian_name:
      x-title: {zh-Hans: 监护人姓名, zh-Hant: 監護人姓名, en: Guardian's name}
      type: string
      x-known: name
      minLength: 1
      maxLength: 100
    guardian_id_document:
      x-title: {zh-Hans: 监护人证件类型, zh-Hant: 監護人證件類型, en: Guardian's identity document}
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
    guardian_id_number:
      x-title: {zh-Hans: 监护人证件号码, zh-Hant: 監護人證件號碼, en: Guardian's ID number}
      x-hint:
        zh-Hans: 按证件填写；护照先写国家代码，如 DEU C01X00T47
        zh-Hant: 按證件填寫；護照先寫國家代碼，如 DEU C01X00T47
        en: >-
          Enter the number as it is on the document. For a passport such as DEU C01X00T47, begin with the letters of
          its country.
      type: string
      x-known: id-number
      x-document: guardian_id_document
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
    delivery:
      x-title: {zh-Hans: 领卡方式, zh-Hant: 領卡方式, en: How you get the card}
      x-labels:
        counter: {zh-Hans: 到大厅领取, zh-Hant: 到大廳領取, en: Collect it at the hall}
        post: {zh-Hans: 邮寄, zh-Hant: 郵寄, en: By post}
      type: string
      enum: [counter, post]
      maxLength: 10
    postal_address:
      x-title: {zh-Hans: 收件地址, zh-Hant: 收件地址, en: Postal address}
      x-show-if: {delivery: [post]}
      type: string
      x-known: postal-address
      minLength: 4
      maxLength: 200
  if:
    required: [delivery]
    properties:
      delivery: {const: post}
  then:
    required: [postal_address]
layout:
  - title: {zh-Hans: 孩子, zh-Hant: 孩子, en: The child}
    fields: [holder_name, holder_birth_date]
  - title: {zh-Hans: 监护人, zh-Hant: 監護人, en: The guardian}
    fields: [guardian_name, guardian_id_document, guardian_id_number, telephone]
  - title: {zh-Hans: 领卡, zh-Hant: 領卡, en: Getting the card}
    fields: [delivery, postal_address]
example:
  holder_name: 陈安安
  holder_birth_date: "2026-10-20"
  guardian_name: 陈小梅
  guardian_id_number: 11010519491231002X
  telephone: "13800000000"
  delivery: counter
