name: {zh-Hans: 生育保险待遇, en: Maternity benefits}
source: >-
  No public form or guide with these questions was found. A language model suggested the questions and rows.
names: [生育保险待遇核准支付, 生育保险待遇申领]
specific_names: [生育津贴支付, 生育津贴申领, 生育医疗费支付, 计划生育医疗费支付]
implied: benefit
effect: pays
other_benefits: {生育医疗费支付: maternity-costs, 计划生育医疗费支付: maternity-costs}
relations: [self, adult, employee]
section: {zh-Hans: 生育情况, en: The birth or treatment}
asks:
  benefit:
    title: {zh-Hans: 待遇类别, en: Benefit}
    several: true
    choices:
      allowance: {zh-Hans: 生育津贴, en: Maternity allowance}
      costs: {zh-Hans: 医疗费用, en: Medical costs}
  maternity_event:
    title: {zh-Hans: 生育或手术类别, en: Kind of birth or treatment}
    choices:
      birth: {zh-Hans: 顺产, en: Natural birth}
      difficult_birth: {zh-Hans: 难产或剖宫产, en: Difficult birth or caesarean}
      ended: {zh-Hans: 终止妊娠, en: End of a pregnancy}
      operation: {zh-Hans: 其他计划生育手术, en: Another family planning operation}
  event_day: {title: {zh-Hans: 生育或手术日期, en: Day of the birth or treatment}, kind: date, not_after: [today]}
  babies: {title: {zh-Hans: 本次生育的胎儿数, en: Number of babies}, kind: number, min: 1, max: 9, if: {maternity_event: [birth, difficult_birth]}}
  pregnancy_weeks: {title: {zh-Hans: 怀孕周数, en: Weeks of pregnancy}, kind: number, min: 1, max: 45, if: {maternity_event: ended}}
  hospital: {title: {zh-Hans: 就诊医院, en: Hospital}, example: 市妇幼保健院}
  employer: {optional: true}
  total_costs: {title: {zh-Hans: 医疗费用总额, en: Total costs}, hint: {zh-Hans: 报销医疗费的填写, en: Only if you claim medical costs.}, kind: amount, optional: true}
result:
  name: {zh-Hans: 生育保险待遇核定单, en: Decision on maternity benefits}
  name_is_title: true
  concerns: applicant
  once_per: period
  benefit: maternity-benefit
  fields: [benefit, event_day]
  asks:
    days_of_leave: {title: {zh-Hans: 津贴计发天数, en: Days of paid leave}, kind: number, max: 999, optional: true, example: 98}
