name: {zh-Hans: 农村籍退役士兵生活补助, en: Allowance for rural veterans}
summary:
  zh-Hans: 农村户籍的退役士兵，年满60周岁后可以按服义务兵役的年数每月领取补助。
  en: From the age of 60, veterans with a rural household registration get a monthly allowance, by their years of compulsory service.
keywords: [老兵补助, 退伍补助]
themes: [benefits]
kind: benefit
audience: individual
relations: [self, adult]
promised_days: 15
statutory_days: 30
fee: 0
legal_basis:
  zh-Hans: 《关于给部分农村籍退役士兵发放老年生活补助的通知》
  en: Notice on Old-Age Living Allowances for Some Rural Veterans
applicant: [birth_date, registered_address]
asks:
  申请人:
    ethnic_group: {title: {zh-Hans: 民族, en: Ethnic group}, list: ethnic-groups}
  服役经历:
    situation:
      title: {zh-Hans: 您有哪种服役凭证, en: "What proof of your service do you have?"}
      choices:
        certificate: {zh-Hans: 退伍证, en: Discharge certificate}
        file: {zh-Hans: 个人档案, en: Personnel file}
        none: {zh-Hans: 都没有, en: Neither}
    certificate_number: {title: {zh-Hans: 退伍证号, en: Number of the discharge certificate}, if: {situation: certificate}}
    served: {title: {zh-Hans: 服义务兵役时间, en: Compulsory service}, kind: period, not_after: [today]}
    unit: {title: {zh-Hans: 部队名称或者代号, en: Name or number of your unit}}
  领取补助:
    bank: {title: {zh-Hans: 开户银行, en: Bank}, list: banks}
    card: {title: {zh-Hans: 银行卡号, en: Bank card number}, kind: bank-card, known: bank-account}
conditions:
  - {field: birth_date, age: {from: 60}, otherwise: {zh-Hans: 年满60周岁才能申请这项补助。, en: You must be 60 or older to apply for this allowance.}}
counts_once: [{answers: [id_number]}]
documents:
  household: {name: {zh-Hans: 户口簿, en: Household register}}
  discharge: {name: {zh-Hans: 退伍证, en: Discharge certificate}, if: {situation: certificate}}
  record: {name: {zh-Hans: 档案里的入伍和退伍记录, en: Records of enlistment and discharge from your file}, if: {situation: file}}
  evidence: {name: {zh-Hans: 能说明服役经历的其他材料, en: Other documents that show your service}, if: {situation: none}}
result:
  name: {zh-Hans: 生活补助核定书, en: Decision on the living allowance}
  concerns: applicant
  once_per: person
  benefit: veteran-allowance
  asks:
    years: {title: {zh-Hans: 核定的服役年数, en: Recognised years of service}, kind: number, min: 1, max: 20}
    rate: {title: {zh-Hans: 每服役一年的月补助标准, en: Monthly rate for each year of service}, kind: amount}
    monthly: {title: {zh-Hans: 每月补助, en: Monthly allowance}, kind: amount, product: [years, rate]}
translations:
  服役经历: {en: Your service}
  领取补助: {en: Receiving the allowance}
