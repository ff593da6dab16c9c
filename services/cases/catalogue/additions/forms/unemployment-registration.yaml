name: {zh-Hans: 失业登记, en: Registration as unemployed}
source: >-
  An unofficial description of the form 失业人员登记表 (fudaoke.com/exam/3032002.html) names the reason, the time and the work wanted. A
  language model suggested the rest.
names: [失业登记, 失业人员登记]
relations: [self, adult]
section: {zh-Hans: 失业情况, en: Being out of work}
asks:
  jobless_since: {title: {zh-Hans: 失业时间, en: Out of work since}, kind: date, not_after: [today]}
  jobless_reason:
    title: {zh-Hans: 失业原因, en: Reason}
    other: true
    choices:
      job_ended: {zh-Hans: 与单位解除或终止劳动关系, en: A job ended}
      left_school: {zh-Hans: 毕业或肄业后未就业, en: No job since school or university}
      business_ended: {zh-Hans: 停止经营或灵活就业, en: A business or self-employment ended}
  address: {}
  education: {title: {zh-Hans: 最高学历, en: Highest education}, optional: true, example: 高中}
  work_wanted: {title: {zh-Hans: 求职意向, en: Work that you are looking for}, optional: true}
record: {type: social-insurance, fields: [status, employer]}
result:
  name: {zh-Hans: 失业登记凭证, en: Record of registration as unemployed}
  name_is_title: true
  fields: [jobless_since]
  asks:
    registered_on: {title: {zh-Hans: 登记日期, en: Registered on}, kind: date, not_after: [today]}
