# What the compiler adds to a source. A change here reaches a published item only with its next version.
item:
  day_unit: working
  documents: []
  channels: [hall, web, app, kiosk]
  questions: []
  cross_region: {scope: city}
texts:
  applicant: {zh-Hans: 申请人, en: About you}
  company: {zh-Hans: 企业信息, zh-Hant: 企業資料, en: About the company}
  handler: {zh-Hans: 经办人, en: About you}
  situation: {zh-Hans: 您要办哪一种, en: What you apply for}
  free: {zh-Hans: 不收费, en: No fee}
  decision: {zh-Hans: 准予办理决定书, zh-Hant: 准予辦理決定書, en: Decision of approval}
  pasted: {zh-Hans: 纸质表格要求粘贴这份材料。在线填表的，请在这里上传, en: "The paper form has this pasted in. If you fill the form in online, upload it here."}
held_licence:
  section: {zh-Hans: 现有证照, zh-Hant: 現有證照, en: Your certificate}
  title: {zh-Hans: 本次办理的证照, zh-Hant: 本次辦理的證照, en: Certificate that this application is about}
  paper: {zh-Hans: 纸质证照（这里没有列出）, zh-Hant: 紙本證照（這裏沒有列出）, en: "Mine is on paper, and is not listed here"}
  hand_back:
    zh-Hans: 如有纸质证照，批准后请交回原件
    zh-Hant: 如有紙本證照，批准後請交回原件
    en: If you have it on paper, you hand that back after the approval.
  asks:
    held_number:
      title: {zh-Hans: 证照编号, en: Licence number}
      hint:
        zh-Hans: 纸质证照请照抄上面的编号。代他人注销的，姓名和证件号码请填持证人的
        en: If it is on paper, copy its number. If it is somebody else's, give their name and ID number in this form, not yours.
      max: 100
      identifies: true
      optional: true
    what_changes:
      title: {zh-Hans: 变更内容, en: What changes}
      hint:
        zh-Hans: 写明哪一项要变更、改成什么，如“经营地址改为幸福路5号”
        en: Say which detail changes, and what it becomes. For example, "The site is now 5 Xingfu Road".
      kind: long-text
      optional: true
steps:
  apply: {zh-Hans: 申请, en: Application}
  accept: {zh-Hans: 核对材料, en: Checking the documents}
  correct: {zh-Hans: 补充材料（一次说清）, en: Adding what is missing (we name everything at once)}
  visit: {zh-Hans: 到现场办理, en: Visit in person}
  decide: {zh-Hans: 审核, en: Review and decision}
  issue: {zh-Hans: 发放结果, en: Issuing the result}
  refuse: {zh-Hans: 不予办理，说明理由, en: "Refusal, with the reasons"}
# the questions below are written as in a source. Every form begins with these
applicant:
  full_name: {title: {zh-Hans: 姓名, en: Full name}, known: name, example: 李桂芳}
  id_document:
    title: {zh-Hans: 证件类型, en: Identity document}
    known: identity-document
    optional: true
    choices:
      id_number:
        zh-Hans: 居民身份证、港澳台居民居住证
        en: Resident identity card, or residence permit for Hong Kong, Macao and Taiwan residents
      home_return_permit: {zh-Hans: 港澳居民来往内地通行证, en: Mainland Travel Permit for Hong Kong and Macao Residents}
      taiwan_permit: {zh-Hans: 台湾居民来往大陆通行证, en: Mainland Travel Permit for Taiwan Residents}
      permanent_resident_card: {zh-Hans: 外国人永久居留身份证, en: Foreign Permanent Resident ID Card}
    schema: {default: id_number}
  id_number:
    title: {zh-Hans: 证件号码, en: ID number}
    hint:
      zh-Hans: 身份证号码18位，末位可能是X；通行证请按证件填写
      en: An identity card number has 18 characters, and the last one may be X. For a permit, enter the number as it is on the document.
    kind: id-number
    known: id-number
    schema: {format: identity-document, x-document: id_document}
    example: 11010519491231002X
  telephone:
    title: {zh-Hans: 联系电话, zh-Hant: 聯絡電話, en: Phone number}
    hint:
      zh-Hans: 手机、座机都可以，座机请加区号。没有电话可以不填
      en: A mobile number, or a landline with its area code. If you have no phone, leave this empty.
    kind: phone
    known: phone
    optional: true
    example: "13912340987"
# what a source can add with `applicant`
more_of_applicant:
  birth_date: {title: {zh-Hans: 出生日期, en: Date of birth}, kind: date, known: birth-date, not_after: [today], example: "1949-12-31"}
  address: {title: {zh-Hans: 现居住地址, en: Current address}, known: address, min: 4, max: 200, example: 幸福路5号}
  registered_address: {title: {zh-Hans: 户籍地址, en: Registered address}, known: registered-address, min: 4, max: 200, example: 幸福路5号}
  email: {title: {zh-Hans: 电子邮箱, en: Email address}, kind: email, known: mail, optional: true}
  employer: {title: {zh-Hans: 工作单位, en: Employer}, known: employer}
  bank: {title: {zh-Hans: 开户银行, en: Bank}, known: bank}
  bank_account: {title: {zh-Hans: 银行账号, zh-Hant: 銀行帳號, en: Account number}, kind: bank-account, known: bank-account}
  company_name: {title: {zh-Hans: 企业名称, en: Name of the company}, known: company-name, example: 示例餐饮有限公司}
  credit_code: {title: {zh-Hans: 统一社会信用代码, en: Unified social credit code}, kind: credit-code, known: credit-code}
  company_address: {title: {zh-Hans: 企业住所, en: Address of the company}, known: company-address, max: 200, example: 幸福路5号}
  representative: {title: {zh-Hans: 法定代表人, en: Legal representative}, known: representative, example: 王建国}
# of a source without `asks`
remark:
  title: {zh-Hans: 补充说明, en: Anything to add}
  asks:
    remark:
      title: {zh-Hans: 备注, en: Remark}
      hint: {zh-Hans: 还有什么要告诉工作人员的，可以写在这里, en: Write here anything else that the office should know.}
      kind: long-text
      optional: true
# of a report without documents and questions. It is optional, because API clients need not answer it
report:
  title: {zh-Hans: 备案或报告, en: Your report}
  asks:
    report_text:
      title: {zh-Hans: 备案或报告的内容, en: What do you report?}
      hint: {zh-Hans: 请写明具体事项。回执上会照录这段话, en: Give the details. Your receipt will quote them.}
      kind: long-text
      max: 500
      optional: true
# what the officer enters for a licence of a confirmed family, because no list has it
licence:
  licence_number: {title: {zh-Hans: 证照编号, en: Licence number}, example: 示例第0001号}
  licence_particulars:
    title: {zh-Hans: 载明事项, en: Particulars}
    hint: {zh-Hans: 如地点、范围、类别，将印在证照上, en: "Such as the site, the scope or the class. They are printed on the licence."}
    max: 300
    optional: true
  valid_until: {title: {zh-Hans: 有效期至, en: Valid until}, kind: date, example: "2099-12-31"}
# what `additions_compiler` adds to an imported guide
additions:
  no_situation:
    name: {zh-Hans: 以上都不是, en: None of these}
    explanation:
      title: {zh-Hans: 情况说明, en: Describe your situation}
      hint: {zh-Hans: 请简单写明您的情况。如果还需要别的材料，工作人员会告诉您, en: The office will tell you if it needs further documents.}
      kind: long-text
    upload: {name: {zh-Hans: 能说明您情况的材料, en: Anything that shows your situation}, optional: true}
  request_section: {zh-Hans: 申请内容, en: Your request}
  request: {title: {zh-Hans: 申请事项和理由, en: "What do you apply for, and why?"}, kind: long-text}
  subject:
    title: {zh-Hans: 申请的具体内容, en: "What exactly is this application for?"}
    hint:
      zh-Hans: 请写明这次申请针对什么，如哪个地址、产品、车辆、项目或科目
      en: For example, name the address, product, vehicle, project or subject.
    kind: long-text
    max: 300
  one_of:
    section: {zh-Hans: 任选其一的材料, en: Choice of documents}
    question:
      title: {zh-Hans: 您有以下哪一种材料, en: "Which of these do you have?"}
      hint: {zh-Hans: 提供其中一种即可, en: One of them is enough.}
    none: {zh-Hans: 以上都没有, en: None of these}
    reason:
      title: {zh-Hans: 没有这些材料的原因, en: "Why do you have none of these?"}
      hint: {zh-Hans: 如果还需要别的材料，工作人员会告诉您, en: The office will tell you if it needs further documents.}
      kind: long-text
      max: 300
  result_section: {zh-Hans: 制发与领取, en: Getting the result}
  photo_question:
    photo_way:
      title: {zh-Hans: 证件照片, en: Photo for the card}
      choices:
        attached: {zh-Hans: 随申请提交, en: I add it to this application}
        later: {zh-Hans: 暂不提交（以后补交，或按规定免交）, en: "Not now: it follows later, or none is needed"}
  photo:
    name: {zh-Hans: 持证人近期照片（不戴帽子）, en: "Recent photo of the holder, without a hat"}
    proofs: [photograph]
    files: 1
    if: {photo_way: attached}
  post:
    delivery:
      title: {zh-Hans: 领取方式, en: How you get the result}
      optional: true
      choices:
        hall: {zh-Hans: 自行领取, en: I get it myself}
        post: {zh-Hans: 邮寄, en: By post}
    postal_address: {title: {zh-Hans: 收件地址, en: Postal address}, known: postal-address, min: 4, max: 150, if: {delivery: post}}
    postal_code: {title: {zh-Hans: 邮政编码, en: Postal code}, kind: postal-code, known: postal-code, optional: true, if: {delivery: post}}
