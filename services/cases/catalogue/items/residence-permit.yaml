code: residence-permit
version: 20
online: true
official_code: 512B0011200070-511602000000-000-11511300008778693M-1-00
name: {zh-Hans: 居住证申领, zh-Hant: 居住證申領, en: Residence permit}
summary:
  zh-Hans: 户口在外地、在这里住满半年，并且在这里上班、上学或者有稳定住处的人，可以办居住证。港澳台居民也一样。外国人办的是居留许可，请拨打12367咨询出入境管理部门。
  zh-Hant: 戶口在外地、在這裏住滿半年，並且在這裏上班、上學或者有穩定住處的人，可以辦居住證。港澳台居民也一樣。外國人辦的是居留許可，請撥打12367諮詢出入境管理部門。
  en: >-
    You can apply if you are registered elsewhere, have lived here for half a year, and work, study or have a stable
    home here. Residents of Hong Kong, Macao and Taiwan can apply, too. This permit is not for foreigners: call 12367
    (Exit and Entry Administration) about yours.
keywords:
  zh-Hans: [暂住证, 居住证办理, 外地人口, 流动人口, 办居住证]
  zh-Hant: [暫住證, 居住證辦理, 外地人口, 流動人口, 辦居住證]
  en: [living here, temporary residence, migrant, move to the city]
kind: public-service
themes: [moving, registration]
department: civil-affairs
department_name: {zh-Hans: 民政局, zh-Hant: 民政局, en: Civil Affairs Bureau}
authority: public-security
region: "511602"
level: county
audience: individual
relations: [self, child, adult]
promised_days: 10
statutory_days: 15
day_unit: calendar
fee:
  amount: "0"
  text: {zh-Hans: 首次申领免费, zh-Hant: 首次申領免費, en: The first permit is free}
legal_basis:
  zh-Hans: 《居住证暂行条例》（国务院令第663号）第二条、第九条；《港澳台居民居住证申领发放办法》（国办发〔2018〕81号）第二条
  zh-Hant: 《居住證暫行條例》（國務院令第663號）第二條、第九條；《港澳台居民居住證申領發放辦法》（國辦發〔2018〕81號）第二條
  en: >-
    Interim Regulation on Residence Permits (State Council Order No. 663), articles 2 and 9; Measures for Residence
    Permits of Residents from Hong Kong, Macao and Taiwan (General Office of the State Council, 2018, No. 81), article 2
documents:
  - code: identity-card
    name: {zh-Hans: 身份证或者通行证, zh-Hant: 身份證或者通行證, en: Identity card or travel permit}
    hint: {zh-Hans: 有照片的一面要拍清楚。, zh-Hant: 有相片的一面要拍清楚。, en: The side with your photo must be easy to read.}
    required: true
    source: applicant
    electronic: true
    proofs: [resident-identity-card, border-document]
    accept: [pdf, jpeg, png]
    files: 2
    megabytes: 10
    needed: acceptance
  - code: photo
    name: {zh-Hans: 证件照, zh-Hant: 證件照, en: Photo of yourself}
    hint: {zh-Hans: 近期的正面照，不戴帽子。, zh-Hant: 近期的正面照，不戴帽子。, en: "Use a recent photo from the front, without a hat."}
    required: true
    source: applicant
    electronic: true
    proofs: [photograph]
    may_follow: true
    accept: [jpeg, png]
    files: 1
    megabytes: 5
    needed: acceptance
  - code: ground-proof
    name:
      zh-Hans: 劳动合同、租房合同或者学生证
      zh-Hant: 勞動合約、租屋合約或者學生證
      en: Work contract, tenancy agreement or student card
    hint:
      zh-Hans: 有一样就行。房产证、单位或者学校开的证明也可以。
      zh-Hant: 有一樣就行。房產證、公司或者學校開的證明也可以。
      en: You need only one of these. You can also use a title deed, or a letter from your employer or school.
    required: true
    source: applicant
    electronic: true
    proofs: [housing-proof, employment-proof, study-proof]
    may_follow: true
    may_be_declared: true
    accept: [pdf, jpeg, png]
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
    days: 1
    next: [correct, decide]
  - code: correct
    name: {zh-Hans: 补充材料（一次说清）, zh-Hant: 補充材料（一次說清）, en: Adding what is missing (we name everything at once)}
    role: applicant
    next: [accept]
  - code: decide
    name: {zh-Hans: 审核居住情况, zh-Hant: 審核居住情況, en: Checking the residence}
    role: officer
    days: 7
    next: [issue, refuse]
  - code: issue
    name: {zh-Hans: 制发居住证, zh-Hant: 制發居住證, en: Issuing the permit}
    role: platform
    days: 0
    next: []
  - code: refuse
    name: {zh-Hans: 不予办理，说明理由, zh-Hant: 不予辦理，說明理由, en: "Refusal, with the reasons"}
    role: officer
    days: 0
    next: []
result:
  code: residence-permit-card
  name: {zh-Hans: 居住证, zh-Hant: 居住證, en: Residence permit}
  form: certificate
  electronic: true
  fields: [full_name, id_document, id_number, registered_address, current_address, lived_here_since]
  labels:
    registered_address: {zh-Hans: 户籍地址, zh-Hant: 戶籍地址, en: Registered domicile}
    current_address: {zh-Hans: 居住地址, zh-Hant: 居住地址, en: Residential address}
    lived_here_since: {zh-Hans: 居住起始日期, zh-Hant: 居住起始日期, en: Resident since}
  photo: photo
  replaces_by: [id_number]
  valid_months: 12
channels: [hall, web, app, kiosk]
conditions:
  - field: lived_here_since
    months_ago: 6
    otherwise:
      zh-Hans: 在本地居住满半年后才能申领。您可以先到社区办理居住登记。
      zh-Hant: 在本地居住滿半年後才能申領。您可以先到社區辦理居住登記。
      en: >-
        You can apply when you have lived here for half a year. Until then, you can register your residence at your
        community office.
  - lacks: residence-permit-card
    otherwise:
      zh-Hans: 居住证每人一张，有效期满前一个月可以续期。
      zh-Hant: 居住證每人一張，有效期滿前一個月可以續期。
      en: Everybody can have only one permit. You can renew yours in the last month before it expires.
counts_once:
  - answers: [id_number]
questions:
  - question: {zh-Hans: 外国人可以申领吗？, zh-Hant: 外國人可以申領嗎？, en: "Can foreigners apply?"}
    answer:
      zh-Hans: 不可以。外国人的居留许可由公安机关出入境管理部门办理，可以拨打12367咨询，全天都有人接听，也有英语服务。
      zh-Hant: 不可以。外國人的居留許可由公安機關出入境管理部門辦理，可以撥打12367諮詢，全天都有人接聽，也有英語服務。
      en: >-
        No. The Exit and Entry Administration of the police issues residence permits for foreigners. Call 12367 at any
        time. They speak English, too.
  - question: {zh-Hans: 居住证过期怎么办？, zh-Hant: 居住證過期怎麼辦？, en: "What if my permit expires?"}
    answer:
      zh-Hans: 居住证每年签注一次，请在签注到期前一个月内办理。
      zh-Hant: 居住證每年簽注一次，請在簽注到期前一個月內辦理。
      en: You have to renew the permit once a year. Please do this in the last month before it expires.
  - question: {zh-Hans: 刚来本地可以申领吗？, zh-Hant: 剛來本地可以申領嗎？, en: "Can I apply if I have just moved here?"}
    answer:
      zh-Hans: 还不可以。在本地住满半年后才能申领，您可以先办理居住登记。
      zh-Hant: 還不可以。在本地住滿半年後才能申領，您可以先辦理居住登記。
      en: Not yet. You can apply when you have lived here for half a year. Until then, you can register your residence.
cross_region:
  scope: province
  text:
    zh-Hans: 在省内任何一个政务大厅都可以申请，由居住地办理机关决定。
    zh-Hant: 在省內任何一個政務大廳都可以申請，由居住地辦理機關決定。
    en: You can apply at any hall in the province. The office of the place where you live decides.
provisional_acceptance: {open: true, days: 5}
commitment:
  open: true
  text:
    zh-Hans: 手头没有劳动合同、租房合同或者学生证，可以先作承诺，事后核查。
    zh-Hant: 手頭沒有勞動合約、租屋合約或者學生證，可以先作承諾，事後核查。
    en: If you have no contract or student card at hand, you may declare it instead. It is checked afterwards.
form:
  $schema: https://json-schema.org/draft/2020-12/schema
  type: object
  additionalProperties: false
  required: [full_name, id_number, registered_address, current_address, lived_here_since, ground]
  properties:
    full_name:
      x-title: {zh-Hans: 姓名, zh-Hant: 姓名, en: Full name}
      x-shown-by: identity-card
      type: string
      x-known: name
      minLength: 1
      maxLength: 100
    id_document:
      x-title: {zh-Hans: 证件类型, zh-Hant: 證件類型, en: Identity document}
      x-shown-by: identity-card
      x-labels:
        id_number:
          zh-Hans: 身份证、港澳台居民居住证
          zh-Hant: 身份證、港澳台居民居住證
          en: Resident identity card, or residence permit for Hong Kong, Macao and Taiwan residents
        home_return_permit:
          zh-Hans: 港澳居民来往内地通行证
          zh-Hant: 港澳居民來往內地通行證
          en: Mainland Travel Permit for Hong Kong and Macao Residents
        taiwan_permit: {zh-Hans: 台湾居民来往大陆通行证, zh-Hant: 台灣居民來往大陸通行證, en: Mainland Travel Permit for Taiwan Residents}
      x-hint:
        zh-Hans: 持护照的外国人不办居住证，请拨打12367咨询居留许可
        zh-Hant: 持護照的外國人不辦居住證，請撥打12367諮詢居留許可
        en: This permit is not for foreigners with a passport. Call 12367 about a residence permit for foreigners.
      type: string
      x-known: identity-document
      enum: [id_number, home_return_permit, taiwan_permit]
      default: id_number
      maxLength: 40
    id_number:
      x-title: {zh-Hans: 证件号码, zh-Hant: 證件號碼, en: ID number}
      x-shown-by: identity-card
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
    registered_address:
      x-title: {zh-Hans: 户口本上的地址, zh-Hant: 戶口簿上的地址, en: Address in your household register}
      x-shown-by: identity-card
      x-hint:
        zh-Hans: 港澳台居民填写在香港、澳门或者台湾的住址
        zh-Hant: 港澳台居民填寫在香港、澳門或者台灣的住址
        en: If you are from Hong Kong, Macao or Taiwan, enter your address there
      type: string
      x-known: registered-address
      minLength: 4
      maxLength: 200
    current_address:
      x-title: {zh-Hans: 现在的住址, zh-Hant: 現在的住址, en: Current address}
      x-shown-by: ground-proof
      x-unlike: [registered_address]
      type: string
      x-known: address
      minLength: 4
      maxLength: 200
    lived_here_since:
      x-title: {zh-Hans: 从哪天起住在这里, zh-Hant: 從哪天起住在這裏, en: Living here since}
      x-shown-by: ground-proof
      type: string
      x-known: here-since
      format: date
      x-not-after: [today]
      maxLength: 10
    ground:
      x-title: {zh-Hans: 在这里的情况, zh-Hant: 在這裏的情況, en: Reason for living here}
      x-shown-by: ground-proof
      x-labels:
        employment: {zh-Hans: 我在这里上班, zh-Hant: 我在這裏上班, en: I work here}
        home: {zh-Hans: 我在这里有稳定的住处, zh-Hant: 我在這裏有穩定的住處, en: I have a stable home here}
        study: {zh-Hans: 我在这里上学, zh-Hant: 我在這裏上學, en: I study here}
      type: string
      enum: [employment, home, study]
      maxLength: 10
    employer_or_school:
      x-title: {zh-Hans: 单位或者学校的名称, zh-Hant: 公司或者學校的名稱, en: Name of your employer or school}
      x-shown-by: ground-proof
      x-show-if: {ground: [employment, study]}
      type: string
      x-known: employer
      minLength: 2
      maxLength: 100
  if:
    required: [ground]
    properties:
      ground: {enum: [employment, study]}
  then:
    required: [employer_or_school]
layout:
  - title: {zh-Hans: 本人, zh-Hant: 本人, en: About you}
    fields: [full_name, id_document, id_number, telephone]
  - title: {zh-Hans: 在这里的生活, zh-Hant: 在這裏的生活, en: Your life here}
    fields: [lived_here_since, registered_address, current_address, ground, employer_or_school]
example:
  full_name: 张晓兰
  id_number: 11010519491231002X
  telephone: "13800000000"
  registered_address: 四川省南充市顺庆区人民中路1号
  current_address: 四川省广安市广安区思源大道2号3栋1单元501
  lived_here_since: "2025-03-01"
  ground: employment
  employer_or_school: 广安区实验食品有限公司
