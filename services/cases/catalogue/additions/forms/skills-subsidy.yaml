name: {zh-Hans: 技能提升补贴, en: Subsidy for a vocational certificate}
source: >-
  No public form or guide with these questions was found. A language model suggested the questions and rows.
names: [技能提升补贴申领, 失业保险技能提升补贴申领]
effect: pays
relations: [self, adult, employee]
section: {zh-Hans: 证书信息, en: Your vocational certificate}
asks:
  occupation: {title: {zh-Hans: 职业（工种）, en: Occupation}, example: 电工}
  skill_grade:
    title: {zh-Hans: 证书等级, en: Grade}
    other: true
    choices:
      junior: {zh-Hans: 初级（五级）, en: Junior (grade 5)}
      intermediate: {zh-Hans: 中级（四级）, en: Intermediate (grade 4)}
      senior: {zh-Hans: 高级（三级）, en: Senior (grade 3)}
  skill_certificate: {title: {zh-Hans: 技能证书编号, en: Number of the certificate}, max: 40, example: S000051000000253000001}
  certified_on: {title: {zh-Hans: 证书核发日期, en: Day of issue}, kind: date, not_after: [today]}
  employer: {optional: true}
result:
  name: {zh-Hans: 技能提升补贴核定通知书, en: Decision on the skills subsidy}
  name_is_title: true
  concerns: applicant
  once_per: period
  benefit: skills-subsidy
  fields: [occupation, skill_grade, skill_certificate]
