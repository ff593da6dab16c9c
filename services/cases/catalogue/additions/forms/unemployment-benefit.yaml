name: {zh-Hans: 失业保险金申领, en: Unemployment benefit}
source: >-
  No public form or guide with these questions was found. A language model suggested the questions and rows.
names: [失业保险金申领, 申领失业保险金]
effect: pays
relations: [self, adult]
section: {zh-Hans: 失业情况, en: Your last job}
asks:
  last_employer: {title: {zh-Hans: 原工作单位, en: Last employer}, example: 示例机械有限公司}
  work_ended_on: {title: {zh-Hans: 劳动关系结束日期, en: Last day of the job}, kind: date, not_after: [today]}
  why_work_ended:
    title: {zh-Hans: 失业原因, en: Why the job ended}
    other: true
    choices:
      expired: {zh-Hans: 劳动合同到期, en: The contract ran out}
      dismissed: {zh-Hans: 单位解除合同或裁员, en: The employer ended it}
      closed: {zh-Hans: 单位破产或关闭, en: The employer closed down}
      forced: {zh-Hans: 因单位过错，本人解除合同, en: I left because the employer was at fault}
      resigned: {zh-Hans: 本人自愿辞职, en: I chose to leave}
  seeks_work:
    title: {zh-Hans: 是否有求职要求, en: "Are you looking for work?"}
    choices:
      looking: {zh-Hans: 有, en: I am}
      not_looking: {zh-Hans: 没有, en: I am not}
record: {type: social-insurance, fields: [status, employer, insured_since], months: 24, fills: {last_employer: employer}}
result:
  name: {zh-Hans: 失业保险金核定通知书, en: Decision on unemployment benefit}
  name_is_title: true
  concerns: applicant
  once_per: period
  benefit: unemployment-benefit
  fields: [last_employer, work_ended_on]
  asks:
    months_granted: {title: {zh-Hans: 可领取月数, en: Months of entitlement}, kind: number, min: 1, max: 900, example: 12}
