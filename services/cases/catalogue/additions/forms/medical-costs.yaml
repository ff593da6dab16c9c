name: {zh-Hans: 医疗费用报销, en: Refund of medical costs}
source: >-
  Article 30 of the Social Insurance Law, read in a quotation, excludes costs that a third party or work injury insurance must bear.
  A language model suggested the rest.
names: [医疗救助对象手工（零星）报销, 医疗费用手工（零星）报销, 基本医疗保险参保人员医疗费用手工（零星）报销]
specific_names: [门诊费用报销, 住院费用报销]
implied: care_kind
effect: pays
section: {zh-Hans: 就医和费用, en: Treatment and costs}
asks:
  care_kind:
    title: {zh-Hans: 就医类别, en: Kind of treatment}
    choices:
      outpatient: {zh-Hans: 门诊, en: Outpatient}
      inpatient: {zh-Hans: 住院, en: Inpatient}
  hospital: {title: {zh-Hans: 就诊医院, en: Hospital}, example: 市人民医院}
  treatment: {title: {zh-Hans: 就诊日期, en: Days of treatment}, kind: period, not_after: [today]}
  invoices:
    title: {zh-Hans: 医疗票据, en: Invoice}
    max: 50
    rows:
      number: {title: {zh-Hans: 票据号码, en: Invoice number}, max: 40, example: "0012345678"}
      code: {title: {zh-Hans: 票据代码, en: Invoice code}, max: 20, optional: true, schema: {x-code-of: number}}
    # Copies of the template `medical-reimbursement` count their invoices under the same word.
    counts_once: {column: number, shared_as: reimbursement-notice}
  invoice_numbers:
    title: {zh-Hans: 票据号码, en: Invoice numbers}
    hint: {zh-Hans: 有多张的，用逗号隔开, en: Separate several with commas.}
    max: 200
    optional: true
    schema: {x-replaced-by: invoices}
  total_costs: {title: {zh-Hans: 医疗费用总额, en: Total costs}, kind: amount, min: 0.01, example: 3200, schema: {x-limits-payment: true}}
  liability:
    title: {zh-Hans: 是否因工伤或他人责任就医, en: "Is somebody else liable?"}
    choices:
      nobody: {zh-Hans: 都不是, en: Nobody is}
      work: {zh-Hans: 工伤, en: It was an injury at work}
      third_party: {zh-Hans: 他人责任，如交通事故, en: "A third party, as in a road accident"}
result:
  name: {zh-Hans: 医疗费用报销核定单, en: Decision on the refund of medical costs}
  name_is_title: true
  concerns: applicant
  once_per: invoice
  benefit: medical-costs
  fields: [care_kind, hospital, treatment_from, treatment_to, total_costs]
