name: {zh-Hans: 残疾人两项补贴, en: Disability allowances}
source: >-
  An unofficial summary of the national rules (m.ningxialong.com/c/092110236102022_4.html) ties the living allowance to the
  subsistence allowance, and the care allowance to the card's grade. A language model suggested the rest.
names: [残疾人两项补贴, 困难残疾人生活补贴和重度残疾人护理补贴]
specific_names: [困难残疾人生活补贴, 重度残疾人护理补贴]
implied: allowance
effect: pays
other_benefits: {重度残疾人护理补贴: disability-care-allowance}
relations: [self, child, adult]
section: {zh-Hans: 残疾情况, en: The disability}
asks:
  allowance:
    title: {zh-Hans: 补贴类别, en: Allowance}
    several: true
    choices:
      living: {zh-Hans: 困难残疾人生活补贴, en: Living allowance}
      care: {zh-Hans: 重度残疾人护理补贴, en: Care allowance}
  disability_card_number: {title: {zh-Hans: 残疾人证号, en: Number of the disability card}, max: 24, identifies: true, example: 11010519491231002X11}
  disability_kind:
    title: {zh-Hans: 残疾类别, en: Kind of disability}
    several: true
    choices:
      sight: {zh-Hans: 视力, en: Sight}
      hearing: {zh-Hans: 听力, en: Hearing}
      speech: {zh-Hans: 言语, en: Speech}
      physical: {zh-Hans: 肢体, en: Physical}
      intellectual: {zh-Hans: 智力, en: Intellectual}
      mental: {zh-Hans: 精神, en: Mental}
  disability_grade:
    title: {zh-Hans: 残疾等级, en: Grade of disability}
    choices:
      first: {zh-Hans: 一级, en: Grade 1}
      second: {zh-Hans: 二级, en: Grade 2}
      third: {zh-Hans: 三级, en: Grade 3}
      fourth: {zh-Hans: 四级, en: Grade 4}
  subsistence:
    title: {zh-Hans: 家庭是否享受低保, en: "Does the household get the subsistence allowance?"}
    choices:
      receives: {zh-Hans: 是, en: It does}
      does_not: {zh-Hans: 否, en: It does not}
result:
  name: {zh-Hans: 残疾人补贴核定通知书, en: Decision on a disability allowance}
  name_is_title: true
  concerns: applicant
  once_per: period
  benefit: disability-allowance
  fields: [allowance, disability_grade]
