name: {zh-Hans: 农村籍退役士兵生活补助, en: Allowance for rural veterans}
summary: 农村户籍的退役士兵，年满60周岁后可以按服义务兵役的年数每月领取补助。
keywords: [老兵补助, 退伍补助]
themes: [benefits]
kind: benefit
promised_days: 15
statutory_days: 30
fee: 0
legal_basis: 《关于给部分农村籍退役士兵发放老年生活补助的通知》
applicant: [birth_date, registered_address]
asks:
  申请人:
    ethnic_group: {title: 民族, list: ethnic-groups}
  服役经历:
    situation: {title: 您有哪种服役凭证, choices: {certificate: 退伍证, file: 个人档案, none: 都没有}}
    certificate_number: {title: 退伍证号, if: {situation: certificate}}
    served: {title: 服义务兵役时间, kind: period, not_after: [today]}
    unit: 部队名称或者代号
  领取补助:
    bank: {title: 开户银行, list: banks}
    card: {title: 银行卡号, kind: bank-card, known: bank-account}
conditions:
  - {field: birth_date, age: {from: 60}, otherwise: 年满60周岁才能申请这项补助。}
counts_once: [{answers: [id_number]}]
documents:
  household: 户口簿
  discharge: {name: 退伍证, if: {situation: certificate}}
  record: {name: 档案里的入伍和退伍记录, if: {situation: file}}
  evidence: {name: 能说明服役经历的其他材料, if: {situation: none}}
result:
  name: 生活补助核定书
  asks:
    years: {title: 核定的服役年数, kind: number, min: 1, max: 20}
    rate: {title: 每服役一年的月补助标准, kind: amount}
    monthly: {title: 每月补助, kind: amount, product: [years, rate]}
