# The examples of the OpenAPI document (`openapi_examples.py`). They use the demo's services, so that they can be sent there as they are.

# The body of each request, by operation. A schema with `examples` of its own needs none here.
requests:
  submit_case:
    item: residence-permit
    form: &form
      full_name: 陈晓明
      id_number: &id_number "110101189001010016"
      telephone: "13800000000"
      registered_address: 四川省南充市顺庆区人民中路1号
      current_address: 四川省广安市广安区思源大道2号3栋1单元501
      lived_here_since: "2025-03-01"
      ground: employment
      employer_or_school: 广安区实验食品有限公司
  assign_cases: {to: [&account 0b8a4c1e-6f0e-4c58-9c1c-0b5d5f3f8f10], cases: [{number: &number "202611240000000012", sequence: 1}]}
  search_cases: {id_number: *id_number}
  start_enquiry: {type: social-insurance}
  issue_proof: {enquiry: 7d1c5b0e-3a52-4f6b-8e19-5c2a9d4b7f30, shows_values: true}
  add_reference: {reference: MZ-2026-00417}
  report_external_case:
    item: reader-card
    sub: *account
    version: 1
    url: http://127.0.0.1:9556/?card=81
    steps: [{status: submitted, at: "2026-11-24T09:30:00+08:00"}]
  act_on_case: {action: accept}
  add_case_note: {text: 已电话核实工作单位。}
  ask_applicant: {text: 您现在的住址是租住还是自有？}
  answer_case_question: {text: 是租住的。}
  save_step_record: {form: {finding: 现场情况与申请一致。}}
  submit_joint_case:
    item: birth
    form:
      child_name: 陈安安
      child_sex: female
      child_birth_date: "2026-10-20"
      birth_certificate_number: Z510000001
      mother_name: 陈小梅
      mother_id_number: 11010519491231002X
      register_with: mother
      household_address: 四川省广安市广安区建安北路8号
      telephone: "13800000000"
      with_card: true
      card_delivery: counter
  act_on_joint_case: {action: withdraw}
  revoke_result: {reason: error, note: 证照上的住址有误，将重新核发。}
  ask_second_officer: {act: revoke, reason: error, note: 证照上的住址有误，将重新核发。}
  begin_draft: {item: residence-permit, form: *form}
  save_draft: {changes: {telephone: "13900000000"}}
  submit_draft: {wants_officer: false}
  save_absent_documents: {absent: {marriage-certificate: 未婚}}
  choose_documents: {documents: {residence-permit: null}}
  declare: {declarations: [ground-proof]}
  confirm_forms: {confirmations: [application]}
  record_check: {outcome: confirmed}
  decide_on_evidence: {action: consent}
  object_in_draft: {note: 纸质证上是2008年5月20日}
  object_in_case: {note: 纸质证上是2008年5月20日}
  answer: {number: *number, result: provided, fields: {full_name: 陈晓明}}
  rate_case: &rating {score: 5, comment: 办得很快。}
  change_rating: {score: 4}
  rate_encounter: *rating
  change_encounter_rating: {score: 4}
  act_on_rectification: {action: answer, note: 已增开一个窗口，缩短等候时间。}
  set_preferences: {locale: zh-Hans, channels: [inbox, mail]}
  grant_mandate: {agent: citizen2, item: residence-permit, until: "2027-06-30"}
  confirm_guardianship: {ward_id_number: "511602202001010010", guardian_id_number: *id_number, ward_name: 陈安安, proof: birth-certificate}
  countersign_guardianship: {ward_id_number: "511602195001010011", guardian_name: 陈小明, proof: court-decision}
  invite_member: {person: "19900000002", role: handler}
  confirm_company: {credit_code: &credit_code 91511602MA0000001P, name: &company 广安好味道餐饮有限公司, address: &address 广安市广安区示范路18号}
  prove_presence: {id_number: *id_number}
  send_presence_code: {phone: "19900000001"}
  register_at_counter: {id_number: 11010519491231002X, name: 李桂芳}
  raise_assurance: {username: citizen, id_number: *id_number, name: 陈小明}
  write_to_department: {kind: question, department: civil-affairs, text: &question 居住证可以请家人代领吗？}
  act_on_message: {action: answer, note: 可以。请代领人带上双方的身份证。}
  add_standard_text: &standard_text
    texts: &texts {zh-Hans: {title: 照片不清晰, text: 请重新上传一张清晰的正面免冠照片。}}
    used_for: correction
  change_standard_text: *standard_text
  issue_ticket: {line: A}
  check_in_booking: {code: "482913"}
  report_ticket: {number: A012, state: called, counter: 3, revision: 1}
  get_contacts: {subjects: [*account]}
  list_postal_addresses: {subjects: [*account], printer: &printer {subject: *account, department: civil-affairs}}
  remove_gone_endpoints: {endpoints: [&id 3b0b7a52-8d7c-4c8e-9a0e-5d1f2c6b7a90]}
  list_standing: {numbers: [*number]}
  list_agents: {matters: [{account: *id, item: elderly-card}]}
  list_booking_notices: {bookings: [*id]}
  list_addresses_of_cases: {numbers: [*number], printer: *printer}
  report_reached: {reached: [*number], unreached: [], pending: []}
  mark_unreachable: {mails: [{subject: *account, written_at: &time "2026-11-24T08:30:00Z"}]}
  take_reply: {provider: aliyun, phone: "+8619900000001", text: "5", at: *time}
  list_staff_of: {role: officer, department: civil-affairs}
  get_codes: &challenges {challenges: [*id]}
  answer_claims: *challenges
  get_announced: *challenges
  confirm_sent: *challenges
  get_security_notices: {notices: [*id]}

# A string of each format.
formats: {date-time: *time, date: &day "2026-12-04", uuid: *id, uri: https://example.org/onehall}

# The values of which responses are made, and those of required parameters. A name after that of its schema or operation comes
# before the bare name, and only it fills a field that is optional or may be null.
values:
  Upload-Length: "48213"
  Upload-Metadata: filename cGhvdG8uanBn
  Upload-Offset: "0"
  Tus-Resumable: 1.0.0
  Idempotency-Key: machine-1-20261124-0012
  about: service
  action: answer
  actor: citizen
  address: *address
  answers: {full_name: 陈晓明}
  applicant: *account
  because: birth-registration
  bytes: 48213
  case: *number
  challenge: *id
  channel: web
  client: web
  code: residence-permit
  company: *id
  credit_code: *credit_code
  department: civil-affairs
  departments: [civil-affairs]
  department_name: {zh-Hans: 民政局, zh-Hant: 民政局, en: Civil Affairs Bureau}
  description: 办事流程图
  document: photo
  due_state: on_time
  event: case.submitted
  expires_in: 300
  failed: 0
  failures: 0
  field: telephone
  form: *form
  from: 2026-01
  hall: civic-centre
  item: residence-permit
  item_name: &item_name {zh-Hans: 居住证申领, zh-Hant: 居住證申領, en: Residence permit}
  key: 20261124-A012
  kind: public-service
  keys: {id_number: *id_number}
  label: *item_name
  language: zh-Hans
  length: 48213
  letter: A
  line: A
  matter: *number
  media_type: image/jpeg
  message: *number
  milliseconds: 84
  missing: [identity-card, photo]
  month: 2026-11
  most: 10
  most_bytes: 20000000
  name: *item_name
  note: 证照上的住址有误，将重新核发。
  number: *number
  outcome: approved
  owner: civil-affairs
  paper: residence-permit-card
  paper_name: {zh-Hans: 居住证, zh-Hant: 居住證, en: Residence permit}
  presence_token: eyJhbGciOiJFUzI1NiJ9…
  purpose: handling
  received: 48213
  rectification: *number
  reference: MZ-2026-00417
  region: "511602"
  request: *id
  result: certificate
  role: officer
  score: 5
  secret: whsec_…
  sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
  source: civil-affairs
  state: waiting
  status: submitted
  step: accept
  subject: *number
  text: 已电话核实工作单位。
  texts: *texts
  title: {zh-Hans: 姓名, zh-Hant: 姓名, en: Full name}
  type: case.submitted
  types: [jpeg, png]
  until: 2026-11
  url: https://example.org/guide
  value: 陈晓明
  what: case
  words: {zh-Hans: 本人承诺所填情况属实。}
  AnswerChange.event: case.corrected
  AskedDocument.code: photo
  BulletinFile.name: guide.jpg
  BulletinFile.type: jpeg
  BulletinLink.name: 办事指南
  BulletinEntry.texts: &bulletin {zh-Hans: {title: 春节期间大厅开放时间, summary: 大厅暂停开放七天。, text: 春节期间大厅暂停开放，网上申报照常。}}
  Bulletin.texts: *bulletin
  Case.form: *form
  Case.handled_by: civil-affairs
  Case.item_name: *item_name
  Case.step: accept
  Certificate.code: &result_code 7K3M9QX2VD4TB8HN
  Company.name: *company
  CompanyMember.name: 唐建华
  ConfirmedCompany.name: *company
  File.media_type: image/jpeg
  File.name: photo.jpg
  File.status: clean
  Hall.address: {zh-Hans: 广安市广安区思源大道2号}
  Hall.code: civic-centre
  Hall.name: &hall_name {zh-Hans: 市政务服务中心, en: Civic Centre}
  HallContact.code: civic-centre
  HallContact.name: *hall_name
  InboxEntry.body: {zh-Hans: 我们已收到您的申请。}
  InboxEntry.number: *number
  InboxEntry.subject: {zh-Hans: 申请已提交}
  Item.example: *form
  Item.promised_days: 5
  Item.statutory_days: 15
  JointPart.item: birth-registration
  JointPart.item_name: {zh-Hans: 出生登记, en: Birth registration}
  ListedMessage.id: *number
  Membership.name: *company
  Message.id: *number
  Message.text: *question
  Preferences.channels: [inbox, mail]
  QuestionEntry.event: question.asked
  Rectification.id: *number
  Rectification.score: 2
  Rectification.status: open
  ResultDetails.code: *result_code
  SentMessage.channel: mail
  SentMessage.status: sent
  SharedListEntry.label: {zh-Hans: 广安区}
  SharedListEntry.value: "511602"
  StatedField.name: full_name
  Ticket.number: A012
  TicketCall.number: A012
  WholeJoint.item: birth
  WholeJoint.item_name: {zh-Hans: 出生一件事, en: A child is born}
  get_shared_list.code: districts
  verify.code: *result_code
